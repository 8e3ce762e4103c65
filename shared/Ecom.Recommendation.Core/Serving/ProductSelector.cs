using Ecom.Recommendation.Cards;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Lists.BuyAgain;
using Ecom.Recommendation.Lists.Content;
using Ecom.Recommendation.Lists.Popular;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Requests;
using Ecom.Recommendation.Rules;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Serving;

/// <summary>Chooses the products of a response in memory. Requests, explanations and the replay share it.</summary>
internal sealed partial class ProductSelector(
    Catalogue catalogue,
    PopularLists popular,
    CoPurchaseLists coPurchases,
    ContentLists content,
    RepurchaseIntervals intervals,
    RecentlyShown recently,
    ListSettings settings)
{
    private const int MaxSeeds = 50;

    /// <summary>Retrieves and ranks candidates, applies the rules, explores, and chooses the variants.</summary>
    /// <param name="request">The request.</param>
    /// <param name="retrieval">The result of <see cref="CreateRetrieval"/>.</param>
    /// <param name="candidates">The collection that the retrieval fills.</param>
    /// <param name="visitor">The visitor's key, or null.</param>
    /// <param name="ranksPool">Whether the caller needs the order of candidates that are not shown.</param>
    public SelectedProducts Select(
        RecommendationRequest request,
        CandidateRetrieval retrieval,
        Candidates candidates,
        string? visitor,
        bool ranksPool)
    {
        var now = retrieval.Now;
        var explores = request.Placement.Exploration > 0;
        var pool = ranksPool || explores || !request.Rules.IsEmpty
            ? Math.Max(MinCandidates, request.Count)
            : request.Count;
        var matching = Retrieve(request, retrieval, candidates, pool);
        var random = SeededRandom.Create(visitor, now);
        var drawShare = explores ? DrawFromCatalogue(request, retrieval, candidates, ref random) : 0;
        ApplyRotation(request.Placement, visitor, candidates.Items);

        // With exploration, every candidate can be shown.
        var buffer = candidates.GetBuffer(request.Count + (explores ? candidates.Count : pool));
        var ranked = buffer[request.Count..];
        ranked = ranked[..Selection.Rank(candidates.Items, request.Placement, request.Count, ranked)];
        Span<int> order = stackalloc int[explores ? ranked.Length + RuleSet.MaxRules : request.Count];
        Span<bool> pinned = stackalloc bool[order.Length];
        order = request.Rules.IsEmpty
            ? ranked
            : order[..Arrange(request, retrieval, candidates, ranked, now, order, pinned)];
        var places = buffer[..Math.Min(request.Count, order.Length)];
        order[..places.Length].CopyTo(places);
        if (explores)
        {
            Selection.Explore(
                candidates.Items,
                order,
                request.Rules.IsEmpty ? default : pinned[..order.Length],
                request.Placement.Exploration,
                ref random,
                drawShare,
                places);
        }

        retrieval.ChooseVariants(places, catalogue);
        return new SelectedProducts { Places = places, Ranked = ranked, Matching = matching };
    }

    // Each group is a seed once, under the ID by which the model knows it.
    public RecommendationRequest WithGroups(RecommendationRequest request, ServedModel? model)
    {
        // An add-on in the cart says nothing about what goes with the rest.
        if (request.Seeds.Count > 1 && catalogue.ListingVersion > 0)
        {
            request = request with { Seeds = [.. request.Seeds.Where(id => catalogue.Find(id)?.IsHidden != true)] };
        }

        if (request.Seeds.Count == 0 || catalogue.GroupingVersion == 0)
        {
            return request;
        }

        string[] seeds = [.. request.Seeds.Count == 1 ? request.Seeds : request.Seeds.DistinctBy(catalogue.GetGroupId)];
        foreach (ref var seed in seeds.AsSpan())
        {
            seed = catalogue.GetModelId(seed, model?.Model);
        }

        return request with { Seeds = seeds };
    }

    public List<string> GetCart(VisitorValues values)
    {
        var cart = new List<string>();
        foreach (var hash in new VisitorState(values.State).Cart)
        {
            if (cart.Count < MaxSeeds && catalogue.Find(hash) is { } product)
            {
                cart.Add(product.Id);
            }
        }

        return cart;
    }

    // Applies the rules to the ranked candidates and to the products that the rules add.
    private int Arrange(
        RecommendationRequest request,
        CandidateRetrieval retrieval,
        Candidates candidates,
        ReadOnlySpan<int> ranked,
        DateTimeOffset now,
        Span<int> places,
        Span<bool> pinned)
    {
        var isKnown = request.CustomerId is not null;
        Span<int> all = stackalloc int[ranked.Length + RuleSet.MaxRules];
        ranked.CopyTo(all);
        var count = ranked.Length;
        Span<ulong> matches = stackalloc ulong[all.Length];
        for (var at = 0; at < count; at++)
        {
            matches[at] = GetMatches(all[at]);
        }

        var including = retrieval with { ExcludeSeen = false };
        foreach (var id in request.Rules.GetInjected(isKnown, now, request.Rules.GetSatisfied(matches[..count])))
        {
            if (catalogue.Find(id) is { } injected && including.TryInclude(injected) is var place and >= 0
                && !all[..count].Contains(place))
            {
                matches[count] = GetMatches(place);
                all[count++] = place;
            }
        }

        matches = matches[..count];
        places = places[..Math.Min(places.Length, count)];
        var placed = request.Rules.Arrange(matches, isKnown, now, places, pinned[..places.Length]);
        for (var at = 0; at < placed; at++)
        {
            ref var item = ref candidates.Items[all[places[at]]];
            var owner = request.Rules.FindAccessoryOwner(matches[places[at]], request.Page, catalogue, isKnown, now);
            if (owner is not null && item.Source != ListSource.BoughtTogether)
            {
                (item.Reason, item.Because) = (ReasonKind.GoesWith, owner.Group);
            }

            places[at] = all[places[at]];
        }

        return placed;

        ulong GetMatches(int place)
        {
            ref readonly var candidate = ref candidates.Items[place];
            return request.Rules.GetMatches(candidate.Product, candidate.Facts);
        }
    }

    private void ApplyRotation(Placement placement, string? visitor, Span<Candidate> candidates)
    {
        if (placement.Rotation <= 0 || visitor is null)
        {
            return;
        }

        foreach (ref var candidate in candidates)
        {
            candidate.Shown = recently.GetRecency(visitor, candidate.Product);
        }
    }
}

/// <summary>Indexes into <see cref="Candidates.Items"/>, which are valid until the thread's next request.</summary>
internal readonly ref struct SelectedProducts
{
    /// <summary>The candidates to show, in order.</summary>
    public ReadOnlySpan<int> Places { get; init; }

    /// <summary>The best candidates before the rules were applied.</summary>
    public ReadOnlySpan<int> Ranked { get; init; }

    /// <summary>The number of candidates that match the filter.</summary>
    public int Matching { get; init; }
}
