using Ecom.Algorithms.Classification;
using Microsoft.ML;
using Microsoft.ML.Data;
using Microsoft.ML.Trainers.FastTree;

namespace Ecom.Algorithms.Trees;

/// <summary>Rows as Microsoft.ML reads them, and the trees that it grows of them as our own arrays.</summary>
/// <remarks>
/// A trained tree doesn't tell which way a split sends missing values. So they stand below all others, and a feature
/// that is often missing has a second column, where they stand above all others: a split by that one sends them right.
/// </remarks>
internal sealed class TrainingTable
{
    /// <summary>Column of the features.</summary>
    public const string Values = nameof(Line.Values);

    /// <summary>Column of the label of classes.</summary>
    public const string IsPositive = nameof(Line.IsPositive);

    /// <summary>Column of the label of amounts.</summary>
    public const string Amount = nameof(Line.Amount);

    /// <summary>Column of how much a row counts.</summary>
    public const string Weight = nameof(Line.Weight);

    // Rows that say what is expected in the middle of a tree, and what is often missing: more would change it little.
    private const int MostLookedAt = 50_000;
    private const double OftenMissing = 0.01;

    // LightGBM keeps its number of threads for the whole process: two fits that want another one write past the end of
    // what the first has laid out.
    private static readonly Lock _fitting = new();

    private readonly ReadOnlyMemory<float> _rows;
    private readonly int _features;
    private readonly Func<int, float> _amountOf;
    private readonly Func<int, float> _weightOf;
    private readonly int _count;
    private readonly int _step;

    // Features of the columns behind the others.
    private readonly int[] _repeated;

    public TrainingTable(
        ReadOnlyMemory<float> rows, int features, Func<int, float> amountOf, int count, float[]? weights = null)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(features);
        if (count == 0 || rows.Length != (long)features * count)
        {
            throw new ArgumentException("There must be as many labels as rows.", nameof(rows));
        }

        if (weights is not null && (weights.Length != count || !weights.All(weight => weight > 0)))
        {
            throw new ArgumentException("Every row must have a weight above 0.", nameof(weights));
        }

