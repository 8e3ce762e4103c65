namespace Ecom.Algorithms.Recommendation;

/// <summary>A visitor's distinct items with their weights, newest last.</summary>
/// <remarks>
/// A weight reflects the kind and recency of the interaction. Models that are not sequential ignore the order.
/// </remarks>
public readonly ref struct History
{
    private History(ReadOnlySpan<int> items, ReadOnlySpan<float> weights)
    {
        Items = items;
        Weights = weights;
    }

    /// <summary>The empty history.</summary>
    public static History Empty => default;

    /// <summary>Distinct items, the newest last.</summary>
    public ReadOnlySpan<int> Items { get; }

    /// <summary>Weight of each item, greater than 0.</summary>
    public ReadOnlySpan<float> Weights { get; }

    /// <summary>Number of items.</summary>
    public int Length => Items.Length;

    /// <summary>Creates a history with unit weights. Only the newest occurrence of an item is retained.</summary>
    public static implicit operator History(ReadOnlySpan<int> items) => Create(items);

    /// <summary>Creates a history with unit weights. Only the newest occurrence of an item is retained.</summary>
    public static implicit operator History(int[] items) => Create(items);

    /// <summary>Creates a weighted history. A repeated item gets its newest position and its largest weight.</summary>
    /// <param name="items">Items, the newest last.</param>
    /// <param name="weights">Weight of each, finite and greater than 0; empty means 1 each.</param>
    /// <exception cref="ArgumentException">Lengths differ, or a weight is not above 0.</exception>
    public static History Create(ReadOnlySpan<int> items, ReadOnlySpan<float> weights = default)
    {
        if (!weights.IsEmpty && weights.Length != items.Length)
        {
            throw new ArgumentException("Items and weights must have the same length.", nameof(weights));
        }

        var distinct = new int[items.Length];
        var kept = new float[items.Length];
        var places = new Dictionary<int, int>(items.Length);
        var free = items.Length;
        for (var at = items.Length - 1; at >= 0; at--)
        {
            var weight = weights.IsEmpty ? 1 : weights[at];
            if (!(float.IsFinite(weight) && weight > 0))
            {
                throw new ArgumentException($"The weight of entry {at} is not a number above 0.", nameof(weights));
            }

            if (places.TryGetValue(items[at], out var place))
            {
                kept[place] = Math.Max(kept[place], weight);
                continue;
            }

            distinct[--free] = items[at];
            kept[free] = weight;
            places.Add(items[at], free);
        }

        return new History(distinct.AsSpan(free), kept.AsSpan(free));
    }

    /// <summary>Items that are known to be distinct, in time order.</summary>
    internal static History FromDistinct(ReadOnlySpan<int> items, ReadOnlySpan<float> weights) => new(items, weights);

    /// <summary>Creates a history from a matrix row.</summary>
    public static History Create(Interactions interactions, int user) =>
        new(interactions.GetItems(user), interactions.GetWeights(user));

    /// <summary>
    /// Returns a copy in which each item counts <paramref name="recency"/> times as much as the next newer one.
    /// </summary>
    internal History Decay(float recency)
    {
        if (recency >= 1 || Length < 2)
        {
            return this;
        }

        var weights = Weights.ToArray();
        var fade = 1f;
        for (var at = weights.Length - 2; at >= 0; at--)
        {
            // Weights must stay above 0.
            fade = Math.Max(fade * recency, 1e-6f);
            weights[at] *= fade;
        }

        return new History(Items, weights);
    }

    /// <exception cref="ArgumentOutOfRangeException">An item index is outside the model's range.</exception>
    internal void Validate(int itemCount)
    {
        foreach (var item in Items)
        {
            ArgumentOutOfRangeException.ThrowIfNegative(item, nameof(Items));
            ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(item, itemCount, nameof(Items));
        }
    }
}
