using System.Collections;

namespace Ecom.Algorithms.Recommendation;

/// <summary>Collects the top items, best first, from items offered in ascending order.</summary>
internal struct BestItems
{
    private readonly ScoredItem[] _items;
    private readonly BitArray? _excluded;
    private int _count;

    /// <summary>Creates an empty collection.</summary>
    /// <param name="capacity">Maximum number to keep.</param>
    /// <param name="floor">Only scores strictly greater are kept.</param>
    /// <param name="itemCount">How many items there are.</param>
    /// <param name="exclude">Items never to keep.</param>
    public BestItems(int capacity, float floor, int itemCount, ReadOnlySpan<int> exclude)
    {
        _items = new ScoredItem[capacity];
        _excluded = Excluded(exclude, itemCount);
        Threshold = floor;
    }

    /// <summary>The score that an item must exceed to be included.</summary>
    public float Threshold { get; private set; }

    // On a tie, the earlier item ranks first.
    public void Offer(int item, float score)
    {
        if (!(score > Threshold) || _excluded?[item] == true)
        {
            return;
        }

        var (from, to) = (0, _count);
        while (from < to)
        {
            var middle = (from + to) / 2;
            (from, to) = _items[middle].Score >= score ? (middle + 1, to) : (from, middle);
        }

        _count = Math.Min(_count + 1, _items.Length);
        _items.AsSpan(from, _count - from - 1).CopyTo(_items.AsSpan(from + 1));
        _items[from] = new ScoredItem(item, score);
        if (_count == _items.Length)
        {
            Threshold = _items[^1].Score;
        }
    }

    public readonly ScoredItem[] ToArray() => _items[.._count];

    private static BitArray? Excluded(ReadOnlySpan<int> exclude, int items)
    {
        if (exclude.IsEmpty)
        {
            return null;
        }

        var excluded = new BitArray(items);
        foreach (var item in exclude)
        {
            if ((uint)item < (uint)items)
            {
                excluded[item] = true;
            }
        }

        return excluded;
    }
}
