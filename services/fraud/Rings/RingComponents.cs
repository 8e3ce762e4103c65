namespace Ecom.Fraud.Rings;

/// <summary>Finds the connected components of a ring after some of its edges were removed.</summary>
internal static class RingComponents
{
    /// <summary>Returns the connected components.</summary>
    /// <param name="customers">The customers of one ring.</param>
    /// <param name="edges">Their edges. Non-binding edges are ignored.</param>
    /// <returns>The components, largest first and then by smallest customer id. Each is sorted by id.</returns>
    public static IReadOnlyList<IReadOnlyList<string>> Find(
        IReadOnlyCollection<string> customers, IEnumerable<RingEdge> edges)
    {
        string[] ids = [.. customers.Order(StringComparer.Ordinal)];
        var indexes = ids.Index().ToDictionary(pair => pair.Item, pair => pair.Index);
        var sets = new DisjointSets(ids.Length);
        foreach (var shared in edges.Where(edge => edge.Binds).GroupBy(edge => edge.Link))
        {
            var first = indexes[shared.First().CustomerId];
            foreach (var edge in shared.Skip(1))
            {
                sets.Union(first, indexes[edge.CustomerId]);
            }
        }

        return
        [
            .. ids.GroupBy(id => sets.Find(indexes[id])).Select(part => part.ToArray())
                .OrderByDescending(part => part.Length).ThenBy(part => part[0], StringComparer.Ordinal),
        ];
    }
}

/// <summary>
/// A union-find structure over integers from 0, with union by size and path halving (Tarjan and van Leeuwen 1984).
/// </summary>
internal sealed class DisjointSets(int count)
{
    private readonly int[] _parent = [.. Enumerable.Range(0, count)];
    private readonly int[] _size = [.. Enumerable.Repeat(1, count)];

    /// <summary>Returns the representative of an element's set.</summary>
    public int Find(int element)
    {
        while (_parent[element] != element)
        {
            element = _parent[element] = _parent[_parent[element]];
        }

        return element;
    }

    /// <summary>Merges the sets of two elements.</summary>
    public void Union(int one, int other)
    {
        (one, other) = (Find(one), Find(other));
        if (one == other)
        {
            return;
        }

        if (_size[one] < _size[other])
        {
            (one, other) = (other, one);
        }

        (_parent[other], _size[one]) = (one, _size[one] + _size[other]);
    }
}
