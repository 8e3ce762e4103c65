using System.Net;
using Dapper;
using Ecom.Contracts.Catalogue;
using Ecom.Shops.Tables;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Npgsql;
using Xunit;
using static Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Profiling;

public sealed class RuleTests(Backends backends) : ProfilingFixture(backends)
{
    [Fact]
    public async Task A_planted_pair_is_found_exactly_and_served_for_a_basket_by_both_replicas()
    {
        await using var second = await StartServiceAsync();
        await NameAsync("tea", "Green tea");
        await NameAsync("cup", "Cup");
        await NameAsync("tip", "Tip", ProductTypes.Tip);
        await NameAsync("cover", "Parcel insurance", isAddOn: true);

        // Tea is in 4 of 10 baskets, cup in 5, and both in 3. The cancelled order and the one outside the window do not
        // count, and neither do the tip and the add-on.
        string[][] baskets =
        [
            .. Enumerable.Repeat<string[]>(["tea", "cup", "tip", "cover"], 3), ["tea", "jam"], ["cup"], ["cup"],
            ["rum"], ["oil"], ["pen"], ["ink"],
        ];
        foreach (var (number, products) in baskets.Index())
        {
            await PublishAsync(Order($"o{number}", null, Now, products: products));
        }

        await PublishAsync(Order("void", null, Now, products: ["tea", "jam"]));
        await PublishAsync(Cancellation("void", null, Now));
        await PublishAsync(Order("old", null, Now.AddDays(-366), products: ["tea", "jam"]));
        await Eventually.ReadAsync(ReadOrdersAsync, orders => orders == (12, 1));
        await SettleAsync();
        // A run that was already in progress sees only some baskets, so request runs until one sees all.
        var rules = await Eventually.ReadAsync(
            async () =>
            {
                using var run = await Service.CreateClient("ops").PostAsync("/v1/rule-runs", null);
                return await ReadRulesAsync("/v1/rules?product=tea&minLift=1.1", _ => true);
            },
            found => found.Count == 2
                && found.Any(one => one is
                {
                    To: "cup", Support: 0.3, Baskets: 3, FromBaskets: 4, FromNames: ["Green tea"],
                }));
        var rule = rules.Single(one => one.To == "cup");
        Assert.Equal(["Green tea"], rule.FromNames);
        Assert.Equal("Cup", rule.ToName);
        Assert.Equal((0.3, 0.75, 1.5, 3), (rule.Support, rule.Confidence, rule.Lift, rule.Baskets));
        Assert.Equal(("exact", 4, 2), (rule.Source, rule.FromBaskets, rule.Conviction!.Value));
        Assert.Equal(2 * 55 / 210.0, rule.PValue!.Value, 9); // 55 of 210 ways are as good, and two rules were tried.
        Assert.Empty(await ReadRulesAsync("/v1/rules?product=tea&maxPValue=0.05", _ => true));
        Assert.Empty(await ReadRulesAsync("/v1/rules?source=later", _ => true));

        foreach (var replica in new[] { Service, second })
        {
            var added = Assert.Single(await ReadRulesAsync(
                "/v1/baskets/complete?products=tea,rum&count=5", found => found is [{ Confidence: 0.75 }], replica));
            Assert.Equal(("tea", "cup", 0.75), (Assert.Single(added.From), added.To, added.Confidence));
        }

        Assert.Empty(await ReadRulesAsync("/v1/baskets/complete?products=tea,cup", _ => true));
    }

    [Fact]
    public async Task An_invalid_query_is_explained()
    {
        string[] cases =
        [
            "/v1/rules?sort=colour",
            "/v1/rules?limit=0",
            "/v1/rules?source=moon",
            "/v1/rules?cursor=-1",
            "/v1/baskets/complete",
            "/v1/baskets/complete?products=a&count=0",
            "/v1/segments/Loyal/customers?limit=0",
        ];
        foreach (var path in cases)
        {
            var response = await Service.CreateClient("read").GetAsync(path);

            Assert.Equal((path, HttpStatusCode.BadRequest), (path, response.StatusCode));
            Assert.Equal("application/problem+json", response.Content.Headers.ContentType?.MediaType);
        }
    }

    [Fact]
    public async Task A_key_without_the_scope_is_rejected()
    {
        var withoutKey = await Service.CreateClient().GetAsync("/v1/customers/ann/profile");
        Assert.Equal(HttpStatusCode.Unauthorized, withoutKey.StatusCode);
        var wrongScope = await Service.CreateClient("read").PostAsync("/v1/rule-runs", null);
        Assert.Equal(HttpStatusCode.Forbidden, wrongScope.StatusCode);
    }

    private Task NameAsync(string product, string name, string type = "goods", bool isAddOn = false) =>
        PublishAsync(new ProductChanged
        {
            EventId = Guid.NewGuid(),
            ProductId = product,
            Version = 1,
            Name = name,
            Type = type,
            IsAddOn = isAddOn,
            ChangedAt = Now,
            ReceivedAt = Now,
            PartitionKey = product,
        });

    private async Task<(long Placed, long Cancelled)> ReadOrdersAsync()
    {
        await using var connection = new NpgsqlConnection(Database);
        return await connection.QuerySingleAsync<(long, long)>(
            "select (select count(*) from orders), (select count(*) from cancelled_orders)");
    }

    private Task<List<Rule>> ReadRulesAsync(
        string path, Func<List<Rule>, bool> fits, ServiceHost? replica = null) => Eventually.ReadAsync(
        async () => (await (replica ?? Service).CreateClient("read").GetFromJsonAsync<List<Rule>>(path))!, fits);

    private sealed record Rule(
        List<string> From,
        List<string> FromNames,
        string To,
        string ToName,
        double Support,
        double Confidence,
        double Lift,
        int Baskets,
        int FromBaskets,
        double? Conviction,
        double? PValue,
        string Source);
}
