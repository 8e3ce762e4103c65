namespace Ecom.Algorithms.Fraud;

/// <summary>An unsupervised anomaly detector that scores a row by how few random splits isolate it.</summary>
/// <remarks>
/// F. T. Liu, K. M. Ting, Z.-H. Zhou, "Isolation Forest", 2008. Each tree splits a sample at random values of random
/// features until every row is isolated or the depth reaches log₂ sample. The score is 2^(−mean path length / expected
/// length): near 1 is anomalous, and 0.5 or less is normal. Missing values are encoded as −1, below any count or
/// measurement. Fitting costs trees × sample × log₂ sample, and scoring trees × log₂ sample. Deterministic for a seed,
/// immutable and thread-safe.
/// </remarks>
public sealed class IsolationForest
{
    private readonly IsolationNode[] _nodes;
    private readonly int[] _roots;
    private readonly double _expected;

    private IsolationForest(IsolationNode[] nodes, int[] roots, int features, double expected)
    {
        (_nodes, _roots, Features, _expected) = (nodes, roots, features, expected);
    }

    /// <summary>The number of features.</summary>
    public int Features { get; }

    /// <summary>Grows a forest.</summary>
    /// <param name="rows">The features in row-major order; NaN means missing.</param>
    /// <param name="features">The number of features, at least 1.</param>
    /// <param name="trees">Number of trees, at least 1. Default 200.</param>
    /// <param name="sample">The number of rows sampled per tree, at least 2. Default 256.</param>
    /// <param name="seed">The seed for samples and splits. Default 1.</param>
    public static IsolationForest Fit(
        ReadOnlySpan<float> rows, int features, int trees = 200, int sample = 256, int seed = 1)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(features);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(trees);
        ArgumentOutOfRangeException.ThrowIfLessThan(sample, 2);
        var count = rows.Length / features;
        ArgumentOutOfRangeException.ThrowIfLessThan(count, 2, nameof(rows));
        var size = Math.Min(sample, count);
        var (nodes, roots, random) = (new List<IsolationNode>(), new int[trees], new Random(seed));
        var table = new float[size * features];
        var maxDepth = (int)Math.Ceiling(Math.Log2(size));
        for (var tree = 0; tree < trees; tree++)
        {
            for (var row = 0; row < size; row++)
            {
                var chosen = random.Next(count);
                for (var feature = 0; feature < features; feature++)
                {
                    table[(row * features) + feature] = ImputeMissing(rows[(chosen * features) + feature]);
                }
            }

            roots[tree] = nodes.Count;
            nodes.Add(default);
            GrowTree(nodes, roots[tree], table, features, [.. Enumerable.Range(0, size)], 0, maxDepth, random);
        }

