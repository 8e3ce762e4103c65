using System.Runtime.InteropServices;
using Ecom.Recommendation.Lists.Popular;
using Ecom.Recommendation.Products;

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
    private const int MaxDetailCandidates = 100;
    private const int MaxSearchCandidates = 2_000;

    // In a large catalogue, only the first words of each description lead to a product. This bounds the memory.
    private const int MaxDescriptionPostings = 2_000_000;

    private const float DescriptionWeight = 0.5f;
    private const float UniqueTermWeight = 0.2f;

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
        var maxWords = MaxDescriptionPostings / Math.Max(1, texts.Length);
        _postings = new ulong[texts.Sum(text => text.Terms.All.Length - GetLeftOut(text).Length)];
        var count = 0;
        foreach (var (at, text) in texts.Index())
        {
            var leftOut = GetLeftOut(text);
            foreach (var term in text.Terms.All)
            {
                if (!leftOut.Contains(term))
                {
                    _postings[count++] = ((ulong)term << 32) | (uint)at;
                }
            }
        }

        Array.Sort(_postings);

        ReadOnlySpan<uint> GetLeftOut(ProductText text) =>
            text.Terms.Description.AsSpan(Math.Min(maxWords, text.Terms.Description.Length));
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
        var described = Array.ConvertAll(terms, ProductTerms.InDescription);
        var query = new Query(
            terms, [.. terms.Select((term, at) => GetWeight(Count(term) > 0 ? term : described[at]))]);
        var matches = FindCandidates(terms, MaxSearchCandidates).Union(FindCandidates(described, MaxSimilarCandidates))
            .ToDictionary(at => at, at => query.GetShare(Texts[at].Terms, DescriptionWeight));
        var min = MinShareOfBestMatch * matches.Values.DefaultIfEmpty().Max();
        return new Result(terms, Rank(matches.Where(one => one.Value >= min).Select(one => (one.Key, one.Value))));
    }

    private Result FindSimilar(ProductText seed, TermIndex catalogue)
    {
        var (facts, scored) = (seed.Group.Facts, new List<(int, float)>());
        var traits = catalogue.Weigh(seed.Terms.Traits);
        var attributes = catalogue.WeighShared(seed.Terms.Attributes);
        var description = catalogue.WeighShared(seed.Terms.Description);
        var candidates = FindCandidates(traits.Terms, MaxSimilarCandidates)
            .Union(FindCandidates(attributes.Terms, MaxDetailCandidates))
            .Union(FindCandidates(description.Terms, MaxDetailCandidates));
        foreach (var at in candidates.Where(at => Texts[at].Group != seed.Group))
        {
            var (other, terms) = (Texts[at].Group.Facts, Texts[at].Terms);
            var (share, similarity) = (traits.GetShare(terms), facts.SimilarityTo(other));
            var details = attributes.GetShare(terms) + (DescriptionWeight * description.GetShare(terms));

            // Details order the products of a kind, but a shared colour does not make a kettle like a dress.
            var lacksCategory = facts.Category == 0 || other.Category == 0;
            var isSameKind = lacksCategory ? share >= 0.25f : facts.Category == other.Category || share >= 0.5f;
            if (isSameKind || similarity + (lacksCategory ? details : 0) >= MinSimilarity)
            {
                var bonus = OrderBonus * (1 - ((float)at / Texts.Length));
                var score = (similarity + share + details + bonus) / 4;
                scored.Add((at, isSameKind ? SameKindScore + score : Math.Min(score, 0.99f * SameKindScore)));
            }
        }

        return new Result(seed, Rank(scored));
    }

    private RankedProduct[] Rank(IEnumerable<(int At, float Score)> scored) =>
    [
        .. scored.OrderBy(one => (-one.Score, one.At)).Take(MaxResults)
            .Select(one => new RankedProduct(Texts[one.At].Group, one.Score)),
    ];

    private Query Weigh(uint[] terms) => new(terms, Array.ConvertAll(terms, GetWeight));

    // A term of only one product, such as its barcode, must not drown those that it shares with others.
    private Query WeighShared(uint[] terms) =>
        new(terms, Array.ConvertAll(terms, term => GetWeight(term) * (Count(term) > 1 ? 1 : UniqueTermWeight)));

    // A term that every product has weighs almost nothing, even in a tiny catalogue.
    private float GetWeight(uint term) => MathF.Log((Math.Max(2, Texts.Length) + 0.1f) / Math.Max(2, Count(term)));

    // Starts with the products that have the rarest term. Each term may fill half of the remaining places.
    private HashSet<int> FindCandidates(uint[] terms, int max)
    {
        var found = new HashSet<int>();
        foreach (var term in terms.OrderBy(Count))
        {
            var postings = GetPostings(term);
            foreach (var posting in postings[..Math.Min(postings.Length, (max - found.Count) / 2)])
            {
                found.Add((int)(uint)posting);
            }
        }

        return found;
    }

    private int Count(uint term) => GetPostings(term).Length;

    private ReadOnlySpan<ulong> GetPostings(uint term)
    {
        var first = Array.BinarySearch(_postings, (ulong)term << 32);
        var end = ~Array.BinarySearch(_postings, ((ulong)term << 32) | uint.MaxValue);
        return _postings.AsSpan((first < 0 ? ~first : first)..end);
    }

    private sealed record Query(uint[] Terms, float[] Weights)
    {
        // The constant keeps the share low if all terms are common.
        private readonly float _total = 1 + Weights.Sum();

        /// <summary>Returns the share of the weight that a product has, from 0 to 1.</summary>
        /// <param name="product">The product.</param>
        /// <param name="inDescription">The factor for a term that only its description has.</param>
        public float GetShare(ProductTerms product, float inDescription = 0)
        {
            var sum = 0f;
            for (var at = 0; at < Terms.Length; at++)
            {
                if (product.Contains(Terms[at]))
                {
                    sum += Weights[at];
                }
                else if (inDescription > 0 && product.Contains(ProductTerms.InDescription(Terms[at])))
                {
                    sum += inDescription * Weights[at];
                }
            }

            return sum / _total;
        }
    }

    private sealed record Result(object Key, RankedProduct[] Products);
}
