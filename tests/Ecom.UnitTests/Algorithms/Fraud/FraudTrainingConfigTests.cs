using Ecom.Algorithms.Fraud;
using Ecom.Algorithms.Trees;

namespace Ecom.UnitTests.Algorithms.Fraud;

public sealed class FraudTrainingConfigTests
{
    private const long Day = 86_400_000;
    private const int Days = 100;
    private const int PerDay = 40;
    private const long AsOf = 90 * Day;

    private static readonly FraudTrainingConfig _config = new()
    {
        Trees = new GradientBoostingOptions { Trees = 20, Leaves = 4 },
        LabelMaturity = TimeSpan.FromDays(10),
        Unlabelled = [0],
    };

    private static readonly FraudTable _table = Planted();

    public static TheoryData<bool> Kinds => [true, false];

    [Theory]
    [MemberData(nameof(Kinds))]
    public void The_model_detects_fraud_and_gives_calibrated_probabilities(bool trees)
    {
        var model = CreateConfig(trees).Fit(_table, AsOf);

        Assert.Equal(0.9, model.Score([1, 0]), 0.1);
        Assert.Equal(0.02, model.Score([0, 0]), 0.02);
        Assert.NotNull(model.Anomaly([1, 0]));
        Assert.Equal(80 * PerDay, model.TrainedOn.Rows);
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Later_data_does_not_affect_the_model(bool trees)
    {
        var before = Bytes(CreateConfig(trees).Fit(_table, AsOf));

        // Change the payments after the cutoff, the immature ones before it, and every label that arrived after it.
        var first = _table.FirstAt(AsOf - (10 * Day));
        var values = _table.Values.ToArray();
        values.AsSpan(first * 2).Fill(42);
        var rewritten = _table with
        {
            Values = values,
            FraudKnownMs = [.. _table.FraudKnownMs.Select((known, at) =>
                at >= first ? 0 : known > AsOf ? AsOf + 1 : known)],
        };

        Assert.Equal(before, Bytes(CreateConfig(trees).Fit(rewritten, AsOf)));

        // As a negative control, changing known data does change the model.
        var other = _table with { FraudKnownMs = [.. _table.FraudKnownMs.Select(known => known == AsOf ? 0 : known)] };
        other.FraudKnownMs[0] = AsOf;
        Assert.NotEqual(before, Bytes(CreateConfig(trees).Fit(other, AsOf)));
    }

    [Fact]
    public void The_model_depends_on_the_seed_but_not_on_the_thread_count()
    {
        var sampled = _config with { Trees = _config.Trees! with { Rows = 0.5 } };
        var one = Bytes(sampled.Fit(_table, AsOf));

        Assert.Equal(one, Bytes((sampled with { Threads = 3 }).Fit(_table, AsOf)));
        Assert.NotEqual(one, Bytes((sampled with { Seed = 2 }).Fit(_table, AsOf)));
    }

    [Fact]
    public void Too_few_frauds_are_reported_with_their_count()
    {
        var error = Assert.Throws<FraudDataException>(
            () => (_config with { MinFrauds = 1_000 }).Fit(_table, AsOf));

        Assert.Matches(@"^\d+ frauds among the 3200 payments known, at least 1000 are needed", error.Message);
    }

    [Fact]
    public void A_short_history_is_calibrated_without_the_delay_of_labels()
    {
        // Labels are known until day 20, and calibration uses days 6 to 20. No label was known when those days began.
        var model = _config.Fit(_table, 30 * Day);

        Assert.Equal(0.9, model.Score([1, 0]), 0.2);
    }

    [Fact]
    public void A_linear_model_learns_from_the_newest_payments_and_enough_frauds()
    {
        // The newest 300 known payments are of days 72 to 80, and of days 48 to 56 when the calibration began.
        var config = CreateConfig(trees: false) with { MaxLogisticRows = 300, Unlabelled = [] };
        var values = _table.Values.ToArray();
        values.AsSpan(40 * PerDay * 2, 8 * PerDay * 2).Fill(3);
        var rewritten = _table with { Values = values };

        Assert.Equal(Bytes(config.Fit(_table, AsOf)), Bytes(config.Fit(rewritten, AsOf)));
        var more = config with { MinFrauds = 50 };
        Assert.NotEqual(Bytes(more.Fit(_table, AsOf)), Bytes(more.Fit(rewritten, AsOf)));
    }

    private static FraudTrainingConfig CreateConfig(bool trees) => trees ? _config : _config with { Trees = null };

    // A tenth of the payments have feature 0. Of those 90% are fraud, compared with 2% of the others. Labels arrive
    // after 5 days.
    private static FraudTable Planted()
    {
        var random = new Random(5);
        var (values, at, known) = (new List<float>(), new List<long>(), new List<long>());
        for (var row = 0; row < Days * PerDay; row++)
        {
            var marked = random.NextDouble() < 0.1;
            values.AddRange([marked ? 1 : 0, random.Next(3)]);
            at.Add(row * Day / PerDay);
            known.Add(random.NextDouble() < (marked ? 0.9 : 0.02) ? at[^1] + (5 * Day) : FraudTable.Never);
        }

        return new FraudTable
        {
            Names = ["marked", "noise"],
            Values = values.ToArray(),
            AtMs = [.. at],
            FraudKnownMs = [.. known],
        };
    }

    private static byte[] Bytes(FraudModel model)
    {
        using var stream = new MemoryStream();
        model.Write(stream);
        return stream.ToArray();
    }
}
