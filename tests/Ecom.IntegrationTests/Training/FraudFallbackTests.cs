using System.Text.Json;
using Ecom.Api.Fraud;
using Ecom.Cli.Demo;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Training;
using Ecom.Fraud.Labels;
using Ecom.Fraud.Payments;
using Ecom.Fraud.Screening;
using Ecom.Hosting.Keys;
using Ecom.IntegrationTests.Fraud;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Ecom.Training.Monitoring;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.Training;

/// <summary>
/// Tests the fallback that an import trains when the trees produce no champion, and how it is retrained.
/// </summary>
public sealed class FraudFallbackTests(FraudFixture fraud, Backends backends)
    : IClassFixture<FraudFixture>, IClassFixture<Backends>, IDisposable
{
    private const string Trees = "fraud-trees";
    private const string Logistic = "fraud-logistic";
    private const int Days = 70;
    private const int PerDay = 3;
    private const int TooMany = 1_000;

    private static readonly object _options = new { labelMaturityDays = 5, minimumFrauds = 5 };

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ecom-fallback-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task The_fallback_becomes_champion_and_the_trees_are_retried_until_an_operator_chooses()
    {
        await DecideAsync();
        await using var training = await TrainingFixture.StartAsync(
            backends,
            ("Services:Fraud", fraud.First.Address.ToString()),
            ("Keys:Own", ServiceHost.GetKey(Scopes.Ops)),
            ("Training:RetrainPause", "00:00:00"));
        using var client = Connect(training);
        var config = new TrainingConfig(Trees, new { minimumFrauds = TooMany }) { FallbackOptions = _options };

        var errors = await new TrainingRuns(client, "import").RunAsync([config], _ => { }, default);

        Assert.Null(errors[Trees]);
        Assert.Equal(Logistic, $"{(await training.GetAsync("/v1/models/fraud/champion")).GetProperty("trainer")}");
        var again = await RetrainAsync(training);
        Assert.Equal([Logistic, Trees], again.Select(run => $"{run.GetProperty("trainer")}"));
        Assert.Equal(TooMany, again[1].GetProperty("options").GetProperty("minimumFrauds").GetInt32());

        await training.ExecuteAsync("update promotions set promoted_by = 'ann'");
        Assert.Single(await RetrainAsync(training));

        await training.ExecuteAsync("update promotions set promoted_by = 'gate'");
        await training.StartRunAsync(Logistic, _options);
        Assert.Single(await RetrainAsync(training));
    }

    [Fact]
    public async Task A_baseline_that_beats_the_trees_is_trained_and_promoted()
    {
        await DecideAsync();
        await using var training = await TrainingFixture.StartAsync(
            backends,
            ("Services:Fraud", fraud.First.Address.ToString()),
            ("Keys:Own", ServiceHost.GetKey(Scopes.Ops)),
            ("Training:RetrainPause", "00:00:00"));
        using var client = Connect(training);

        // A single tree on half of the features ranks worse than the regression.
        await training.StartRunAsync(Trees, new { labelMaturityDays = 5, minimumFrauds = 5, trees = 1, models = 1 });

        var champion = await Eventually.ReadAsync(
            () => client.GetAsync("training", "/v1/models/fraud/champion", default), found => found is not null);
        Assert.Equal(Logistic, (string?)champion!["trainer"]);
        Assert.Equal([Logistic, Trees], (await RetrainAsync(training)).Select(run => $"{run.GetProperty("trainer")}"));
    }

    // The runs that the schedule adds, oldest first.
    private static async Task<JsonElement[]> RetrainAsync(TrainingFixture training)
    {
        var before = (await training.GetAsync("/v1/runs")).GetProperty("runs").GetArrayLength();
        await training.Service.Services.GetRequiredService<RetrainingStore>()
            .QueueUnlessRecentAsync("fraud", "schedule", "schedule", default);
        return [.. (await training.GetAsync("/v1/runs")).GetProperty("runs").EnumerateArray().Reverse().Skip(before)];
    }

    private SystemClient Connect(TrainingFixture training)
    {
        var instance = new InstanceDirectory(_folder.FullName);
        instance.Save("secrets/keys.json", new { admin = ServiceHost.GetKey(Scopes.Ops) });
        instance.Save("state.json", new { training = training.Service.Address.Port });
        return new SystemClient(new InstanceDirectory(_folder.FullName));
    }

    // Every fourth payment is large and fraudulent, which a linear model can separate.
    private async Task DecideAsync()
    {
        var services = fraud.First.Services;
        var start = FraudRunTests.StartOfWeek(TimeProvider.System.GetUtcNow().AddDays(-Days - 1));
        for (var at = 0; at < Days * PerDay; at++)
        {
            var (isFraud, who) = (at % 4 == 0, at % 31);
            var amount = (isFraud ? 25_000 : 2_000) + (at * 37 % 900);
            var payment = FraudFixture.Payment($"p{at}", $"c{who}", $"d{who}", start.AddDays(at / (double)PerDay)) with
            {
                Amount = new() { Amount = amount, Currency = "GBP", BaseAmount = amount, BaseCurrency = "GBP" },
            };
            await services.GetRequiredService<FraudEngine>().DecideAsync(payment, Arrival.Request, default);
            if (isFraud)
            {
                await services.GetRequiredService<LabelStore>().RecordAsync(
                    new NewLabel(
                        PaymentIds.Scored($"label {at}"), payment.PaymentId, true, "dispute", "fraudulent",
                        payment.AttemptedAt.AddDays(1)),
                    default);
            }
        }
    }
}
