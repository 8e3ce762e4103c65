using System.Text.Json.Nodes;
using Dapper;
using Ecom.Api.Analytics;
using Ecom.Contracts.Behaviour;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.IntegrationTests.Profiling;
using Ecom.IntegrationTests.Recommendation;
using Ecom.Testing;
using Npgsql;
using Xunit;
using static Ecom.IntegrationTests.Recommendation.RecommendationHost;
using Messages = Ecom.IntegrationTests.Profiling.ShopMessages;

namespace Ecom.IntegrationTests.Analytics;

/// <summary>Tests the measured and credited value against the recommendation and profiling services.</summary>
[Collection(nameof(AnalyticsFixture))]
public sealed class MeasuredValueTests(AnalyticsFixture analytics) : ProfilingFixture(analytics.Backends)
{
    private const string November = "from=2026-11-10&to=2026-11-25";

    protected override TimeProvider Clock { get; } = new SetClock(Now.AddDays(10));

    [Fact]
    public async Task Gains_and_losses_are_measured_from_all_orders_and_only_clicks_are_credited()
    {
        await using var shop = await StartAsync(new SetClock(Now), ("Recommendation:AttributionDelay", "00:00:00"));
        await using var replica = await analytics.ConnectAsync(
            ("Recommendation", shop.Service), ("Profiling", Service));
        await StartHoldoutAsync(shop);
        await shop.QueryAsync("placement=trending");
        await VisitAndOrderAsync(shop);

        var early = (await replica.ReadValueAsync(November)).Measured;
        Assert.Null(early.Amount);
        Assert.StartsWith("Too few to compare", Assert.Single(early.Items).Note, StringComparison.Ordinal);

        shop.Clock!.Now = Now.AddDays(2);
        await shop.Ops.PostAsync("/v1/experiments/holdout/stop", null);
        await RunCampaignAsync();
        var report = await replica.ReadValueAsync(November);

        // 30 x £20 against 10 x £10, with 120 visitors each: £500 ± 120 x £6.455 x 0.39184.
        Assert.Equal((50_000, 19_648, 80_352, false), GetInterval(report.Measured.Items[0]));

        // 60 members spent £1.50 each and 30 others £2: -£30 ± 60 x 1.96 x £0.87626.
        Assert.Equal((-3_000, -13_305, 7_305, true), GetInterval(report.Measured.Items[1]));
        Assert.Equal((47_000, 14_946, 79_054, false), GetInterval(report.Measured));
        Assert.Equal([(20, 22), (10, 25)], report.Measured.Items.Select(one => (one.From?.Day, one.To?.Day)));
        Assert.Equal([("home", 6_000), ("trending", 0)], report.Credited.Items.Select(one => (one.Id, one.Amount)));
        Assert.Equal(["forecasting", "fraud"], report.Unavailable);

        var before = await replica.ReadValueAsync("to=2026-10-31");
        Assert.Empty(before.Measured.Items);
        Assert.Equal((true, null, null), (before.Measured.IsAvailable, before.Measured.Amount, before.Credited.Amount));
        var after = await replica.ReadValueAsync("from=2026-11-21&to=2026-11-25");
        Assert.Equal((null, null), (after.Measured.Amount, after.Credited.Amount));

        // A campaign's loss counts in the period of its end, unless the audience's result includes it.
        await AddLosingCampaignAsync();
        var covered = (await replica.ReadValueAsync(November)).Measured;
        Assert.Equal((47_000, "campaign", false), (covered.Amount, covered.Items[2].Kind, covered.Items[2].IsInTotal));
        await using var database = new NpgsqlConnection(Database);
        using var admin = Service.CreateClient("admin");
        await admin.PostAsJsonAsync(
            "/v1/audiences", new { name = "Part", purpose = "marketing", condition = "in_audience(\"Back\")" });
        await database.ExecuteAsync(
            "update profiling.campaigns set audience_id = (select audience_id from profiling.audience_dependencies)");
        Assert.Equal(47_000, (await replica.ReadValueAsync(November)).Measured.Amount);
        await database.ExecuteAsync("update profiling.audiences set retired_at = '2026-11-26'");
        Assert.Equal(40_000, (await replica.ReadValueAsync(November)).Measured.Amount);
        Assert.Null((await replica.ReadValueAsync("from=2026-11-01&to=2026-11-09")).Measured.Amount);
    }

