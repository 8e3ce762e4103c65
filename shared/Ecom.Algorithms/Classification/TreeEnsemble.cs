using System.Runtime.InteropServices;

namespace Ecom.Algorithms.Classification;

/// <summary>
/// Boosted trees in one flat array, which are scored and explained in a single traversal without a library.
/// </summary>
/// <remarks>
/// A feature's contribution is the change in expected margin at each of its splits along the row's path: A. Saabas,
/// "Interpreting random forests", 2014. The base value and the contributions sum to the margin, up to rounding. Cost:
/// depth × trees. Immutable and thread-safe.
/// </remarks>
public sealed class TreeEnsemble : IMarginModel
{
    private readonly TreeNode[] _nodes;
    private readonly int[] _roots;
    private readonly double _start;

    /// <summary>Creates an ensemble from its trees.</summary>
    /// <param name="features">The number of features.</param>
    /// <param name="start">Margin before any tree.</param>
    /// <param name="trees">The nodes of each tree, its root first; children are numbered within the tree.</param>
    /// <exception cref="ArgumentException">A node has an invalid child index, feature index or value.</exception>
    public TreeEnsemble(int features, double start, IReadOnlyList<IReadOnlyList<TreeNode>> trees)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(features);
        (Features, _start) = (features, start);
        BaseMargin = start;
        _roots = new int[trees.Count];
        var nodes = new List<TreeNode>();
        foreach (var (tree, treeNodes) in trees.Index())
        {
            _roots[tree] = nodes.Count;
            BaseMargin += treeNodes[0].Value;
            foreach (var (at, node) in treeNodes.Index())
            {
                if (!double.IsFinite(node.Value) || (!node.IsLeaf
                    && (node.Feature >= features || node.Left <= at || node.Left + 1 >= treeNodes.Count)))
                {
                    throw new ArgumentException($"Node {at} of tree {tree} is invalid.", nameof(trees));
                }

                nodes.Add(node with { Left = node.IsLeaf ? 0 : node.Left + _roots[tree] });
            }
        }

        _nodes = [.. nodes];
    }

    /// <summary>Returns an ensemble whose margin is the mean of several models' margins.</summary>
    /// <param name="models">At least one, all of the same features.</param>
    public static TreeEnsemble Average(IReadOnlyList<TreeEnsemble> models)
    {
        return new TreeEnsemble(
            models[0].Features,
            models.Average(model => model._start),
            [.. models.SelectMany(model =>
                model._roots.Select((_, tree) => model.GetNodes(tree, 1.0 / models.Count)))]);
    }

    /// <inheritdoc/>
    public int Features { get; }

    /// <summary>The number of trees.</summary>
    public int Trees => _roots.Length;

    /// <summary>The expected margin before any feature is known.</summary>
    public double BaseMargin { get; }

    /// <inheritdoc/>
    public double Margin(ReadOnlySpan<float> row)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(row.Length, Features);
        var margin = _start;
        ReadOnlySpan<TreeNode> nodes = _nodes;
        foreach (var root in _roots)
        {
            ref readonly var node = ref nodes[root];
            while (!node.IsLeaf)
            {
                node = ref nodes[node.Next(row[node.Feature])];
            }

            margin += node.Value;
        }

        return margin;
    }

    /// <inheritdoc/>
    /// <remarks>Contributions are relative to <see cref="BaseMargin"/>.</remarks>
    public double Explain(ReadOnlySpan<float> row, Span<double> contributions)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(row.Length, Features);
        ArgumentOutOfRangeException.ThrowIfNotEqual(contributions.Length, Features);
        contributions.Clear();
        var margin = _start;
        ReadOnlySpan<TreeNode> nodes = _nodes;
        foreach (var root in _roots)
        {
            ref readonly var node = ref nodes[root];
            while (!node.IsLeaf)
            {
                ref readonly var next = ref nodes[node.Next(row[node.Feature])];
                contributions[node.Feature] += next.Value - node.Value;
                node = ref next;
            }

            margin += node.Value;
        }

        return margin;
    }

    // With children numbered within the tree.
    private TreeNode[] GetNodes(int tree, double weight)
    {
        var root = _roots[tree];
        var end = tree + 1 < _roots.Length ? _roots[tree + 1] : _nodes.Length;
        return Array.ConvertAll(_nodes[root..end], node => node with
        {
            Left = node.IsLeaf ? 0 : node.Left - root,
            Value = weight * node.Value,
        });
    }

    /// <summary>Writes the trees.</summary>
    public void Write(BinaryWriter writer)
    {
        writer.Write(Features);
        writer.Write(_start);
        writer.Write(_roots.Length);
        writer.Write(_nodes.Length);
        foreach (var root in _roots)
        {
            writer.Write(root);
        }

        foreach (var node in _nodes)
        {
            writer.Write(node.Feature);
            writer.Write(node.Threshold);
            writer.Write(node.IsMissingLeft);
            writer.Write(node.Left);
            writer.Write(node.Value);
        }
    }

    /// <summary>Restores what <see cref="Write"/> wrote.</summary>
    /// <exception cref="InvalidDataException">The data has a different format.</exception>
    public static TreeEnsemble Read(BinaryReader reader)
    {
        var (features, start) = (reader.ReadInt32(), reader.ReadDouble());
        var (treeCount, nodeCount) = (reader.ReadInt32(), reader.ReadInt32());
        if (features < 1 || treeCount is < 0 or > 1_000_000 || nodeCount < treeCount || nodeCount > 100_000_000)
        {
            throw new InvalidDataException("The tree ensemble header is invalid.");
        }

        var roots = new int[treeCount];
        foreach (ref var root in roots.AsSpan())
        {
            root = reader.ReadInt32();
        }

        var trees = new List<TreeNode>[treeCount];
        for (var (at, tree) = (0, -1); at < nodeCount; at++)
        {
            if (tree + 1 < treeCount && at == roots[tree + 1])
            {
                trees[++tree] = [];
            }

            var node = new TreeNode(
                reader.ReadInt32(), reader.ReadSingle(), reader.ReadBoolean(), reader.ReadInt32(), reader.ReadDouble());
            (tree >= 0 ? trees[tree] : throw new InvalidDataException("A node belongs to no tree."))
                .Add(node with { Left = node.IsLeaf ? 0 : node.Left - roots[tree] });
        }

        try
        {
            return trees.Contains(null!) ? throw new InvalidDataException("A tree is empty.")
                : new TreeEnsemble(features, start, trees);
        }
        catch (ArgumentException error)
        {
            throw new InvalidDataException(error.Message, error);
        }
    }
}

/// <summary>A node of a tree.</summary>
/// <param name="Feature">The index of the split feature; -1 in a leaf.</param>
/// <param name="Threshold">A value up to it goes left.</param>
/// <param name="IsMissingLeft">Whether a missing value goes left.</param>
/// <param name="Left">Number of the left child; the right one comes next.</param>
/// <param name="Value">A leaf's contribution to the margin, or the expected contribution at an inner node.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct TreeNode(int Feature, float Threshold, bool IsMissingLeft, int Left, double Value)
{
    public bool IsLeaf => Feature < 0;

    /// <summary>Number of the child that a value leads to.</summary>
    /// <remarks>Branch-free, because the processor would mispredict half of the time.</remarks>
    public int Next(float value)
    {
        var isLeft = (value <= Threshold) | (IsMissingLeft & float.IsNaN(value));
        return Left + (isLeft ? 0 : 1);
    }
}
