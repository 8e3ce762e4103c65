using Ecom.Api.Fraud;
using Ecom.Fraud.Features;
using Ecom.Fraud.Scoring;
using Ecom.Testing;

namespace Ecom.UnitTests.Fraud;

public sealed class ModelDriftTests
{
    private static readonly DateTimeOffset _now = new(2026, 3, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly ModelOptions _options = new();

    // Half of its training amounts were above its threshold.
    private static readonly ServedModel _model = new(3, PlantedFraudModel.Create(
        5_000, above: 0.6, below: 0.01, _now.AddDays(-10)), "GBP");

    [Fact]
    public void Payments_like_the_training_data_raise_no_alarm()
    {
        var drift = ModelDrift.Compute(_model, Payments(2_000, i => 4_500 + (i % 1_000)), _now);

        Assert.Equal(2_000, drift.Payments);
        Assert.InRange(drift.Score, 0, 0.01);
        Assert.Null(drift.WithAlarm(_options, wasRaised: false).Alarm);
    }

    [Fact]
    public void Rising_scores_raise_an_alarm_that_names_the_feature_and_do_not_suspend()
    {
        var drift = ModelDrift.Compute(_model, Payments(2_000, i => 6_000 + i), _now)
            .WithAlarm(_options, wasRaised: false);

        Assert.Equal("amount", drift.Features[0].Name);
        Assert.Contains("amount", drift.Alarm, StringComparison.Ordinal);
        Assert.Null(drift.GetSuspensionReason(_model, _options));
    }

    [Theory]
    [InlineData(9_000, false)]
    [InlineData(double.NaN, true)]
    public void Missing_inputs_suspend_unless_the_scores_are_high_anyway(double amount, bool isSuspended)
    {
        var payment = ModelDrift.GetBins(_model, CreateVector(amount));

        var drift = ModelDrift.Compute(_model, [.. Enumerable.Repeat(payment, 2_000)], _now).WithAlarm(_options, false);

        Assert.NotNull(drift.Alarm);
        Assert.Equal(isSuspended, drift.GetSuspensionReason(_model, _options) is not null);
    }

    [Fact]
    public void An_alarm_ends_at_half_of_the_limit()
    {
        var drift = ModelDrift.Compute(_model, Payments(2_000, i => i % 10 < 7 ? 5_200 : 4_800), _now);

        Assert.InRange(drift.Score, 0.125, 0.25);
        Assert.Null(drift.WithAlarm(_options, wasRaised: false).Alarm);
        Assert.NotNull(drift.WithAlarm(_options, wasRaised: true).Alarm);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(999)]
    public void Too_few_payments_raise_no_alarm(int count) =>
        Assert.Null(ModelDrift.Compute(_model, Payments(count, i => 9_000), _now).WithAlarm(_options, false).Alarm);

    [Fact]
    public void A_model_trained_long_ago_is_not_trusted()
    {
        var drift = ModelDrift.Compute(_model, [], _now.AddDays(90));

        Assert.Contains("100 days", drift.GetSuspensionReason(_model, _options), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_incremental_check_reads_only_new_payments_and_equals_a_full_one()
    {
        var read = new List<string>();
        var sample = new DriftSample((payments, _) =>
        {
            read.AddRange(payments);
            return Task.FromResult<IReadOnlyDictionary<string, NamedVector>>(payments
                .Where(payment => payment != "erased")
                .ToDictionary(payment => payment, payment => CreateVector(payment.Length * 1_500)));
        });
        string[] Ids(int first, int count) => [.. Enumerable.Range(first, count).Select(number => $"{number}")];

        await sample.CompareAsync(_model, Ids(0, 1_000), _now, default);
        read.Clear();
        var drift = await sample.CompareAsync(_model, [.. Ids(300, 1_000), "erased"], _now, default);

        Assert.Equal([.. Ids(1_000, 300), "erased"], read);
        var all = Ids(300, 1_000).Select(payment => ModelDrift.GetBins(_model, CreateVector(payment.Length * 1_500)));
        Assert.Equivalent(ModelDrift.Compute(_model, [.. all], _now), drift);

        read.Clear();
        await sample.CompareAsync(new ServedModel(4, _model.Model, "GBP"), Ids(300, 1_000), _now, default);

        Assert.Equal(Ids(300, 1_000), read);
    }

    private static NamedVector CreateVector(double amount) => new(new VectorNames(["amount"]), [amount]);

    private static byte[][] Payments(int count, Func<int, double> amount) =>
    [
        .. Enumerable.Range(0, count).Select(i => ModelDrift.GetBins(
            _model, new Dictionary<string, double?> { ["amount"] = amount(i), ["customer_payments_1d"] = i % 3 })),
    ];
}
