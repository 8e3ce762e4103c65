using Ecom.Recommendation.Filters;
using Ecom.Recommendation.Placements;

namespace Ecom.Recommendation.Serving;

/// <summary>The last list or mix, with the relevance that a product needs for each position.</summary>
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
        (First, Source, Level, Filter, BestScore) = (first, source, level, filter, 1);
        buffer.Clear();
        foreach (ref readonly var item in candidates.Items[first..])
        {
            // Likely repeats keep their places.
            if (item.Source == ListSource.BuyAgain)
            {
                continue;
            }

            var (share, at) = (item.Relevance - level, Math.Min(Count++, buffer.Length));
            BestScore = share > buffer[0] ? item.Score / share : BestScore;
            while (at > 0 && buffer[at - 1] < share)
            {
                at--;
            }

            if (at < buffer.Length)
            {
                buffer[at..^1].CopyTo(buffer[(at + 1)..]);
                buffer[at] = share;
            }
        }

        _shares = buffer[..Math.Min(Count, buffer.Length)];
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
