using Ecom.Recommendation.Filters;
using Ecom.Recommendation.Placements;

namespace Ecom.Recommendation.Serving;

/// <summary>The list that was retrieved last, with the relevance that a product needs for each position.</summary>
internal readonly ref struct Interleaving
{
    /// <summary>The size of the buffer. Later positions are extrapolated.</summary>
    public const int Length = 32;

    private const float MaxShare = 0.999f;
    private const float Lead = 1.0005f;
    private const float Decay = 0.9f;

    private readonly ReadOnlySpan<float> _shares;

    public Interleaving(
        Candidates candidates, int first, ListSource source, int level, ProductFilter? filter, Span<float> buffer)
    {
        var items = candidates.Items[first..];
        (First, Count, Source, Level, Filter) = (first, items.Length, source, level, filter);
        var shares = buffer[..Math.Min(items.Length, buffer.Length)];
        var lowest = MaxShare;
        for (var at = 0; at < shares.Length; at++)
        {
            // The lists of several seeds follow each other, so the relevance can rise again.
            shares[at] = lowest = Math.Clamp(items[at].Relevance - level, 0, lowest);
        }

        _shares = shares;
        BestScore = shares is [> 0, ..] ? items[0].Score / shares[0] : 1;
    }

    /// <summary>The index of the list's first candidate.</summary>
    public int First { get; }

    /// <summary>The number of candidates before any was inserted.</summary>
    public int Count { get; }

    public ListSource Source { get; }

    /// <summary>The integer part of the list's relevances.</summary>
    public int Level { get; }

    public ProductFilter? Filter { get; }

    /// <summary>The score that corresponds to a share of 1.</summary>
    public float BestScore { get; }

    /// <summary>Returns the fraction of a relevance that ranks just ahead of the candidate at a position.</summary>
    public float GetShare(int position) => position < _shares.Length
        ? _shares[position] * Lead
        : (_shares.IsEmpty ? MaxShare : _shares[^1]) * MathF.Pow(Decay, position - _shares.Length + 1);
}
