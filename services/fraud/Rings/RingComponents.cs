namespace Ecom.Fraud.Rings;

/// <summary>What still holds together when ties of a ring are gone.</summary>
internal static class RingComponents
{
    /// <summary>The connected parts.</summary>
    /// <param name="customers">Customers of one ring.</param>
    /// <param name="ties">Their ties; those that do not bind hold nothing.</param>
    /// <returns>Largest part first, of equals that with the smallest customer id; each in the order of ids.</returns>
    public static IReadOnlyList<IReadOnlyList<string>> Of(
        IReadOnlyCollection<string> customers, IEnumerable<RingTie> ties)
    {
        string[] ids = [.. customers.Order(StringComparer.Ordinal)];
        var place = ids.Index().ToDictionary(pair => pair.Item, pair => pair.Index);
        var sets = new DisjointSets(ids.Length);
        foreach (var shared in ties.Where(tie => tie.Binds).GroupBy(tie => tie.Link))
        {
            var first = place[shared.First().CustomerId];
            foreach (var tie in shared.Skip(1))
            {
                sets.Unite(first, place[tie.CustomerId]);
            }
        }

        return
        [
            .. ids.GroupBy(id => sets.Find(place[id])).Select(part => part.ToArray())
                .OrderByDescending(part => part.Length).ThenBy(part => part[0], StringComparer.Ordinal),
        ];
    }
}

/// <summary>Sets of numbers from 0: union by size with path halving (Tarjan and van Leeuwen 1984).</summary>
internal sealed class DisjointSets(int count)
{
    private readonly int[] _parent = [.. Enumerable.Range(0, count)];
    private readonly int[] _size = [.. Enumerable.Repeat(1, count)];

    /// <summary>The number that stands for the set of another.</summary>
    public int Find(int at)
    {
        while (_parent[at] != at)
        {
            at = _parent[at] = _parent[_parent[at]];
        }

        return at;
    }

    /// <summary>Makes one set of those of two numbers.</summary>
    public void Unite(int one, int other)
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
