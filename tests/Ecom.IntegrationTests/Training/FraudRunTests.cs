using Ecom.Algorithms.Fraud;
using Ecom.Api.Fraud;
using Ecom.Contracts.Payments;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Features;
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

/// <summary>Trains the fraud model on the payments of a running fraud service.</summary>
public sealed class FraudRunTests(FraudFixture fraud, Backends backends)
    : IClassFixture<FraudFixture>, IClassFixture<Backends>
{
    private const int Days = 75;
    private const int PerDay = 10;
    private const int MaturityDays = 10;

    private static readonly object _options = new
    {
        trees = 40,
        labelMaturityDays = MaturityDays,
        minimumFrauds = 8,
    };

    // Night and weekend are features. Starting at the beginning of a week keeps them the same on any date.
    private static readonly DateTimeOffset _start = StartOfWeek(TimeProvider.System.GetUtcNow().AddDays(-Days));

    private DecisionStore Decisions => fraud.First.Services.GetRequiredService<DecisionStore>();

    private FraudEngine Engine => fraud.First.Services.GetRequiredService<FraudEngine>();

    [Fact]
    public async Task Payments_train_a_champion_that_detects_fraud_and_is_retrained_as_more_arrive()
    {
        await DecideAsync(Enumerable.Range(0, Days * PerDay));
        await using var training = await StartAsync(
            ("Training:RetrainAtNewRows:fraud", "1"),
            ("Training:RetrainCheckInterval", "00:00:00.3"),
            ("Training:RetrainPause", "00:00:00"));

        var version = await training.TrainAsync("fraud-trees", _options);

        Assert.True(version.GetProperty("passedGate").GetBoolean(), version.GetProperty("verdict").GetString());
        Assert.Equal(1, await training.ChampionAsync("fraud"));
        Assert.Equal(Days * PerDay, version.GetProperty("dataSet").GetProperty("rows").GetInt64());
        Assert.True(version.GetProperty("metrics").GetProperty("ap").GetDouble() > 0.95);

        // Hours and weekdays carry no signal either, but a linear model may fit them by chance.
        foreach (var baseline in new[] { "rules", "fraud-logistic" })
        {
            var ap = version.GetProperty("baselines").GetProperty(baseline).GetProperty("ap").GetDouble();
            Assert.InRange(ap, 0, 0.85);
        }

        await using var artefact = File.OpenRead(training.ArtefactFile("fraud", 1));
        var model = FraudModel.Read(artefact);
        Assert.Equal(PaymentVector.ModelNames, model.Names);
        Assert.True(await ScoreAsync(model, IndexOf(isFraud: true)) > 0.5);
        Assert.True(await ScoreAsync(model, IndexOf(isFraud: false)) < 0.1);

        await JobCycle.RunAsync<RetrainJob>(training.Service);
        Assert.Equal(1, (await training.GetAsync("/v1/runs")).GetProperty("runs").GetArrayLength());
        await DecideAsync([Days * PerDay]);
        var again = await Eventually.ReadAsync(
            async () => (await training.GetAsync("/v1/runs")).GetProperty("runs").EnumerateArray().First(),
            run => run.GetProperty("reason").GetString() == "volume");
        Assert.Equal("fraud-trees", again.GetProperty("trainer").GetString());
    }

    [Fact]
    public async Task Too_few_frauds_and_an_unavailable_fraud_service_are_reported()
    {
        await DecideAsync(Enumerable.Range(0, 2 * PerDay));
        await using var training = await StartAsync();
        var few = await training.WaitForAsync(await training.StartRunAsync("fraud-trees"), "failed");
        Assert.Contains("frauds are known among the", few.GetProperty("error").GetString());
        Assert.Contains("at least 20 are needed", few.GetProperty("error").GetString());

        await using var alone = await StartAsync(("Services:Fraud", AbsentService.Address));
        var unavailable = await alone.WaitForAsync(await alone.StartRunAsync("fraud-trees"), "failed");
        Assert.Contains("The fraud service cannot be reached", unavailable.GetProperty("error").GetString());

        // The storefront's scope, which training uses to read all other data.
        await using var reader = await StartAsync(("Keys:Own", ServiceHost.GetKey(Scopes.Read)));
        var rejected = await reader.WaitForAsync(await reader.StartRunAsync("fraud-trees"), "failed");
        Assert.Contains("refused this service's key", rejected.GetProperty("error").GetString());
    }

    private Task<TrainingFixture> StartAsync(params (string Key, string? Value)[] options) =>
        TrainingFixture.StartAsync(
            backends,
            [
                ("Services:Fraud", fraud.First.Address.ToString()),
                ("Keys:Own", ServiceHost.GetKey(Scopes.Ops)),
                .. options,
            ]);

    // Amounts between 100 and 130 are fraud, which neither the rules nor a linear model can detect. The dispute arrives
    // after three days.
    private async Task DecideAsync(IEnumerable<int> payments)
    {
        var labels = fraud.First.Services.GetRequiredService<LabelStore>();
        foreach (var at in payments)
        {
            var payment = Payment(at);
            await Engine.DecideAsync(payment, Arrival.Request, CancellationToken.None);
            if (IsFraud(at) && payment.AttemptedAt.AddDays(3) <= _start.AddDays(Days))
            {
                await labels.RecordAsync(
                    new NewLabel(
                        PaymentIds.Scored($"label {at}"), payment.PaymentId, true, "dispute", "fraudulent",
                        payment.AttemptedAt.AddDays(3)),
                    CancellationToken.None);
            }
        }
    }

    private async Task<double> ScoreAsync(FraudModel model, int payment)
    {
        var decision = (await Decisions.FindAsync($"run-{payment}", CancellationToken.None))!;
        return model.Score([.. model.Names.Select(name => (float)(decision.Vector[name] ?? double.NaN))]);
    }

    private static PaymentAttempted Payment(int at)
    {
        var (amount, who) = (GetAmount(at), at * 31 % 67);
        return FraudFixture.Payment($"run-{at}", $"run-c{who}", $"run-d{who}", _start.AddDays(at / (double)PerDay)) with
        {
            Amount = new() { Amount = amount, Currency = "GBP", BaseAmount = amount, BaseCurrency = "GBP" },
        };
    }

    internal static DateTimeOffset StartOfWeek(DateTimeOffset at) =>
        new(at.UtcTicks - (at.UtcTicks % (7 * TimeSpan.TicksPerDay)), TimeSpan.Zero);

    private static long GetAmount(int at) => 1_000 + (at * 7_919L % 29_000);

    private static bool IsFraud(int at) => GetAmount(at) is >= 10_000 and < 13_000;

    private static int IndexOf(bool isFraud) =>
        Enumerable.Range(Days * PerDay / 2, PerDay * 10).First(at => IsFraud(at) == isFraud);
}