        (_rows, _features, _amountOf, _count) = (rows, features, amountOf, count);
        _weightOf = row => weights?[row] ?? 1;
        _step = Math.Max(1, count / MostLookedAt);
        _repeated = [.. Enumerable.Range(0, features).Where(IsOftenMissing)];
    }

    /// <summary>At least 1: a tree that sees a share of the features sees more of the columns.</summary>
    public double ColumnsPerFeature => 1 + ((double)_repeated.Length / _features);

    // What is added to each margin.
    private double Correction { get; init; }

    /// <summary>All positive rows and a sample of the others; this table if it has no more of them.</summary>
    /// <remarks>Keeping a share of the negatives divides all odds by that share, which the margins undo.</remarks>
    public TrainingTable WithFewerNegatives(int most, int seed)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(most);
        var isPositive = Enumerable.Range(0, _count).ToLookup(row => _amountOf(row) > 0);
        int[] negatives = [.. isPositive[false]];
        if (negatives.Length <= most)
        {
            return this;
        }

        new Random(seed).Shuffle(negatives);
        int[] kept = [.. isPositive[true].Concat(negatives.Take(most)).Order()];
        var rows = new float[kept.Length * _features];
        foreach (var (at, row) in kept.Index())
        {
            _rows.Slice(row * _features, _features).CopyTo(rows.AsMemory(at * _features));
        }

        return new TrainingTable(rows, _features, at => _amountOf(kept[at]), kept.Length)
        {
            Correction = Math.Log((double)most / negatives.Length),
        };
    }

    /// <summary>Grows trees.</summary>
    /// <param name="trainer">Makes what grows them.</param>
    /// <param name="treesOf">Where they are in what it made.</param>
    /// <param name="seed">Of its samples.</param>
    /// <param name="cancellation">Stops it while the rows are read; the library cannot be stopped later.</param>
    public TreeEnsemble Fit<TFitted>(
        Func<MLContext, IEstimator<TFitted>> trainer,
        Func<TFitted, RegressionTreeEnsemble> treesOf,
        int seed,
        CancellationToken cancellation)
        where TFitted : class, ITransformer
    {
        var context = new MLContext(seed);
        var schema = SchemaDefinition.Create(typeof(Line));
        schema[Values].ColumnType = new VectorDataViewType(
            NumberDataViewType.Single, _features + _repeated.Length);
        var lines = context.Data.LoadFromEnumerable(Lines(cancellation), schema);
        var grown = treesOf(FitAlone(trainer(context), lines));
        var trees = grown.Trees.Zip(grown.TreeWeights, NodesOf).ToList();
        Expect(trees);
        return new TreeEnsemble(_features, grown.Bias + Correction, trees);
    }

    private static TFitted FitAlone<TFitted>(IEstimator<TFitted> trainer, IDataView lines)
        where TFitted : class, ITransformer
    {
        lock (_fitting)
        {
            return trainer.Fit(lines);
        }
    }

    // One line for all rows: whoever reads it copies what it needs before the next.
    private IEnumerable<Line> Lines(CancellationToken cancellation)
    {
        var line = new Line { Values = new float[_features + _repeated.Length] };
        for (var row = 0; row < _count; row++)
        {
            cancellation.ThrowIfCancellationRequested();
            var values = _rows.Span.Slice(row * _features, _features);
            for (var at = 0; at < _features; at++)
            {
                line.Values[at] = float.IsNaN(values[at]) ? float.MinValue : values[at];
            }

            for (var at = 0; at < _repeated.Length; at++)
            {
                var value = values[_repeated[at]];
                line.Values[_features + at] = float.IsNaN(value) ? float.MaxValue : value;
            }

            line.Amount = _amountOf(row);
            line.IsPositive = line.Amount > 0;
            line.Weight = _weightOf(row);
            yield return line;
        }
    }

    private bool IsOftenMissing(int feature)
    {
        var missing = 0;
        for (var row = 0; row < _count; row += _step)
        {
            missing += float.IsNaN(_rows.Span[(row * _features) + feature]) ? 1 : 0;
        }

        return missing > OftenMissing * _count / _step;
    }

    // From the root on, level by level, both children side by side; a child below zero is the leaf ~child.
    private TreeNode[] NodesOf(RegressionTree tree, double weight)
    {
        var (nodes, waiting) = (new List<TreeNode>(), new Queue<int>([0]));
        while (waiting.TryDequeue(out var from))
        {
            if (from < 0)
            {
                nodes.Add(new TreeNode(-1, 0, false, 0, weight * tree.LeafValues[~from]));
                continue;
            }

            var column = tree.NumericalSplitFeatureIndexes[from];
            nodes.Add(new TreeNode(
                column < _features ? column : _repeated[column - _features],
                tree.NumericalSplitThresholds[from],
                IsMissingLeft: column < _features,
                Left: nodes.Count + waiting.Count + 1,
                Value: 0));
            waiting.Enqueue(tree.LeftChild[from]);
            waiting.Enqueue(tree.RightChild[from]);
        }

        return [.. nodes];
    }

    // What is expected at a node is the mean of the leaves below it, by the rows that reach them.
    private void Expect(List<TreeNode[]> trees)
    {
        foreach (var tree in trees)
        {
            var reached = new double[tree.Length];
            for (var row = 0; row < _count; row += _step)
            {
                var values = _rows.Span.Slice(row * _features, _features);
                for (var at = 0; ; at = tree[at].Next(values[tree[at].Feature]))
                {
                    reached[at]++;
                    if (tree[at].IsLeaf)
                    {
                        break;
                    }
                }
            }

            for (var at = tree.Length - 1; at >= 0; at--)
            {
                if (tree[at] is { IsLeaf: false, Left: var left })
                {
                    var share = reached[at] > 0 ? reached[left] / reached[at] : 0.5;
                    tree[at] = tree[at] with
                    {
                        Value = (share * tree[left].Value) + ((1 - share) * tree[left + 1].Value),
                    };
                }
            }
        }
    }

    private sealed class Line
    {
        public float[] Values { get; set; } = [];

        public bool IsPositive { get; set; }

        public float Amount { get; set; }

        public float Weight { get; set; }
    }
}