        return new IsolationForest([.. nodes], roots, features, ExpectedPath(size));
    }

    /// <summary>The anomaly score of a row, above 0 to 1.</summary>
    /// <param name="row">As many values as features; NaN is missing.</param>
    public double Score(ReadOnlySpan<float> row)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(row.Length, Features);
        double length = 0;
        foreach (var root in _roots)
        {
            ref readonly var node = ref _nodes[root];
            while (node.Feature >= 0)
            {
                node = ref _nodes[ImputeMissing(row[node.Feature]) < node.Cut ? node.Left : node.Left + 1];
            }

            length += node.Path;
        }

        return Math.Pow(2, -length / _roots.Length / _expected);
    }

    internal void Write(BinaryWriter writer)
    {
        writer.Write(Features);
        writer.Write(_expected);
        writer.Write(_roots.Length);
        writer.Write(_nodes.Length);
        foreach (var root in _roots)
        {
            writer.Write(root);
        }

        foreach (var node in _nodes)
        {
            writer.Write(node.Feature);
            writer.Write(node.Cut);
            writer.Write(node.Left);
            writer.Write(node.Path);
        }
    }

    // In a valid forest each child follows its parent, so every traversal terminates.
    internal static IsolationForest Read(BinaryReader reader)
    {
        var (features, expected) = (reader.ReadInt32(), reader.ReadDouble());
        var (treeCount, nodeCount) = (reader.ReadInt32(), reader.ReadInt32());
        if (features is < 1 or > 100_000 || !double.IsFinite(expected) || expected <= 0
            || treeCount is < 1 or > 100_000 || nodeCount < treeCount || nodeCount > 100_000_000)
        {
            throw new InvalidDataException("This is not an isolation forest.");
        }

        var roots = new int[treeCount];
        foreach (ref var root in roots.AsSpan())
        {
            root = reader.ReadInt32();
        }

        var nodes = new List<IsolationNode>();
        for (var at = 0; at < nodeCount; at++)
        {
            var node = new IsolationNode(
                reader.ReadInt32(), reader.ReadSingle(), reader.ReadInt32(), reader.ReadDouble());
            nodes.Add(!double.IsFinite(node.Path) || node.Feature >= features
                || (node.Feature >= 0 && (node.Left <= at || node.Left >= nodeCount - 1))
                ? throw new InvalidDataException($"Node {at} of the isolation forest is invalid.") : node);
        }

        return Array.TrueForAll(roots, root => root >= 0 && root < nodeCount)
            ? new IsolationForest([.. nodes], roots, features, expected)
            : throw new InvalidDataException("A root of the isolation forest is out of range.");
    }

    private static float ImputeMissing(float value) => float.IsNaN(value) ? -1 : value;

    // The mean path length of an unsuccessful search in a binary tree of this size.
    private static double ExpectedPath(int count) => count switch
    {
        <= 1 => 0,
        2 => 1,
        _ => (2 * (Math.Log(count - 1) + 0.5772156649015329)) - (2.0 * (count - 1) / count),
    };

    /// <summary>Turns the node at an index into a leaf, or into a split whose children are appended.</summary>
    private static void GrowTree(
        List<IsolationNode> nodes, int at, float[] table, int features, int[] rows, int depth, int maxDepth, Random random)
    {
        var feature = depth < maxDepth && rows.Length > 1 ? Choose(table, features, rows, random) : -1;
        if (feature < 0)
        {
            nodes[at] = new IsolationNode(-1, 0, 0, depth + ExpectedPath(rows.Length));
            return;
        }

        var values = Array.ConvertAll(rows, row => table[(row * features) + feature]);
        var (min, max) = (values.Min(), values.Max());
        var cut = min + ((max - min) * (1 - random.NextSingle()));
        cut = cut > min ? cut : max;
        var left = nodes.Count;
        nodes[at] = new IsolationNode(feature, cut, left, 0);
        nodes.Add(default);
        nodes.Add(default);
        var below = Array.FindAll(rows, row => table[(row * features) + feature] < cut);
        var above = Array.FindAll(rows, row => table[(row * features) + feature] >= cut);
        GrowTree(nodes, left, table, features, below, depth + 1, maxDepth, random);
        GrowTree(nodes, left + 1, table, features, above, depth + 1, maxDepth, random);
    }

    // Picks a random feature that is not constant.
    private static int Choose(float[] table, int features, int[] rows, Random random)
    {
        var order = Enumerable.Range(0, features).ToArray();
        random.Shuffle(order);
        return order.FirstOrDefault(
            feature => rows.Any(row => table[(row * features) + feature] != table[(rows[0] * features) + feature]), -1);
    }
}

/// <summary>A cut or a leaf of a tree in an <see cref="IsolationForest"/>.</summary>
/// <param name="Feature">The index of the split feature; negative for a leaf.</param>
/// <param name="Cut">Values below it go left.</param>
/// <param name="Left">The index of the left child. The right child follows it.</param>
/// <param name="Path">For a leaf, its depth plus the expected path length among its rows.</param>
internal readonly record struct IsolationNode(int Feature, float Cut, int Left, double Path);
