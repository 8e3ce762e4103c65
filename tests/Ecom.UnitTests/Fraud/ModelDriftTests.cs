using Ecom.Fraud.Payments;
using Ecom.Fraud.Scoring;
using Ecom.Testing;

namespace Ecom.UnitTests.Fraud;

public sealed class ModelDriftTests
{
    private static readonly DateTimeOffset _now = new(2026, 3, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly ModelOptions _options = new();

    // Half of what it learnt from was above the amount that it knows.
    private static readonly ServedModel _model = new(3, PlantedFraudModel.Make(
        5_000, above: 0.6, below: 0.01, _now.AddDays(-10)), "GBP");

    [Fact]
    public void Payments_like_those_it_learnt_from_are_no_objection()
    {
        var drift = ModelDrift.Of(_model, Payments(2_000, i => 4_500 + (i % 1_000)), _now);

        Assert.Equal(2_000, drift.Payments);
        Assert.InRange(drift.Score, 0, 0.01);
        Assert.Null(drift.Objection(_model, _options, isSuspended: false));
    }

    [Fact]
    public void Other_payments_are_and_the_feature_that_changed_is_named()
    {
        var drift = ModelDrift.Of(_model, Payments(2_000, i => 6_000 + i), _now);

        Assert.Equal("amount", drift.Features[0].Name);
        Assert.True(drift.Score > 1);
        Assert.Contains(
            "amount", drift.Objection(_model, _options, isSuspended: false), StringComparison.Ordinal);
    }

    [Fact]
    public void A_suspended_version_comes_back_at_half_of_what_suspends_it()
    {
        // Between half the limit and the limit.
        var drift = ModelDrift.Of(_model, Payments(2_000, i => i % 10 < 7 ? 5_200 : 4_800), _now);

        Assert.InRange(drift.Score, 0.125, 0.25);
        Assert.Null(drift.Objection(_model, _options, isSuspended: false));
        Assert.NotNull(drift.Objection(_model, _options, isSuspended: true));
    }

    [Fact]
    public void Few_payments_prove_nothing()
    {
        var drift = ModelDrift.Of(_model, Payments(999, i => 9_000), _now);

        Assert.Null(drift.Objection(_model, _options, isSuspended: false));
        Assert.Null(ModelDrift.Of(_model, [], _now).Objection(_model, _options, isSuspended: false));
    }

    [Fact]
    public void A_model_that_learnt_long_ago_is_not_trusted()
    {
        var drift = ModelDrift.Of(_model, [], _now.AddDays(90));

        Assert.Contains("100 days", drift.Objection(_model, _options, isSuspended: false), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_look_reads_only_new_payments_and_finds_what_reading_all_would()
    {
        var read = new List<string>();
        var sample = new DriftSample((payments, _) =>
        {
            read.AddRange(payments);
            return Task.FromResult<IReadOnlyDictionary<string, NamedVector>>(payments
                .Where(payment => payment != "erased")
                .ToDictionary(payment => payment, payment => VectorOf(payment.Length * 1_500)));
        });
        string[] Ids(int first, int count) => [.. Enumerable.Range(first, count).Select(number => $"{number}")];

        await sample.CompareAsync(_model, Ids(0, 1_000), _now, default);
        read.Clear();
        var drift = await sample.CompareAsync(_model, [.. Ids(300, 1_000), "erased"], _now, default);

        Assert.Equal([.. Ids(1_000, 300), "erased"], read);
        var all = Ids(300, 1_000).Select(payment => ModelDrift.BinsOf(_model, VectorOf(payment.Length * 1_500)));
        Assert.Equivalent(ModelDrift.Of(_model, [.. all], _now), drift);

        read.Clear();
        await sample.CompareAsync(new ServedModel(4, _model.Model, "GBP"), Ids(300, 1_000), _now, default);

        Assert.Equal(Ids(300, 1_000), read);
    }

    private static NamedVector VectorOf(double amount) => new(new VectorNames(["amount"]), [amount]);

    private static byte[][] Payments(int count, Func<int, double> amount) =>
    [
        .. Enumerable.Range(0, count).Select(i => ModelDrift.BinsOf(
            _model, new Dictionary<string, double?> { ["amount"] = amount(i), ["customer_payments_1d"] = i % 3 })),
    ];
}
