using System.Text.Json;
using Ecom.Cli.Training;
using Ecom.Forecasting;
using Ecom.Recommendation;
using Ecom.Training;
using Ecom.Training.Trainers;
using Ecom.Training.Trainers.Fraud;
using Ecom.Training.Trainers.Recommenders;

namespace Ecom.UnitTests.Import;

/// <summary>The summary of an import promises only what the services do.</summary>
public sealed class FeatureReadinessTests
{
    private static readonly string[] _everything =
        After("OrderPlaced", "ProductViewed", "CustomerIdentified", "PaymentAttempted");

    [Fact]
    public void Orders_enable_features_now_soon_and_after_the_first_training() => Assert.Equal(
        [
            "The shop can use now: popular products, profiles of customers, fraud checks by rules.",
            "Follows by itself:",
            "  products bought together",
            "  forecasts",
            "  reorder proposals",
            "Needs a model. If there is none yet, start a run with POST /v1/runs of training; later runs follow by "
                + "themselves:",
            "  personal recommendations",
            "  segments",
            "  predictions of customers",
            "Missing for audiences by the consents that were stated: customers with their consents.",
            "Missing for recommendations by visit: what visitors look at, from the storefront.",
            "Missing for fraud checks that learn: payments.",
        ],
        After("OrderPlaced").Select(line => line[0] == ' ' ? line.Split(':')[0] : line));

    [Fact]
    public void Without_events_only_rules_work_and_nothing_is_promised()
    {
        var lines = After();

        Assert.Equal("The shop can use now: fraud checks by rules.", lines[0]);
        Assert.All(lines[1..], line => Assert.StartsWith("Missing for ", line, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("personal recommendations", "blend")]
    [InlineData("segments", "segments")]
    [InlineData("predictions of customers", "purchases")]
    [InlineData("fraud checks that learn", "fraud-trees")]
    public void A_feature_that_needs_a_model_names_its_trainer_and_schedule(string use, string trainer)
    {
        var days = new TrainingOptions().RetrainAfter[TrainerCatalogue.Find(trainer)!.Model].TotalDays;
        var often = days switch { 1 => "daily", 7 => "weekly", _ => $"every {days} days" };

        Assert.DoesNotContain(use, _everything[0], StringComparison.Ordinal);
        Assert.Matches($"trainer {trainer}, .*; then {often}$", Get(use));
    }

    [Fact]
    public void After_training_features_with_a_champion_work_and_the_rest_say_why_not()
    {
        var summary = JsonSerializer.SerializeToNode(new { acceptedByKind = new { OrderPlaced = 1 } })!;
        var trained = new Dictionary<string, string?> { ["blend"] = null, ["segments"] = null, ["purchases"] = "Few." };

        var lines = FeatureReadiness.Describe(summary, trained).ToArray();

        Assert.Equal(trained.Keys, FeatureReadiness.GetTrainers(summary).Select(wanted => wanted.Trainer));
        Assert.EndsWith("rules, forecasts, personal recommendations, segments.", lines[0], StringComparison.Ordinal);
        Assert.Contains("  predictions of customers: trainer purchases: Few.", lines);
    }

    [Fact]
    public void Each_trainer_is_named_with_its_own_model() => Assert.All(
        FeatureReadiness.GetTrainers(
            JsonSerializer.SerializeToNode(new { acceptedByKind = new { OrderPlaced = 1, PaymentAttempted = 1 } })!),
        wanted => Assert.Equal(TrainerCatalogue.Find(wanted.Trainer)!.Model, wanted.Model));

    [Fact]
    public void Times_and_amounts_are_the_defaults_of_the_services()
    {
        Assert.Matches(
            $"within {new RecommendationOptions().TogetherInterval.TotalMinutes} minutes",
            Get("products bought together"));
        Assert.Matches("within an hour", Get("forecasts"));
        Assert.Equal(TimeSpan.FromHours(1), new ForecastingOptions().RefreshInterval);
        Assert.Matches($"needs {new BlendOptions().MinimumInteractions} ", Get("personal recommendations"));
        Assert.Matches($"needs {new SegmentsOptions().MinimumCustomers} ", Get("segments"));
        Assert.Matches($"needs {3 * new FraudTreesOptions().MinimumFrauds} ", Get("fraud checks that learn"));
    }

    private static string Get(string use) =>
        Assert.Single(_everything, line => line.StartsWith($"  {use}:", StringComparison.Ordinal));

    private static string[] After(params string[] kinds) =>
    [
        .. FeatureReadiness.Describe(
            JsonSerializer.SerializeToNode(new { acceptedByKind = kinds.ToDictionary(k => k, _ => 1) })!),
    ];
}