    [Fact]
    public async Task The_control_group_measures_the_orders_of_the_period_and_includes_the_experiments()
    {
        await using var shop = await StartAsync(new SetClock(Now), ("Recommendation:AttributionDelay", "00:00:00"));
        await using var replica = await analytics.ConnectAsync(
            ("Recommendation", shop.Service), ("Profiling", Service));
        await StartHoldoutAsync(shop);
        await shop.Ops.PutAsJsonAsync("/v1/control-group", new { share = 0.3 });
        var sides = (await VisitAsync(shop, 400)).ToLookup(one => one.List.ControlGroup);
        var (control, others) = (sides[true].ToArray(), sides[false].ToArray());
        Assert.All(control, one => Assert.True(one.List is { Arm: null, Items: [] }));
        await shop.Ops.PutAsJsonAsync("/v1/control-group", new { share = 0.3 });
        Assert.True((await shop.QueryAsync($"placement=cart&customerId=ann&anonymousId={control[0].Id}")).ControlGroup);
        await using var database = await shop.ConnectAsync();
        await shop.SettleAsync();
        Assert.Equal(400, await database.QuerySingleAsync<long>("select count(*) from exposures where experiment = 2"));

        // Orders count long after the first visit, but not once the group has ended.
        var later = Now.AddDays(3);
        shop.Clock!.Now = later.AddHours(1);
        await shop.Ops.PutAsJsonAsync("/v1/control-group", new { share = 0 });
        var cancelled = Order(null, others[70].Id, later, ("mug", 900));
        await SendAsync(
            shop,
            [
                .. others[..40].Select(one => Order(null, one.Id, Now, ("mug", 20))),
                .. control[..5].Concat(others[..20]).Select(one => Order(null, one.Id, later, ("mug", 4), ("jug", 6))),
                Order(null, control[9].Id, later.AddHours(2), ("mug", 800)),
                cancelled,
            ]);
        await SendAsync(shop, Cancellation(cancelled));

        var measured = (await replica.ReadValueAsync(November)).Measured;
        var baseline = (long)Math.Round(5_000.0 * others.Length / control.Length);
        Assert.Equal(
            [("control_group", true), ("experiment", false)], measured.Items.Select(one => (one.Kind, one.IsInTotal)));
        Assert.Equal((100_000 - baseline, true), (measured.Amount, measured.Low < measured.Amount));
        var lastDays = await replica.ReadValueAsync("from=2026-11-22&to=2026-11-25");
        Assert.Equal(20_000 - baseline, lastDays.Measured.Amount);
        Assert.Single((await shop.Ops.GetFromJsonAsync<JsonArray>("/v1/experiments"))!);
        Assert.False((await shop.QueryAsync($"anonymousId={control[0].Id}")).ControlGroup);

        await SendAsync(shop, Messages.Identified("bob", "GB", Now, others[0].Id));
        using var privacy = shop.Service.CreateClient("privacy");
        var export = await privacy.GetFromJsonAsync<JsonNode>("/v1/customers/bob/export");
        Assert.Equal([2_000, 1_000], export!["controlGroupOrders"]!.AsArray().Select(one => (int)one!["spent"]!));
        Assert.NotEmpty((string)export["experiments"]![0]!["arm"]!);
        await SendAsync(shop, Messages.Erased("bob", later, others[0].Id));
        Assert.Equal(102_000, await database.ExecuteScalarAsync<long>("select sum(spent) from control_group_orders"));
        await AssertExpiryAsync(shop, visitor: others[60].Id, earlyBuyer: others[30].Id, lateBuyer: others[1].Id);
    }

    // Visitors and guests expire without changing the result.
    private static async Task AssertExpiryAsync(
        RecommendationHost shop, string visitor, string earlyBuyer, string lateBuyer)
    {
        const string Uplift = $"/v1/metrics/uplift?{November}";
        using var admin = shop.Service.CreateClient("admin");
        shop.Clock!.Now = Now.AddDays(102);
        var before = await admin.GetStringAsync(Uplift);
        Assert.Equal((0, 1), (await CountProductsAsync(visitor), await CountProductsAsync(earlyBuyer)));

        await RetentionPeriods.ApplyAsync(shop.Service, "assignments", 100);
        await RetentionPeriods.ApplyAsync(shop.Service, "guests", 100);
        await shop.SettleAsync();

        Assert.Equal((0, 2), (await CountProductsAsync(earlyBuyer), await CountProductsAsync(lateBuyer)));
        Assert.Empty((await ExportAsync(visitor))["experiments"]?.AsArray() ?? []);
        Assert.Equal(before, await admin.GetStringAsync(Uplift));

        async Task<int?> CountProductsAsync(string id) => (await ExportAsync(id))["products"]?.AsArray().Count;

        async Task<JsonNode> ExportAsync(string id) =>
            (await (await admin.GetAsync($"/v1/customers/{id}/export")).Content.ReadFromJsonAsync<JsonNode>())!;
    }

    private static async Task<List<(string Id, Recommended List)>> VisitAsync(RecommendationHost shop, int visitors)
    {
        var visits = new List<(string, Recommended)>();
        foreach (var id in Enumerable.Range(0, visitors).Select(number => $"v{number}"))
        {
            visits.Add((id, await shop.QueryAsync($"placement=home&anonymousId={id}")));
        }

        return visits;
    }

