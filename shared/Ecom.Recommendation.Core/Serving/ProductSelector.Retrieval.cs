using Ecom.Recommendation.Filters;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Requests;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Serving;

// Collects the candidates of a request.
internal sealed partial class ProductSelector
{
    // The number of candidates per requested product, so that diversity, rotation and rules have a choice.
    private const int CandidatesPerItem = 4;
    private const int MinCandidates = 60;

    // These penalties rank non-matching products behind all matching ones, and seen products behind unseen ones.
    private const float FilterPenalty = 1_000;
    private const float SeenPenalty = 100;

    private FilterMatches Matches => field ??= new(catalogue);

    public CandidateRetrieval CreateRetrieval(
        RecommendationRequest request,
        ServedModel? model,
        VisitorValues values,
        Candidates candidates,
        DateTimeOffset now) => new(
            request, model, values, candidates, settings.ExcludeBought && request.Placement.ExcludeBought)
        {
            CoPurchases = coPurchases,
            Content = content,
            Intervals = intervals,
            SearchDays = settings.SessionLifetime.TotalDays,
            Segment = popular.FindSegment(new VisitorState(values.State).Segment),
            ExcludeSeen = request.Placement.ExcludeSeen,
            Now = now,
        };

    // Returns the number of candidates that match the filter.
    private int Retrieve(RecommendationRequest request, CandidateRetrieval retrieval, Candidates candidates, int pool)
    {
        Take(request, retrieval, candidates, pool, request.Filter);
        var matching = candidates.Count;
        if (request.Filter is not null && matching < request.Count && !request.Strict)
        {
            Take(request, retrieval, candidates, pool, request.Filter.Relax());
            Penalise(candidates.Items[matching..], FilterPenalty);
        }

        return matching;
    }

    private void Take(
        RecommendationRequest request,
        CandidateRetrieval retrieval,
        Candidates candidates,
        int pool,
        ProductFilter? filter)
    {
        retrieval.FromLists(popular, Math.Max(MinCandidates, request.Count * CandidatesPerItem), filter);
        if (candidates.Count < pool && request.Placement.UsesCatalogue)
        {
            retrieval.FromCatalogue(
                filter is null ? catalogue.Groups : Matches.Get(filter, retrieval.Now), pool, filter);
        }

        var unseen = candidates.Count;
        if (retrieval.ExcludeSeen && unseen < request.Count)
        {
            Take(request, retrieval with { ExcludeSeen = false }, candidates, request.Count, filter);
            Penalise(candidates.Items[unseen..], SeenPenalty);
        }
    }

    private static void Penalise(Span<Candidate> candidates, float by)
    {
        foreach (ref var candidate in candidates)
        {
            candidate.Relevance -= by;
        }
    }

    // Draws random products from the catalogue for each response, so that products on no list get exposure.
    private double DrawFromCatalogue(
        RecommendationRequest request, CandidateRetrieval retrieval, Candidates candidates, ref SeededRandom random)
    {
        var products = request.Placement.UsesCatalogue ? catalogue.Groups : [];
        for (var draw = 0; draw < Selection.Explored && products.Length > 0; draw++)
        {
            var product = products[(int)(random.Next() * products.Length)];
            retrieval.FromCatalogue([product], candidates.Count + 1, request.Filter);
        }

        return products.Length == 0 ? 0 : Math.Min(1, (double)Selection.Explored / products.Length);
    }
}
