using Ecom.IntegrationTests.Profiling;
using Ecom.IntegrationTests.Recommendation;
using Ecom.Profiling.Refresh;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.Destinations;

public sealed class DestinationPropertyTests(Backends backends) : DestinationFixture(backends)
{
    private RecommendationHost _recommendation = null!;

    [Fact]
    public async Task Only_changed_values_are_sent_and_an_objection_clears_them()
    {
        _recommendation.Service.Services.GetRequiredService<IConfiguration>()["Services:Profiling"] =
            Service.Address.ToString();
        await _recommendation.SendCatalogueAsync(RecommendationHost.Product("tea"), RecommendationHost.Product("cup"));
        await _recommendation.PublishAsync(RecommendationHost.Order("c0", null, Now, ("tea", 1)));
        await _recommendation.QueryAsync(
            "placement=email&customerId=c0&preview=true", response => response.Products is ["cup"]);
        string[] customers = [.. Enumerable.Range(0, 120).Select(number => $"c{number}")];
        await AddCustomersAsync(customers);
        Array.ForEach(Vendors, tool => tool.Find("c9")!.RejectsUpdates = true);
        await ConnectAsync(recommendedProducts: 2);
        await WaitForMembersAsync(Tools, customers);
        await WaitForValueAsync("c0", "ecom_product_1_name", "Product cup");
        await Task.WhenAll(Vendors.Select(tool => WaitForStatusAsync(tool, one => (int)one["rejectedUpdates"]! == 1)));

        await JobCycle.RunAsync<ProfileJob>(Service);
        Array.ForEach(Vendors, tool => tool.Find("c9")!.RejectsUpdates = false);
        await ExecuteAsync("""
            update scorings set scored_at = now() + interval '1 day';
            update predictions set buys_30_days = 0.25, active = 0.9, lifetime_value = 12345,
                next_order_at = '2030-03-01 12:00Z', at_risk = case customer_id when 'c0' then 1 end
            """);
        await SyncNowAsync();
        await WaitForValueAsync("c9", "ecom_lifetime_value", "123.45");
        await WaitForValueAsync("c0", "ecom_next_order_date", "2030-03-01");
        await WaitForValueAsync("c0", "ecom_churn_probability", "0.100");
        Assert.DoesNotContain(
            Tools.SelectMany(tool => tool.Find("c9")!.Properties.Keys),
            name => name.Contains("churn", StringComparison.OrdinalIgnoreCase));

        // All predictions drift, and all products are due for their daily refresh.
        await SyncNowAsync();
        var before = DateTimeOffset.UtcNow;
        await ExecuteAsync("""
            update predictions set buys_30_days = case customer_id when 'c1' then 0.6 else 0.245 end,
                lifetime_value = 12300;
            update destination_properties set due_at = now() where customer_id <> 'c1'
            """);
        await WaitForValueAsync("c1", "ecom_buys_30_days", "0.600");
        await SyncNowAsync();
        Assert.All(Tools, tool => Assert.Single(tool.Contacts.Values, contact => contact.UpdatedAt > before));

        await IdentifyAsync(new { consents = new { profiling = false } }, "c0");
        await WaitForMembersAsync(Tools, customers[1..]);
        await Eventually.BeTrueAsync(() => Tools.All(tool => tool.Find("c0")!.Properties.IsEmpty));

        // Members do not wait for products, and a failure ends when nobody needs them any more.
        Service.Services.GetRequiredService<IConfiguration>()["Services:Recommendation"] = AbsentService.Address;
        await AddCustomersAsync("new");
        await Task.WhenAll(Tools.Select(tool => WaitForStateAsync(tool, "failing")));
        await Eventually.BeTrueAsync(() => Tools.All(tool => tool.GetMembers(Lists[tool]).Contains("new")));
        await IdentifyAsync(new { country = "DE" }, "new");
        await WaitForMembersAsync(Tools, customers[1..]);

        await Task.WhenAll(Tools.Select(tool => SendAsync($"DELETE {Paths[tool]}")));
        await Eventually.BeTrueAsync(async () => await CountAsync("destinations") == 0);
        Assert.All(Tools.SelectMany(tool => tool.Contacts.Values), contact => Assert.Empty(contact.Properties));
    }

    [Fact]
    public async Task A_contact_has_the_products_of_each_of_its_lists_until_it_leaves()
    {
        await AddCustomersAsync("ann");
        await PublishAsync(ShopMessages.Listed("tea", 3) with { Name = "Green tea" });
        await ConsumedAsync();
        await TrackAsync("Product Added", "tea");
        await TrackAsync("Product Viewed", "cup");
        await ConnectAsync();
        await AddSyncsAsync(await SaveAsync("Carts", "cart_items > 0"));
        await WaitForMembersAsync(Tools, "ann");
        Assert.All(Tools, tool => Assert.Equal("Green tea", tool.Find("ann")!.Properties["ecom_cart_1_name"]));
        await WaitForValueAsync("ann", "ecom_cart_1_price", "3.00");

        var audienceId = await SaveAsync("Views", "count_events(\"Product Viewed\") > 0");
        var campaign = await SendAsync(
            "POST /v1/campaigns", new { audienceId, name = "Reminder", controlShare = 0.01, windowDays = 7 });
        await Eventually.BeTrueAsync(async () => await CountAsync("campaign_members") == 1);
        await ExecuteAsync("update campaign_members set is_control = false");
        await AddSyncsAsync($"{campaign["campaignId"]}");
        await WaitForValueAsync("ann", "ecom_viewed_1_id", "cup");
        await TrackAsync("Product Added", "tea");
        await WaitForValueAsync("ann", "ecom_cart_1_quantity", "2");

        await TrackAsync("Product Removed", "tea", quantity: 2);
        await WaitForValueAsync("ann", "ecom_cart_1_name", null);
        await WaitForValueAsync("ann", "ecom_viewed_1_id", "cup");
        await IdentifyAsync(new { consents = new { marketing = false } }, "ann");
        await Eventually.BeTrueAsync(() => Tools.All(tool => tool.Find("ann")!.Properties.IsEmpty));

        Task TrackAsync(string name, string product, int quantity = 1) => IngestAsync(
            "/v1/track", new { userId = "ann", @event = name, properties = new { product_id = product, quantity } });

        async Task<string> SaveAsync(string name, string condition)
        {
            var saved = await SendAsync("POST /v1/audiences", new { name, purpose = "marketing", condition });
            var id = $"{saved["audience"]!["audienceId"]}";
            await Eventually.ReadAsync(
                () => SendAsync($"GET /v1/audiences/{id}"), one => (int?)one["size"] == 1 && one["filledAt"] != null);
            return id;
        }
    }

    public override async Task DisposeAsync()
    {
        await _recommendation.DisposeAsync();
        await base.DisposeAsync();
    }

    protected override async Task<string> StartRecommendationAsync()
    {
        _recommendation = await RecommendationHost.StartAsync();
        return _recommendation.Service.Address.ToString();
    }

    private async Task WaitForValueAsync(string customer, string name, string? value) =>
        await Task.WhenAll(Tools.Select(tool =>
            WaitForStatusAsync(tool, _ => tool.Find(customer)!.Properties.GetValueOrDefault(name) == value)));
}
