using System.Numerics;
using System.Runtime.CompilerServices;

namespace Ecom.Profiling.Algorithms.Association;

/// <summary>Mines item sets branch by branch, one per rarest item, reusing its buffers.</summary>
/// <remarks>The methods are optimised up front, because a search ends before tiered compilation takes effect.</remarks>
internal sealed class BranchSearch(RankedBaskets ranked, ItemSetOptions options, CancellationToken cancellation)
{
    private readonly int[] _counts = new int[ranked.Items.Length];
    private readonly int[] _slots = new int[ranked.Items.Length];
    private readonly List<int> _seen = [];
    private ItemSetNode[] _nodes = new ItemSetNode[1_024];
    private int _found;

    // Two stacks: the open extensions, and one bit set each.
    private int[] _open = new int[1_024];
    private int _opened;
    private ulong[] _bits = new ulong[16_384];
    private int _words;

    /// <summary>
    /// Returns the sets of two or more items whose rarest item is <paramref name="first"/>, which parent -1 denotes.
    /// Stops when the limit is exceeded.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public ItemSetNode[] ExpandFrom(int first)
    {
        cancellation.ThrowIfCancellationRequested();
        var rows = ranked.GetRows(first);
        (_found, _opened, _words) = (0, 0, (rows.Length + 63) / 64);
        foreach (var row in rows)
        {
            foreach (var rank in ranked.After(row, first))
            {
                if (_counts[rank]++ == 0)
                {
                    _seen.Add(rank);
                }
            }
        }

        _seen.Sort();
        foreach (var rank in _seen)
        {
            _slots[rank] = _counts[rank] >= options.MinimumCount ? _opened : -1;
            if (_slots[rank] >= 0)
            {
                Open(-1, ranked.Items[rank], _counts[rank]);
                _bits.AsSpan((_opened - 1) * _words, _words).Clear();
            }

            _counts[rank] = 0;
        }

        _seen.Clear();
        if (_opened > 1 && options.MaximumLength > 2)
        {
            Fill(rows, first);
            Expand(2, 0, _opened);
        }

        return _nodes[.._found];
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Fill(ReadOnlySpan<int> rows, int first)
    {
        for (var row = 0; row < rows.Length; row++)
        {
            foreach (var rank in ranked.After(rows[row], first))
            {
                if (_slots[rank] is >= 0 and var slot)
                {
                    _bits[(slot * _words) + (row >> 6)] |= 1UL << (row & 63);
                }
            }
        }
    }

    // All extensions by one item are found before any is expanded, so the limit also covers open ones.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Expand(int length, int from, int to)
    {
        cancellation.ThrowIfCancellationRequested();
        for (var at = from; at < to - 1 && _found <= options.MaximumItemSets; at++)
        {
            for (var other = at + 1; other < to; other++)
            {
                Reserve();
                var both = Intersect(at, other);
                if (both >= options.MinimumCount)
                {
                    Open(_open[at], _nodes[_open[other]].Item, both);
                }
            }

            if (_opened > to + 1 && length + 1 < options.MaximumLength)
            {
                Expand(length + 1, to, _opened);
            }

            _opened = to;
        }
    }

    // Writes the intersection into the slot of the next extension.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private int Intersect(int one, int other)
    {
        var x = _bits.AsSpan(one * _words, _words);
        var y = _bits.AsSpan(other * _words, _words);
        var both = _bits.AsSpan(_opened * _words, _words);
        var count = 0;
        for (var word = 0; word < both.Length; word++)
        {
            var common = x[word] & y[word];
            both[word] = common;
            count += BitOperations.PopCount(common);
        }

        return count;
    }

    private void Open(int parent, int item, int count)
    {
        Reserve();
        if (_found == _nodes.Length)
        {
            Array.Resize(ref _nodes, 2 * _found);
        }

        _nodes[_found] = new ItemSetNode(parent, item, count);
        _open[_opened++] = _found++;
    }

    private void Reserve()
    {
        if (_opened == _open.Length)
        {
            Array.Resize(ref _open, 2 * _opened);
        }

        if ((_opened + 1) * _words > _bits.Length)
        {
            Array.Resize(ref _bits, 2 * (_opened + 1) * _words);
        }
    }
}
