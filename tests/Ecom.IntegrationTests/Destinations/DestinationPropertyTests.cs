using Ecom.IntegrationTests.Recommendation;
using Ecom.Profiling.Profiles;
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

    public override async Task DisposeAsync()
    {
        await _recommendation.DisposeAsync();
        await base.DisposeAsync();
    }

    protected override async Task<string> StartRecommendationAsync(Backends backends)
    {
        _recommendation = await RecommendationHost.StartAsync(backends);
        return _recommendation.Service.Address.ToString();
    }

    private async Task WaitForValueAsync(string customer, string name, string value) =>
        await Task.WhenAll(Tools.Select(tool =>
            WaitForStatusAsync(tool, _ => tool.Find(customer)!.Properties.GetValueOrDefault(name) == value)));
}
