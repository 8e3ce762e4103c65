using System.Net;
using System.Text.Json.Nodes;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>The operations behind the recommendation pages.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.Recommendations)]
public sealed class MerchandisingApiTests(DemoShop shop) : MerchandisingTest(shop)
{
    [Fact]
    public async Task Every_change_is_audited()
    {
        var rule = await DraftRuleAsync(Placement);
        await Api.PutAsync(Service, $"/v1/rules/{rule}", CreateRule(Placement));
        await Api.PostAsync(Service, $"/v1/rules/{rule}/activate");
        await Api.PostAsync(Service, $"/v1/rules/{rule}/retire");
        await Api.PostAsync(Service, $"/v1/rules/{await DraftRuleAsync(Placement)}/discard");
        await StartExperimentAsync(Placement);
        await Api.PostAsync(Service, $"/v1/experiments/{Placement}/stop");
        await Api.PostAsync(Service, $"/v1/experiments/{Placement}/apply?winner=b");
        await Api.DeleteAsync(Service, $"/v1/placements/{Placement}");
        await Api.PutAsync(Service, "/v1/control-group", new { share = 0 });
        await Eventually.BeTrueAsync(async () =>
        {
            using var rebuild = await Shop.As(Roles.Ops).SendAsync(HttpMethod.Post, Service, "/v1/generations");
            return rebuild.IsSuccessStatusCode;
        });

        await Api.AssertAuditedAsync(Service, operation => operation.Scopes.Contains(Scopes.Merchandising));
        await Shop.As(Roles.Ops).AssertAuditedAsync(Service, operation => operation.Path == "/v1/generations");
        var record = (await Api.GetAsync(Service, $"/v1/audit?subject=rule:{rule}"))[0]!;
        Assert.Equal("active retired", $"{record["before"]!["state"]} {record["after"]!["state"]}");
    }

    [Fact]
    public async Task A_winner_is_applied_completely_or_not_at_all()
    {
        var (old, tested) = (await DraftRuleAsync(Placement), await DraftRuleAsync(Placement));
        var shared = await DraftRuleAsync(Placement, "email");
        await Api.PostAsync(Service, $"/v1/rules/{old}/activate");
        await StartExperimentAsync(Placement, tested, shared);

        Assert.Equal(HttpStatusCode.BadRequest, await ApplyAsync("unknown"));
        Assert.Equal(HttpStatusCode.Conflict, await ApplyAsync("b"));
        Assert.Equal("running active draft 5", await DescribeAsync());

        await Api.PostAsync(Service, $"/v1/rules/{shared}/discard");
        Assert.Equal(HttpStatusCode.OK, await ApplyAsync("b"));
        Assert.Equal("stopped retired active 3", await DescribeAsync());

        await StartExperimentAsync($"{Placement}-next");
        Assert.Equal(HttpStatusCode.Conflict, await ApplyAsync("b"));
        await Api.PostAsync(Service, $"/v1/experiments/{Placement}-next/stop");

        async Task<string> DescribeAsync()
        {
            var rules = (await Api.GetAsync(Service, "/v1/rules")).AsArray()
                .ToDictionary(rule => (long)rule!["number"]!, rule => rule!["state"]);
            var results = await Api.GetAsync(Service, $"/v1/experiments/{Placement}/results");
            return $"{results["state"]} {rules[old]} {rules[tested]} {(await PreviewAsync()).Count}";
        }
    }

    [Fact]
    public async Task Only_a_storefront_counts_as_served_and_a_viewer_sees_no_visitor()
    {
        var path = $"/v1/recommendations?placement={Placement}&customerId=c-00001&anonymousId=browser";
        await PreviewAsync();
        await Shop.As(Roles.Admin).GetAsync(Service, path);
        var viewed = await Shop.As(Roles.Viewer).GetAsync(Service, path);
        var served = await Shop.WithKey("storefront").GetAsync(Service, $"{path}&count=1");

        Assert.Equal(["customerId", "anonymousId"], viewed["ignored"]!.AsArray().GetValues<string>());
        Assert.Null(served["ignored"]);

        // Responses are stored in order, so the previews would be there by now.
        var days = await Eventually.ReadAsync(
            () => Api.GetAsync(Service, $"/v1/metrics/placements?placement={Placement}"),
            found => found is JsonArray { Count: > 0 });
        Assert.Equal(1, (int)Assert.Single(days.AsArray())!["impressions"]!);
    }

    private static object CreateRule(params string[] placements) => new
    {
        title = "Dear products",
        owner = "test",
        expiresAt = TimeProvider.System.GetUtcNow().AddHours(1),
        placements,
        when = new { priceFrom = 5_000 },
        boost = 2,
    };

    private async Task<long> DraftRuleAsync(params string[] placements) =>
        (long)(await Api.PostAsync(Service, "/v1/rules", CreateRule(placements)))["number"]!;

    private async Task StartExperimentAsync(string name, params long[] rules)
    {
        var settings = new { sources = new[] { "popular" }, count = 3 };
        object[] arms = [new { name = "a" }, new { name = "b", settings, rules }];
        await Api.PutAsync(Service, $"/v1/experiments/{name}", new { Placement, owner = "test", arms });
        await Api.PostAsync(Service, $"/v1/experiments/{name}/start");
    }

    private async Task<HttpStatusCode> ApplyAsync(string winner)
    {
        using var response = await Api.SendAsync(
            HttpMethod.Post, Service, $"/v1/experiments/{Placement}/apply?winner={winner}");
        return response.StatusCode;
    }
}
