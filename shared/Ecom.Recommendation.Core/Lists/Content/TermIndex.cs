using System.Runtime.InteropServices;
using Ecom.Recommendation.Lists.Popular;

namespace Ecom.Recommendation.Lists.Content;

/// <summary>An immutable inverted index of products, in which rare terms count more (IDF). It caches results.</summary>
internal sealed class TermIndex
{
    /// <summary>A similar product with this score is of the same kind, and not merely of the same brand.</summary>
    public const float SameKindScore = 0.5f;

    private const int MaxResults = 50;
    private const int CacheSize = 4_096;

    // These limit the number of products that one query compares.
    private const int MaxSimilarCandidates = 300;
    private const int MaxSearchCandidates = 2_000;

    // A similar price alone does not reach it.
    private const float MinSimilarity = 0.3f;

    private const float OrderBonus = 0.1f;
    private const float MinShareOfBestMatch = 0.8f;

    // Each is a term in the upper half and a position in Texts in the lower half. They are sorted.
    private readonly ulong[] _postings;
    private readonly Result?[] _cache = new Result?[CacheSize];

    /// <param name="texts">The products. Among equal matches, the earlier one wins.</param>
    public TermIndex(ProductText[] texts)
    {
        Texts = texts;
        _postings = new ulong[texts.Sum(text => text.All.Length)];
        var count = 0;
        foreach (var (at, text) in texts.Index())
        {
            foreach (var term in text.All)
            {
                _postings[count++] = ((ulong)term << 32) | (uint)at;
            }
        }

        Array.Sort(_postings);
    }

    public ProductText[] Texts { get; }

    /// <summary>Returns the best matches. A term that no product has is ignored.</summary>
    public RankedProduct[] Search(ReadOnlySpan<uint> terms)
    {
        var hash = new HashCode();
        hash.AddBytes(MemoryMarshal.AsBytes(terms));
        ref var slot = ref _cache[(uint)hash.ToHashCode() % CacheSize];
        return slot is { Key: uint[] known } cached && terms.SequenceEqual(known)
            ? cached.Products
            : (slot = FindMatches(terms.ToArray())).Products;
    }

    /// <summary>Returns the most similar products, best first.</summary>
    /// <param name="seed">The product, which need not be in the index.</param>
    /// <param name="catalogue">The index that tells how rare a term is.</param>
    public RankedProduct[] GetSimilar(ProductText seed, TermIndex catalogue)
    {
        ref var slot = ref _cache[seed.Group.Number % CacheSize];
        return slot is { } cached && ReferenceEquals(cached.Key, seed)
            ? cached.Products
            : (slot = FindSimilar(seed, catalogue)).Products;
    }

    private Result FindMatches(uint[] terms)
    {
        var matches = Match(terms, this, MaxSearchCandidates);
        var min = MinShareOfBestMatch * matches.Values.DefaultIfEmpty().Max();
        return new Result(terms, Rank(matches.Where(one => one.Value >= min).Select(one => (one.Key, one.Value))));
    }

    private Result FindSimilar(ProductText seed, TermIndex catalogue)
    {
        var (facts, scored) = (seed.Group.Facts, new List<(int, float)>());
        foreach (var (at, share) in Match(seed.Traits, catalogue, MaxSimilarCandidates))
        {
            var other = Texts[at].Group.Facts;
            var isSameKind = facts.Category == 0 || other.Category == 0
                ? share >= 0.25f
                : facts.Category == other.Category || share >= 0.5f;
            var similarity = facts.SimilarityTo(other);
            if (Texts[at].Group != seed.Group && (isSameKind || similarity >= MinSimilarity))
            {
                var bonus = OrderBonus * (1 - ((float)at / Texts.Length));
                scored.Add((at, (isSameKind ? SameKindScore : 0) + ((similarity + share + bonus) / 4)));
            }
        }

        return new Result(seed, Rank(scored));
    }

    private RankedProduct[] Rank(IEnumerable<(int At, float Score)> scored) =>
    [
        .. scored.OrderBy(one => (-one.Score, one.At)).Take(MaxResults)
            .Select(one => new RankedProduct(Texts[one.At].Group, one.Score)),
    ];

    // Returns the share of the terms' weight that each product has, starting with those that have the rarest term.
    private Dictionary<int, float> Match(uint[] terms, TermIndex catalogue, int maxCandidates)
    {
        // A term that every product has weighs almost nothing, even in a tiny catalogue.
        var all = Math.Max(2, catalogue.Texts.Length) + 0.1f;
        var weights = Array.ConvertAll(terms, term => MathF.Log(all / Math.Max(2, catalogue.GetPostings(term).Length)));

        // The constant keeps the share low if all terms are common.
        var (total, shares) = (1 + weights.Sum(), new Dictionary<int, float>());
        foreach (var term in terms.OrderBy(term => GetPostings(term).Length))
        {
            var postings = GetPostings(term);
            foreach (var posting in postings[..Math.Min(postings.Length, (maxCandidates - shares.Count) / 2)])
            {
                var at = (int)(uint)posting;
                ref var share = ref CollectionsMarshal.GetValueRefOrAddDefault(shares, at, out var isKnown);
                for (var index = 0; !isKnown && index < terms.Length; index++)
                {
                    share += Texts[at].All.AsSpan().Contains(terms[index]) ? weights[index] / total : 0;
                }
            }
        }

        return shares;
    }

    private ReadOnlySpan<ulong> GetPostings(uint term)
    {
        var first = Array.BinarySearch(_postings, (ulong)term << 32);
        var end = ~Array.BinarySearch(_postings, ((ulong)term << 32) | uint.MaxValue);
        return _postings.AsSpan((first < 0 ? ~first : first)..end);
    }

    private sealed record Result(object Key, RankedProduct[] Products);
}
