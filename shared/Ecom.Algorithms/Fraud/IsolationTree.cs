namespace Ecom.Algorithms.Fraud;

/// <summary>Grows one tree of an <see cref="IsolationForest"/> by random cuts.</summary>
internal static class IsolationTree
{
    // The mean path of an unsuccessful search in a binary tree of so many.
    public static double ExpectedPath(int count) => count switch
    {
        <= 1 => 0,
        2 => 1,
        _ => (2 * (Math.Log(count - 1) + 0.5772156649015329)) - (2.0 * (count - 1) / count),
    };

    /// <summary>Makes the node at a place a leaf, or a cut whose children are added to the nodes.</summary>
    public static void Grow(
        List<IsolationNode> nodes, int at, float[] table, int features, int[] rows, int depth, int most, Random random)
    {
        var feature = depth < most && rows.Length > 1 ? Choose(table, features, rows, random) : -1;
        if (feature < 0)
        {
            nodes[at] = new IsolationNode(-1, 0, 0, depth + ExpectedPath(rows.Length));
            return;
        }

        var values = Array.ConvertAll(rows, row => table[(row * features) + feature]);
        var (least, greatest) = (values.Min(), values.Max());
        var cut = least + ((greatest - least) * (1 - random.NextSingle()));
        cut = cut > least ? cut : greatest;
        var left = nodes.Count;
        nodes[at] = new IsolationNode(feature, cut, left, 0);
        nodes.Add(default);
        nodes.Add(default);
        var below = Array.FindAll(rows, row => table[(row * features) + feature] < cut);
        var above = Array.FindAll(rows, row => table[(row * features) + feature] >= cut);
        Grow(nodes, left, table, features, below, depth + 1, most, random);
        Grow(nodes, left + 1, table, features, above, depth + 1, most, random);
    }

    // A random feature among those that differ.
    private static int Choose(float[] table, int features, int[] rows, Random random)
    {
        var order = Enumerable.Range(0, features).ToArray();
        random.Shuffle(order);
        return order.FirstOrDefault(
            feature => rows.Any(row => table[(row * features) + feature] != table[(rows[0] * features) + feature]), -1);
    }
}
