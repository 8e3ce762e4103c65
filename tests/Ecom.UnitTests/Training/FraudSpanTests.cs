using System.Text.Json.Nodes;
using Ecom.Cli.Demo;
using Ecom.Cli.Simulator;
using Ecom.Training.Data;
using Ecom.Training.Models;
using Ecom.Training.Tasks;

namespace Ecom.UnitTests.Training;

/// <summary>Small shops have few frauds in any two weeks.</summary>
[Trait("Category", "Slow")]
public sealed class FraudSpanTests
{
    [Fact]
    public async Task Spans_grow_until_they_have_enough_frauds()
    {
        var (result, _) = await InProcessTraining.RunAsync("fraud-trees", OneFraudPerDay(), new { trees = 5 });

        Assert.Equal((20, 20), (result.Metrics["frauds"], result.Metrics.GetValueOrDefault("testDays")));
        Assert.Equal(PlantedFraud.DayAt(70), result.DataSet.Cut!.Value, TimeSpan.FromHours(3));
    }

    [Fact]
    public async Task A_span_with_enough_frauds_is_unchanged()
    {
        var (result, _) = await InProcessTraining.RunAsync(
            "fraud-trees", OneFraudPerDay(), new { trees = 5, testDays = 25 });

        Assert.Equal((25, 25), (result.Metrics["frauds"], result.Metrics["testDays"]));
    }

    // A test span of 34 days would leave 46 frauds for fitting and calibration.
    [Fact]
    public async Task A_span_does_not_grow_if_too_little_would_be_left()
    {
        var error = await Assert.ThrowsAsync<TrainingException>(
            () => InProcessTraining.RunAsync("fraud-trees", OneFraudPerDay(), new { minimumFrauds = 34 }));

        Assert.Contains("14 frauds are known among the 140 payments", error.Message, StringComparison.Ordinal);
        Assert.Contains("100 are known as fraud, and training needs 102", error.Message, StringComparison.Ordinal);
        Assert.Contains("More days would leave too few to learn from", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Span_length_is_not_blamed_when_no_span_has_enough()
    {
        var error = await Assert.ThrowsAsync<TrainingException>(
            () => InProcessTraining.RunAsync("fraud-trees", OneFraudPerDay(), new { minimumFrauds = 95 }));

        Assert.Contains("No span of up to 365 days has enough", error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("would leave", error.Message, StringComparison.Ordinal);
    }

    // The labels come with the payments, after three days, or with an import years later.
    [Theory]
    [InlineData(0, 7)]
    [InlineData(3, 6)]
    [InlineData(1_000, 7)]
    public async Task A_month_with_enough_frauds_trains_at_the_defaults(int delayDays, int testDays)
    {
        var payments = Enumerable.Range(0, 1_200).Select(at =>
        {
            var (day, isFraud) = (at / 40.0, at % 10 == 5);
            var payment = PlantedFraud.Payment(PlantedFraud.DayAt(day), isFraud ? 0.9 : at % 7 / 10.0, 0, at);
            var isKnown = isFraud && (delayDays > 30 || day + delayDays < 30);
            return isKnown ? PlantedFraud.Labelled(payment, PlantedFraud.DayAt(day + delayDays), fraud: true) : payment;
        });
        var header = PlantedFraud.Header();
        header["labelMaturityDays"] = 30;

        var (result, _) = await InProcessTraining.RunAsync("fraud-trees", PlantedFraud.Lines([header, .. payments]));

        Assert.Equal((testDays, 4 * testDays), (result.Metrics["testDays"], result.Metrics["frauds"]));
        Assert.Equal(1, result.Metrics["ap"], 3);
    }

    [Fact]
    public async Task The_demo_gets_a_model_on_a_day_with_few_recent_frauds()
    {
        var shop = DemoShop(new DateTimeOffset(2026, 12, 26, 0, 0, 0, TimeSpan.Zero));

        var (result, _) = await InProcessTraining.RunAsync("fraud-trees", shop, DemoRun.Fraud.Options);

        Assert.InRange(result.Metrics["frauds"], 10, 20);
    }

    [Fact]
    public async Task The_fallback_of_the_demo_is_the_baseline_of_its_trees_and_passes_the_gate()
    {
        var (trees, fallback) = (DemoRun.Fraud, DemoRun.Fraud.Fallback!);

        var (first, _) = await InProcessTraining.RunAsync(trees.Trainer, OneFraudPerDay(days: 160), trees.Options);
        var (second, _) = await InProcessTraining.RunAsync(
            fallback.Trainer, OneFraudPerDay(days: 160), fallback.Options);

        Assert.Equal(first.Baselines[fallback.Trainer], second.Metrics);
        var result = Gate.Decide(new GateInput
        {
            Metric = "ap",
            Challenger = second.Metrics["ap"],
            Baselines = second.Baselines.ToDictionary(baseline => baseline.Key, baseline => baseline.Value["ap"]),
        });
        Assert.True(result.Passed, result.Reason);
    }

    // Only the times and labels come from the simulator.
    private static DataSource DemoShop(DateTimeOffset end)
    {
        var random = new Random(1);
        var payments = new Dictionary<string, JsonObject>();
        foreach (var item in ShopSimulator.Generate(new ShopOptions(), end).Events
            .Where(item => item.Name is "Payment Attempted" or "Payment Disputed"))
        {
            var id = item.Parse().GetProperty("properties").GetProperty("payment_id").GetString()!;
            payments[id] = payments.TryGetValue(id, out var disputed)
                ? PlantedFraud.Labelled(disputed, item.At, fraud: true)
                : PlantedFraud.Payment(item.At, random.NextDouble(), random.NextDouble(), payments.Count);
        }

        return PlantedFraud.Source(payments.Values);
    }

    // Ten payments a day. The one at noon is fraud, and is labelled an hour later.
    private static DataSource OneFraudPerDay(int days = 100) =>
        PlantedFraud.Source(Enumerable.Range(0, 10 * days).Select(at =>
        {
            var (time, isFraud) = (PlantedFraud.DayAt(at / 10.0), at % 10 == 5);
            var payment = PlantedFraud.Payment(time, isFraud ? 0.9 : at % 7 / 10.0, at % 3 / 3.0, at);
            return isFraud ? PlantedFraud.Labelled(payment, time.AddHours(1), fraud: true) : payment;
        }));
}
