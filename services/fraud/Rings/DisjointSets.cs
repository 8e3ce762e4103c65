namespace Ecom.Fraud.Rings;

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
