using Ecom.Algorithms.Classification;
using Microsoft.ML;
using Microsoft.ML.Data;
using Microsoft.ML.Trainers.FastTree;

namespace Ecom.Algorithms.Trees;

/// <summary>Passes rows to Microsoft.ML and converts the trained trees into arrays.</summary>
/// <remarks>
/// A trained tree does not expose where a split sends missing values. They are therefore encoded as the lowest value,
/// and a feature that is often missing gets a second column that encodes them as the highest value. A split on that
/// column sends them right.
/// </remarks>
internal sealed class TrainingTable
{
    /// <summary>Column of the features.</summary>
    public const string Values = nameof(Line.Values);

    /// <summary>The name of the classification label column.</summary>
    public const string IsPositive = nameof(Line.IsPositive);

    /// <summary>The name of the regression label column.</summary>
    public const string Amount = nameof(Line.Amount);

    /// <summary>The name of the row weight column.</summary>
    public const string Weight = nameof(Line.Weight);

    // The sample size for estimating inner node values and missing rates. More rows would change little.
    private const int MaxSampledRows = 50_000;
    private const double OftenMissing = 0.01;

    // LightGBM's thread count is process-wide. Concurrent fits with different counts overrun its buffers.
    private static readonly Lock _fitting = new();

    private readonly ReadOnlyMemory<float> _rows;
    private readonly int _features;
    private readonly Func<int, float> _amountOf;
    private readonly Func<int, float> _weightOf;
    private readonly int _count;
    private readonly int _step;

    // The features that have a second column, appended after the regular ones.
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
        _step = Math.Max(1, count / MaxSampledRows);
        _repeated = [.. Enumerable.Range(0, features).Where(IsOftenMissing)];
    }

    /// <summary>The ratio of columns to features, at least 1, used to scale the feature sampling fraction.</summary>
    public double ColumnsPerFeature => 1 + ((double)_repeated.Length / _features);

    // The offset added to each margin.
    private double Correction { get; init; }

    /// <summary>
    /// Returns all positive rows and a sample of the negative ones, or this table if it is within the limit.
    /// </summary>
    /// <remarks>Keeping a share of the negatives divides all odds by that share, which the margins undo.</remarks>
    public TrainingTable WithFewerNegatives(int max, int seed)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(max);
        var isPositive = Enumerable.Range(0, _count).ToLookup(row => _amountOf(row) > 0);
        int[] negatives = [.. isPositive[false]];
        if (negatives.Length <= max)
        {
            return this;
        }

        new Random(seed).Shuffle(negatives);
        int[] kept = [.. isPositive[true].Concat(negatives.Take(max)).Order()];
        var rows = new float[kept.Length * _features];
        foreach (var (at, row) in kept.Index())
        {
            _rows.Slice(row * _features, _features).CopyTo(rows.AsMemory(at * _features));
        }

        return new TrainingTable(rows, _features, at => _amountOf(kept[at]), kept.Length)
        {
            Correction = Math.Log((double)max / negatives.Length),
        };
    }

    /// <summary>Subtracts the weighted mean from the amounts. The margins add it again.</summary>
    public TrainingTable Centre()
    {
        float[] weights = [.. Enumerable.Range(0, _count).Select(_weightOf)];
        var mean = weights.Select((weight, row) => (double)weight * _amountOf(row)).Sum() / weights.Sum();
        return new TrainingTable(_rows, _features, row => (float)(_amountOf(row) - mean), _count, weights)
        {
            Correction = mean,
        };
    }

    /// <summary>Trains the trees.</summary>
    /// <param name="trainer">Creates the trainer.</param>
    /// <param name="treesOf">Extracts the trees from the fitted model.</param>
    /// <param name="scale">The factor that turns the trainer's scores into margins.</param>
    /// <param name="seed">The sampling seed.</param>
    /// <param name="cancellation">
    /// Cancels while rows are being read. The library cannot be cancelled after that.
    /// </param>
    public TreeEnsemble Fit<TFitted>(
        Func<MLContext, IEstimator<TFitted>> trainer,
        Func<TFitted, RegressionTreeEnsemble> treesOf,
        double scale,
        int seed,
        CancellationToken cancellation)
        where TFitted : class, ITransformer
    {
        var context = new MLContext(seed);
        var schema = SchemaDefinition.Create(typeof(Line));
        schema[Values].ColumnType = new VectorDataViewType(
            NumberDataViewType.Single, _features + _repeated.Length);
        var lines = context.Data.LoadFromEnumerable(Lines(cancellation), schema);
        var grown = treesOf(FitExclusively(trainer(context), lines));
        var trees = grown.Trees.Zip(grown.TreeWeights, (tree, weight) => ConvertTree(tree, scale * weight)).ToList();
        SetExpectedValues(trees);
        return new TreeEnsemble(_features, (scale * grown.Bias) + Correction, trees);
    }

    private static TFitted FitExclusively<TFitted>(IEstimator<TFitted> trainer, IDataView lines)
        where TFitted : class, ITransformer
    {
        lock (_fitting)
        {
            return trainer.Fit(lines);
        }
    }

    // One instance is reused for all rows; the reader copies the values before advancing.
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

    // Breadth-first order with adjacent siblings. A negative child index denotes the leaf ~child.
    private TreeNode[] ConvertTree(RegressionTree tree, double weight)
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

    // A node's expected value is the mean of its leaves, weighted by the rows that reach them.
    private void SetExpectedValues(List<TreeNode[]> trees)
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
