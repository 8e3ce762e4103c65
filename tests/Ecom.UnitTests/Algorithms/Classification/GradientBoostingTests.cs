using System.Runtime.InteropServices;
using Ecom.Algorithms.Classification;
using Ecom.Algorithms.Trees;

namespace Ecom.UnitTests.Algorithms.Classification;

[Trait("Category", "Slow")]
public sealed class GradientBoostingTests
{
    private const int Features = 3;
    private static readonly GradientBoostingOptions _options = new() { Trees = 80, Rows = 0.8, Columns = 0.7 };
    private static readonly (float[] Rows, bool[] Labels) _planted = Planted(4_000);
    private static readonly TreeEnsemble _model = Fit(_options);

    [Fact]
    public void A_planted_interaction_is_found()
    {
        Assert.True(_model.Margin([0.9f, 0.9f, 0.5f]) > 2);
        Assert.True(_model.Margin([0.1f, 0.1f, 0.5f]) > 2);
        Assert.True(_model.Margin([0.9f, 0.1f, 0.5f]) < -2);
        Assert.True(_model.Margin([0.1f, 0.9f, 0.5f]) < -2);
        Assert.True(_model.Margin([float.NaN, 0.9f, 0.5f]) > 2);
    }

    [Fact]
    public void One_step_is_the_optimum_worked_out_by_hand()
    {
        // Half are positive: p = ½, each gradient ±½, each Hessian ¼. A leaf of ten positives: 10 · ½ / (10 · ¼ + 1).
        var rows = Enumerable.Range(0, 40).Select(row => (float)(1 + (row / 10))).ToArray();
        var model = GradientBoosting.Fit(
            rows, 1, [.. rows.Select(value => value > 2)], new GradientBoostingOptions { Trees = 1, LearningRate = 1 });

        Assert.Equal(10 / 6.0, model.Margin([3.5f]), 6);
        Assert.Equal(-10 / 6.0, model.Margin([2]), 6);
        Assert.Equal(0, model.BaseMargin, 6);
    }

    [Fact]
    public void A_sample_of_the_negatives_gives_the_odds_of_all_rows()
    {
        // One in a hundred of the first half is positive, one in ten of the second.
        float[] rows = [.. Enumerable.Range(0, 20_000).Select(row => row < 10_000 ? 1f : 2f)];
        bool[] labels = [.. rows.Select((value, row) => row % (value == 1 ? 100 : 10) == 0)];
        var options = new GradientBoostingOptions { Trees = 20, LearningRate = 0.5, MaxNegatives = 2_000 };
        double GetMargin(float value, int seed) =>
            GradientBoosting.Fit(rows, 1, labels, options with { Seed = seed }).Margin([value]);

        Assert.Equal(Math.Log(1 / 99.0), GetMargin(1, seed: 1), tolerance: 0.1);
        Assert.Equal(Math.Log(1 / 9.0), GetMargin(2, seed: 1), tolerance: 0.1);
        Assert.Equal(GetMargin(1, seed: 1), GetMargin(1, seed: 1));
        Assert.NotEqual(GetMargin(1, seed: 1), GetMargin(1, seed: 2));
    }

    [Theory]
    [InlineData(399, true)]
    [InlineData(1, false)]
    public void Missing_values_follow_the_branch_of_the_rows_they_resemble(float like, bool label)
    {
        float[] rows = [.. Enumerable.Range(0, 400).Select(row => row % 4 == 0 ? float.NaN : row)];
        bool[] labels = [.. rows.Select(value => float.IsNaN(value) ? label : value >= 200)];
        var model = GradientBoosting.Fit(rows, 1, labels, new GradientBoostingOptions { Trees = 1, Leaves = 2 });

        // One split is enough.
        Assert.Equal(model.Margin([like]), model.Margin([float.NaN]));
        Assert.True(model.Margin([399]) > model.Margin([1]));
    }

    [Fact]
    public void Regression_targets_are_learnt_like_classes()
    {
        var amounts = _planted.Rows.Chunk(Features)
            .Select(row => float.IsNaN(row[0]) ? 500 : (100 * row[0]) + (row[1] > 0.5f ? 50 : 0)).ToArray();
        var model = GradientBoosting.Fit(_planted.Rows, Features, amounts, _options with { Trees = 200, Columns = 1 });

        Assert.Equal(130, model.Margin([0.8f, 0.9f, 0.5f]), 5.0);
        Assert.Equal(20, model.Margin([0.2f, 0.1f, 0.5f]), 5.0);
        Assert.Equal(500, model.Margin([float.NaN, 0.1f, 0.5f]), 15.0);
        Assert.Equal(amounts.Average(), model.BaseMargin, 5.0);
        Assert.Throws<ArgumentException>(() => GradientBoosting.Fit((float[])[1, 2], 1, [1f, float.NaN], _options));
    }

    [Fact]
    public void A_fit_that_is_cancelled_grows_no_tree() =>
        Assert.ThrowsAny<OperationCanceledException>(() => GradientBoosting.Fit(
            _planted.Rows, Features, _planted.Labels, _options, new CancellationToken(canceled: true)));

    [Fact]
    public void The_model_depends_on_the_seed_but_not_on_the_thread_count()
    {
        Assert.Equal(Bytes(_model), Bytes(Fit(_options with { Threads = 4 })));
        Assert.NotEqual(Bytes(_model), Bytes(Fit(_options with { Seed = 2 })));
    }