    private static async Task SendAsync(RecommendationHost shop, params object[] messages)
    {
        await Task.WhenAll(messages.Select(shop.PublishAsync));
        await shop.SettleAsync();
    }

    private static (long?, long?, long?, bool?) GetInterval(ValueFigure figure) =>
        (figure.Amount, figure.Low, figure.High, figure.IncludesZero);

    // The control has a rule that hides every product.
    private static async Task StartHoldoutAsync(RecommendationHost shop)
    {
        await shop.SendCatalogueAsync(Product("mug", price: 20));
        await shop.Ops.PostAsJsonAsync("/v1/rules", JsonNode.Parse("""
            {"title": "None", "owner": "mia", "expiresAt": "2026-12-01T00:00:00Z", "when": {"priceFrom": 0},
             "exclude": true}
            """));
        using var draft = await shop.Ops.PutAsJsonAsync("/v1/experiments/holdout", JsonNode.Parse("""
            {"placement": "home", "owner": "mia", "windowHours": 1, "plannedVisitors": 240,
             "arms": [{"name": "none", "rules": [1]}, {"name": "shown"}]}
            """));
        draft.EnsureSuccessStatusCode();
        await shop.Ops.PostAsync("/v1/experiments/holdout/start", null);
        await shop.QueryAsync("placement=home&anonymousId=v0", response => response.Arm is not null);
    }

    private static async Task VisitAndOrderAsync(RecommendationHost shop)
    {
        var visits = await VisitAsync(shop, 240);
        var none = visits.FindAll(one => one.List is { Arm: "none", Items: [] });
        var shown = visits.FindAll(one => one.List.Arm == "shown");
        Assert.Equal((120, 120), (none.Count, shown.Count));
        await shop.SettleAsync();
        var clicks = shown[..3].ConvertAll(
            one => Act(InteractionKind.RecommendationClicked, one.Id, "mug", one.List.RecommendationId, Now));
        await SendAsync(
            shop,
            new InteractionsRecorded { Interactions = clicks },
            Messages.Identified("ann", "GB", Now, shown[40].Id),
            Messages.Identified("ann", "GB", Now, shown[41].Id));

        // Ann's order has no browser and counts once. The last three orders are early, late and cancelled.
        var at = Now.AddMinutes(10);
        var cancelled = Order(null, shown[50].Id, at, ("mug", 900));
        object[] orders =
        [
            .. none[..10].Select(one => Order(null, one.Id, at, ("mug", 4), ("jug", 6))),
            .. shown[..29].Select(one => Order(null, one.Id, at, ("mug", 20))),
            Order("ann", null, at, ("jug", 20)),
            Order(null, shown[51].Id, Now.AddMinutes(-1), ("mug", 700)),
            Order(null, shown[52].Id, Now.AddMinutes(61), ("mug", 800)),
            cancelled,
        ];
        await SendAsync(shop, orders);
        await SendAsync(shop, Cancellation(cancelled));
    }

    private async Task AddLosingCampaignAsync()
    {
        const string Sql = """
            insert into profiling.campaigns (
                campaign_id, audience_id, name, send_at, ends_at, control_share, size_check, created_by, created_at,
                measured_at, members, control)
            select gen_random_uuid(), audience_id, 'Offer', '2026-11-05', '2026-11-12', 0.5, 'null', 'test', created_at,
                '2026-11-13', '{"customers": 50, "buyers": 10, "spent": 10000, "net": 10000, "squares": 10000000}',
                '{"customers": 50, "buyers": 20, "spent": 20000, "net": 20000, "squares": 20000000}'
            from profiling.audiences
            """;

        await using var database = new NpgsqlConnection(Database);
        await database.ExecuteAsync(Sql);
    }

    // The groups are written directly, because the service draws them from the audience's random id.
    private async Task RunCampaignAsync()
    {
        using var client = Service.CreateClient("admin");
        await client.PostAsJsonAsync(
            "/v1/audiences", new { name = "Back", purpose = "marketing", condition = "orders > 9", controlShare = .3 });
        await using var database = new NpgsqlConnection(Database);
        await database.ExecuteAsync("""
            update profiling.audiences set created_at = '2026-11-02';
            insert into profiling.audience_entries (audience_id, customer_id, entered_at, is_control)
            select audience_id, 'c' || i, case when i <= 90 then created_at else '2026-11-27' end, i > 60
            from profiling.audiences, generate_series(1, 95) i
            """);
        await Task.WhenAll(Enumerable.Range(52, 15).Select(number =>
            PublishAsync(Messages.Order($"o{number}", $"c{number}", Now, pounds: 10))));
        await PublishAsync(Messages.Order("before", "c1", Now.AddDays(-11), pounds: 500));
        await PublishAsync(Messages.Order("after", "c2", Now.AddDays(6), pounds: 500));
        await ConsumedAsync();
    }
}
