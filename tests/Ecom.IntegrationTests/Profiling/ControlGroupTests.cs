using System.Net;
using System.Text.Json;
using Ecom.Contracts.Customers;
using Ecom.Testing.Infrastructure;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

/// <summary>Part of an audience is held out, to measure the effect of a campaign on the rest.</summary>
public sealed class ControlGroupTests(Backends backends) : ProfilingFixture(backends)
{
    private const int Customers = 200;

    [Fact]
    public async Task A_control_group_is_never_exported_and_its_comparison_includes_former_members()
    {
        var now = DateTimeOffset.UtcNow;
        await Task.WhenAll(Enumerable.Range(0, Customers).Select(i => PublishAsync(Identified($"c{i}", "FR", now) with
        {
            Consents = [new Consent { Purpose = "marketing", Granted = true, At = now }],
        })));
        await SettleAsync();

        using var client = Service.CreateClient("admin");
        Assert.Equal(HttpStatusCode.BadRequest, (await SaveAsync(client, "Half and more", 0.6)).StatusCode);
        using var saved = await SaveAsync(client, "Without order", 0.3);
        var id = (await saved.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("audience")
            .GetProperty("audienceId").GetGuid();
        await SettleAsync();
        Assert.Equal(1, await CountAsync("audiences where filled_at is not null"));

        var members = await MembersAsync(client, id);

        // The audience id, which differs in each run, determines the group. Allow six standard deviations around 70%.
        Assert.InRange(members.Length, Customers * 5 / 10, Customers * 9 / 10);
        Assert.Equal(Customers, await CountAsync("audience_members"));
        var file = await client.GetStringAsync($"/v1/audiences/{id}/export");
        Assert.Equal(members.Length + 1, file.Split("\r\n", StringSplitOptions.RemoveEmptyEntries).Length);

        var early = await client.GetFromJsonAsync<JsonElement>($"/v1/audiences/{id}/comparison");
        Assert.StartsWith("Too few buyers", early.GetProperty("note").GetString(), StringComparison.Ordinal);
        Assert.Equal(JsonValueKind.Null, early.GetProperty("spent").ValueKind);

        // Half of the recipients order and so leave the audience. One customer of the control group orders too.
        var buyers = members.Where((_, at) => at % 2 == 0).ToArray();
        var alone = Enumerable.Range(0, Customers).Select(i => $"c{i}").Except(members).First();
        await Task.WhenAll(buyers.Append(alone).Select(buyer =>
            PublishAsync(Order($"o-{buyer}", buyer, now.AddMinutes(5), pounds: 20))));
        await DrainAsync();
        Assert.Equal(Customers - buyers.Length - 1, await CountAsync("audience_members"));
        Assert.Equal(buyers.Length, Moves.Count);

        var comparison = await client.GetFromJsonAsync<JsonElement>($"/v1/audiences/{id}/comparison");
        Assert.Equal(members.Length, comparison.GetProperty("members").GetProperty("customers").GetInt32());
        Assert.Equal(0.5, comparison.GetProperty("members").GetProperty("ordersEach").GetDouble(), 0.01);
        var orders = comparison.GetProperty("orders");
        Assert.True(orders.GetProperty("isCertain").GetBoolean());
        Assert.InRange(orders.GetProperty("value").GetDouble(), 0.45, 0.5);
        Assert.InRange(orders.GetProperty("from").GetDouble(), 0.3, 0.45);
        Assert.InRange(comparison.GetProperty("spent").GetProperty("value").GetDouble(), 900, 1_000);
    }

    private static Task<HttpResponseMessage> SaveAsync(HttpClient client, string name, double controlShare) =>
        client.PostAsJsonAsync(
            "/v1/audiences", new { name, purpose = "marketing", condition = "orders == 0", controlShare });

    private static async Task<string[]> MembersAsync(HttpClient client, Guid audience)
    {
        var page = await client.GetFromJsonAsync<JsonElement>($"/v1/audiences/{audience}/members?limit=1000");
        return [.. page.GetProperty("items").EnumerateArray()
            .Select(member => member.GetProperty("customerId").GetString()!)];
    }
}