    [Fact]
    public void Fits_with_different_thread_counts_can_run_concurrently()
    {
        // Mostly zeros, which LightGBM buffers per thread.
        var dice = new Random(5);
        float[] rows = [.. Enumerable.Range(0, 30_000).Select(_ => dice.Next(20) == 0 ? dice.NextSingle() : 0)];
        bool[] labels = [.. rows.Chunk(Features).Select(row => row.Sum() > 0.1)];
        var expected = Bytes(GradientBoosting.Fit(rows, Features, labels, _options));

        var fitted = new byte[24][];
        Parallel.For(0, fitted.Length, new ParallelOptions { MaxDegreeOfParallelism = 6 }, at => fitted[at] = Bytes(
            GradientBoosting.Fit(rows, Features, labels, _options with { Trees = 80, Threads = 1 + (at % 4) })));

        Assert.All(fitted, one => Assert.Equal(expected, one));
    }

    [Fact]
    public void Several_models_are_averaged_reasons_included()
    {
        var options = _options with { Trees = 20 };
        TreeEnsemble[] alone = [Fit(options), Fit(options with { Seed = 2 }), Fit(options with { Seed = 3 })];
        var together = Fit(options with { Models = 3 });
        var reasons = new double[Features];

        Assert.Equal(60, together.Trees);
        Assert.Equal(alone.Average(model => model.BaseMargin), together.BaseMargin, 9);
        foreach (var row in _planted.Rows.Chunk(Features).Take(100))
        {
            var margin = together.Explain(row, reasons);
            var margins = alone.Select(model =>
            {
                var one = new double[Features];
                return (Margin: model.Explain(row, one), Reasons: one);
            }).ToArray();

            Assert.Equal(margins.Average(one => one.Margin), margin, 9);
            Assert.Equal(margins.Average(one => one.Reasons[0]), reasons[0], 9);
        }
    }

    [Fact]
    public void Tree_size_limits_are_respected()
    {
        // One split per tree cannot capture an interaction.
        var stumps = Fit(_options with { Leaves = 2 });
        var shallow = Fit(_options with { Depth = 1 });

        Assert.InRange(stumps.Margin([0.9f, 0.9f, 0.5f]), -1, 1);
        Assert.Equal(Bytes(stumps), Bytes(shallow));
    }

    [Fact]
    public void Reasons_add_up_to_the_margin_and_do_not_change_it()
    {
        var contributions = new double[Features];
        foreach (var row in _planted.Rows.Chunk(Features).Take(500))
        {
            var margin = _model.Explain(row, contributions);

            Assert.Equal(
                BitConverter.DoubleToInt64Bits(_model.Margin(row)), BitConverter.DoubleToInt64Bits(margin));
            Assert.Equal(margin, _model.BaseMargin + contributions.Sum(), 9);
        }
    }

    [Fact]
    public void Only_features_used_in_a_split_have_reasons()
    {
        var contributions = new double[2];
        var model = new TreeEnsemble(2, 0.5,
        [
            [
                new TreeNode(1, 10, false, 1, 0.1),
                new TreeNode(-1, 0, false, 0, -1),
                new TreeNode(1, 20, true, 3, 0.4),
                new TreeNode(-1, 0, false, 0, 0.2),
                new TreeNode(-1, 0, false, 0, 2),
            ],
        ]);

        Assert.Equal(2.5, model.Explain([99, 25], contributions));
        Assert.Equal(0, contributions[0]);
        Assert.Equal(1.9, contributions[1], 12);
        Assert.Equal(0.6, model.BaseMargin);
        Assert.Equal(-0.5, model.Margin([99, 10]));
        Assert.Equal(0.7, model.Margin([99, float.NaN]));
    }

    [Fact]
    public void Trees_round_trip_through_serialization()
    {
        using var stream = new MemoryStream(Bytes(_model));
        using var reader = new BinaryReader(stream);
        var read = TreeEnsemble.Read(reader);

        Assert.Equal(Bytes(_model), Bytes(read));
        Assert.All(
            _planted.Rows.Chunk(Features).Take(100), row => Assert.Equal(_model.Margin(row), read.Margin(row)));
    }

    [Fact]
    public void Malformed_trees_are_rejected()
    {
        Assert.Throws<ArgumentException>(() => new TreeEnsemble(1, 0, [[new TreeNode(0, 1, false, 1, 0)]]));
        Assert.Throws<ArgumentException>(() => new TreeEnsemble(1, 0, [[new TreeNode(0, 1, false, 0, 0)]]));
        var bytes = Bytes(_model);
        bytes[60] ^= 0xff;
        MemoryMarshal.Write(bytes.AsSpan(12), -5);
        using var reader = new BinaryReader(new MemoryStream(bytes));
        Assert.Throws<InvalidDataException>(() => TreeEnsemble.Read(reader));
    }

    [Fact]
    public void One_class_alone_is_rejected() => Assert.Throws<ArgumentException>(
        () => GradientBoosting.Fit((float[])[1, 2], 1, [true, true], new GradientBoostingOptions()));

    private static TreeEnsemble Fit(GradientBoostingOptions options) =>
        GradientBoosting.Fit(_planted.Rows, Features, _planted.Labels, options);

    // A row is positive if its first two features are both large or both small. A missing first value counts as large.
    private static (float[] Rows, bool[] Labels) Planted(int count)
    {
        var random = new Random(5);
        var rows = new float[count * Features];
        var labels = new bool[count];
        for (var row = 0; row < count; row++)
        {
            var (first, second) = (random.NextSingle(), random.NextSingle());
            labels[row] = first > 0.5f == second > 0.5f;
            rows[row * Features] = first > 0.5f && random.Next(4) == 0 ? float.NaN : first;
            rows[(row * Features) + 1] = second;
            rows[(row * Features) + 2] = random.NextSingle();
        }

        return (rows, labels);
    }

    private static byte[] Bytes(TreeEnsemble trees)
    {
        using var stream = new MemoryStream();
        using var writer = new BinaryWriter(stream);
        trees.Write(writer);
        return stream.ToArray();
    }
}
