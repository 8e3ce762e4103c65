using System.Text.Json;
using Ecom.Algorithms.Evaluation;
using Ecom.Algorithms.Recommendation;
using Ecom.Api.Training;
using Ecom.Lab.Commands;
using Ecom.Recommendation;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Lists.Popular;
using Ecom.Recommendation.Replay;

namespace Ecom.UnitTests.Recommendation;

/// <summary>Tests the replay's figures, and what placements learn, on shops whose right lists are known.</summary>
public sealed class ReplayTests
{
    private static readonly DateTimeOffset _cut = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(60, "level")]
    [InlineData(30, "too-few")]
    public void Repeats_and_first_purchases_are_reported_apart(int customers, string verdict)
    {
        // Every week, each customer buys their own staple and a product that nobody has bought before.
        var result = Replay(customers, (customer, week) => [customer, 500 + (5 * customer) + week]);

        var rows = result.Report.Rows.Where(row => row.Placement == "home").ToDictionary(row => row.Targets);
        Assert.Equal((1, 1, 0), (rows["repeat"].Served.HitRate, rows["all"].Served.Mrr, rows["first"].Served.HitRate));
        Assert.Equal((customers, "own-products"), (rows["all"].Cases, rows["all"].BestBaseline));
        Assert.Equal(10.0 / customers, rows["all"].Baselines["popular-28d"].HitRate, 6);
        Assert.Equal(10.0 / customers, rows["all"].SignedOut!.HitRate, 6);
        Assert.Equal(verdict, rows["all"].Verdict);
    }

    [Fact]
    public void A_shop_with_rare_repeats_offers_nothing_that_was_bought()
    {
        // One customer in ten buys the first coat once more.
        var result = Replay(300, (customer, week) =>
            [((customer / 10) + (customer % 10 == 0 && week == 2 ? 0 : 7 * week)) % 30]);

        Assert.NotEmpty(result.Outcomes);
        Assert.All(
            result.Outcomes, one => Assert.DoesNotContain(one.Case.History, past => one.Served.Contains(past.Item)));
    }

    [Theory]
    [InlineData(2, true)]
    [InlineData(28, false)]
    public void Popularity_fades_as_fast_as_the_demand_of_the_shop_changes(int daysOnOffer, bool isFast)
    {
        var demand = new Demand(
        [
            .. Enumerable.Range(0, 20 * 28 / daysOnOffer).Select(number => new GroupDemand
            {
                ProductId = $"p{number}",
                Ages = [.. Enumerable.Range(number / 20 * daysOnOffer, daysOnOffer)],
                Weights = [.. Enumerable.Repeat(10f, daysOnOffer)],
                WeekVisitors = 10,
            }),
        ]);

        Assert.Equal(isFast ? 1 : 14, demand.LearnHalfLife(28));
    }

    [Theory]
    [InlineData("view", "product", "next-views")]
    [InlineData("view", "home", "next-views")]
    [InlineData("purchase", "also-bought", "co-purchases")]
    public void A_baseline_that_beats_a_default_placement_gets_more_weight(
        string kind, string placement, string baseline)
    {
        // Each visitor chooses one of 200 products and its partner, but the model has learnt other pairs.
        const int Products = 400;
        var shop = new ReplayShop
        {
            Events =
            [
                .. from visitor in Enumerable.Range(0, 2_600)
                   from step in Enumerable.Range(0, 2)
                   let at = _cut.AddMinutes(visitor - 2_000).AddSeconds(kind == "view" ? step : 0)
                   select new TimedInteraction(visitor, ((2 * visitor) + step) % Products, at),
            ],
            ProductIds = [.. Enumerable.Range(1_000, Products).Select(number => $"p{number}")],
            Kinds = [kind],
        };
        int[] users = [.. Enumerable.Range(0, Products).Select(item => item % (Products / 2))];
        var pairs = Interactions.Create(Products / 2, Products, users, [.. Enumerable.Range(0, Products)]);
        var model = ItemNeighbours.Fit(pairs, shop.ProductIds, new());

        // Without this, bought-together would know the pairs too.
        var replay = new PlacementReplay(shop with { Settings = new() { TogetherMinBaskets = 100 } }, _cut, seed: 1);
        var plain = replay.Run(model, eventWeights: null, learnsMix: false, default);
        var learnt = replay.Run(model, eventWeights: null, learnsMix: true, default);

        Assert.Equal((1, "behind"), (GetRow(plain).Baselines[baseline].Mrr, GetRow(plain).Mrr!.Verdict));
        Assert.Empty(plain.Learnt);
        var weights = Assert.Single(learnt.Learnt, one => one.Situation.Placement == placement).Weights;
        Assert.True((kind == "view" ? weights.NextViews : weights.CoPurchases) > 1);

        // The first visitors were served before there was any evidence, and the report says so.
        Assert.InRange(GetRow(learnt).Served.Mrr, 0.8, 0.95);

        ReplayRow GetRow(ReplayResult result) =>
            result.Report.Rows.First(row => row.Placement == placement && row.Baselines.ContainsKey(baseline));
    }

    [Fact]
    public void A_buyer_or_two_more_than_usual_is_no_trend()
    {
        (string Id, int Week, int Before)[] buyers = [("steady", 300, 900), ("lucky", 8, 18), ("rising", 20, 18)];
        var demand = new Demand(Array.ConvertAll(buyers, one => new GroupDemand
        {
            ProductId = one.Id,
            Ages = [0, 10],
            Weights = [one.Week * Demand.OrderWeight, one.Before * Demand.OrderWeight],
            WeekVisitors = one.Week,
        }));

        Assert.Equal("rising", Assert.Single(demand.GetTrending(10)).ProductId);
    }

    [Fact]
    public void The_replay_has_the_default_settings_of_the_service() =>
        Assert.Equivalent(new RecommendationOptions().ToListSettings(), new ListSettings(), strict: true);

    [Fact]
    public async Task The_command_replays_a_file_of_views()
    {
        // Each visitor views one of 30 pairs, and those after the cut are all new.
        var folder = Directory.CreateTempSubdirectory("ecom-replay-");
        var (events, json) = (Path.Combine(folder.FullName, "events.csv"), Path.Combine(folder.FullName, "out.json"));
        var lines =
            from visitor in Enumerable.Range(0, 300)
            from view in Enumerable.Range(0, 2)
            select $"v{visitor},p{visitor % 30}-{view},{_cut.AddMinutes((2 * visitor) + view).ToUnixTimeSeconds()}.5";
        await File.WriteAllLinesAsync(events, ["SessionId,ItemId,Time", .. lines]);

        await PlacementsCommand.Create().Parse(["--events", events, "--trainer", "item-knn", "--json", json])
            .InvokeAsync();

        var report = JsonSerializer.Deserialize<ReplayReport>(
            await File.ReadAllTextAsync(json), JsonSerializerOptions.Web);
        folder.Delete(recursive: true);
        var row = Assert.Single(report!.Rows, row => row.Placement == "product");
        Assert.Equal((60, 1, 1), (row.Visitors, row.Served.Mrr, row.Baselines["co-views"].Mrr));
    }

    private static ReplayResult Replay(int customers, Func<int, int, int[]> order)
    {
        var shop = new ReplayShop
        {
            Events =
            [
                .. from week in Enumerable.Range(0, 5)
                   from customer in Enumerable.Range(0, customers)
                   from item in order(customer, week)
                   select new TimedInteraction(customer, item, _cut.AddDays(7 * (week - 4))),
            ],
            ProductIds = [.. Enumerable.Range(1_000, 800).Select(number => $"p{number}")],
            Kinds = ["purchase"],
        };
        return new PlacementReplay(shop, _cut, seed: 1).Run(model: null, eventWeights: null, learnsMix: false, default);
    }
}
