using Ecom.Recommendation.Filters;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Lists.Popular;
using Ecom.Recommendation.Placements;

namespace Ecom.Recommendation.Serving;

/// <content>Adds up the scores of a placement's sources, each relative to its best product.</content>
internal readonly ref partial struct CandidateRetrieval
{
    // Turns the evenly falling scores of viewed products into ones that fall by a quarter with each view.
    private const float ViewSteepness = 20;

    private const int LeadingComplements = 3;

    // A weaker score, relative to the best one, is too little evidence to move a product up. It grows with each place.
    private const float MinShareToLead = 0.1f;

    // The model knows little about a product with fewer viewers than this, and no buyer.
    private const float MinDemand = 10;

    // A product of the same category is a complement if it is in this share of the baskets, like the next volume.
    private const float MinComplementShare = 0.2f;

    private void FromMix(PopularLists popular, int level, int enough, ProductFilter? filter)
    {
        var (first, sources) = (_candidates.Count, _request.Placement.Sources);
        var mix = DefaultPlacements.HasDefaultMix(_request.Placement) ? _model?.Model.Mix : null;
        var weights = TrialWeights ?? mix?.GetWeights(new(_request.Placement.Name, Activity.IsBrowsing(Now)))
            ?? MixWeights.Default;

        // The sum would bury what the main source interleaves, such as new products. So that comes last.
        var (main, hasMain) = (_request.Placement.HasSeeds ? sources[0] : OwnSource, false);
        for (var at = 0; at < sources.Count; at++)
        {
            var (source, part) = (sources[at], _candidates.BeginPart());
            var retrieval = new CandidateRetrieval(this, part);
            if (source != ListSource.BuyAgain || !_request.Placement.HasSeeds || !_request.Placement.AllowRepeats)
            {
                retrieval.FromList(source, popular, level: 0, enough, filter);
            }

            hasMain |= source == main;
            if (source != main)
            {
                retrieval.Interleave(source, first: 0, level: 0, filter);
            }

            if (source == ListSource.BuyAgain)
            {
                retrieval.FromRepeats(filter);
            }

            Merge(part.Items, first, source, weights);
        }

        if (sources[0] == ListSource.Similar)
        {
            FromSameKind(first, filter, weights);
        }

        if (mix is not null)
        {
            FromPlainLists(mix, popular, weights, first, filter);
        }

        var mixed = _candidates.Items[first..];
        if (sources[0] == ListSource.BoughtTogether)
        {
            LeadWithComplements(mixed, weights);
        }
        else if (sources[0] == ListSource.Similar)
        {
            LeadWithRelated(mixed, weights);
        }

        foreach (ref var item in mixed)
        {
            item.Relevance += weights.Popular * MathF.Sqrt(popular.GetShare(item.Product));
        }

        if (hasMain)
        {
            Interleave(main, first, level: 0, filter);
            mixed = _candidates.Items[first..];
        }

        var max = GetMaxRelevance(mixed);
        foreach (ref var item in mixed)
        {
            item.Relevance = level + (0.999f * item.Relevance / max);
        }
    }

    // The model links a rarely seen product with whatever its few visitors saw, so its attributes count too.
    private void FromSameKind(int first, ProductFilter? filter, MixWeights weights)
    {
        if (_request.Seeds is [var id] && Content?.Find(id) is { Group.Demand: > 0 and < MinDemand } seed
            && seed.Facts.Category != 0 && SimilarTo(id).Count > 0)
        {
            var part = _candidates.BeginPart();
            var retrieval = new CandidateRetrieval(this, part);
            retrieval.FromAttributes(GetSameKind(Content.GetSimilar(seed)), seed, first: 0, filter);
            retrieval.Rank(first: 0, level: 0);
            foreach (ref var item in _candidates.Items[first..])
            {
                item.Relevance *= item.Source == ListSource.Similar ? seed.Group.Demand / MinDemand : 1;
            }

            Merge(part.Items, first, ListSource.Similar, weights);
        }
    }

    // The visit has a say in a product's list, but the first place belongs to a product that goes with the page.
    private static void LeadWithRelated(Span<Candidate> items, MixWeights weights)
    {
        var (best, bestOther) = (-1, 0f);
        for (var at = 0; at < items.Length; at++)
        {
            if (items[at].Source is not (ListSource.Similar or ListSource.BoughtTogether))
            {
                bestOther = Math.Max(bestOther, items[at].Relevance + weights.Popular);
            }
            else if (best < 0 || items[at].Relevance > items[best].Relevance)
            {
                best = at;
            }
        }

        if (best >= 0)
        {
            items[best].Relevance = Math.Max(items[best].Relevance, 1.01f * bestOther);
        }
    }

    // The source that contributes most gives the reason.
    private void Merge(ReadOnlySpan<Candidate> part, int first, ListSource source, MixWeights weights)
    {
        var (best, hasSeeds) = (GetMaxRelevance(part), _request.Placement.HasSeeds);
        var factor = source switch
        {
            ListSource.BuyAgain => weights.Repeats,
            ListSource.RecentlyViewed => weights.Viewed,
            _ => 1,
        };
        foreach (ref readonly var item in part)
        {
            var place = _candidates.IndexOf(item.Product);
            var share = factor * Weigh(source, item.Relevance, best, hasSeeds);
            if (place >= 0 && place < first)
            {
                continue;
            }

            ref var known = ref place < 0
                ? ref _candidates.Add(item.Product, item.Facts)
                : ref _candidates.Items[place];
            var (sum, isFromModel) = (known.Relevance + share, known.IsFromModel || item.IsFromModel);
            if (place < 0 || share > known.Strongest)
            {
                known = item with { Strongest = share };
            }

            (known.Relevance, known.IsFromModel) = (sum, isFromModel);
        }
    }

    // A repeat has a probability. It leads for a visitor who arrives, but gives way to what they are looking at.
    private float Weigh(ListSource source, float relevance, float best, bool hasSeeds) => source switch
    {
        ListSource.BuyAgain when !hasSeeds && !Activity.IsBrowsing(Now) => 20 * relevance,
        ListSource.BuyAgain when source == _request.Placement.Sources[0] => 1.4f * MathF.Tanh(3 * relevance),
        ListSource.BuyAgain => MathF.Tanh((_request.Placement.Sources[0] == ListSource.Similar ? 2 : 3) * relevance),
        ListSource.RecentlyViewed => MathF.Pow(relevance / best, ViewSteepness),
        _ when source == _request.Placement.Sources[0] => relevance / best,
        ListSource.Personal or ListSource.Session => (hasSeeds ? 0.4f : 1) * relevance / best,
        _ => 0.5f * relevance / best,
    };

    // Moves the best complements ahead of everything else.
    private void LeadWithComplements(Span<Candidate> items, MixWeights weights)
    {
        Span<int> categories = stackalloc int[_request.Seeds.Count];
        for (var at = 0; at < categories.Length; at++)
        {
            categories[at] = Content?.Find(_request.Seeds[at])?.Facts.Category ?? 0;
        }

        var lead = GetMaxRelevance(items);
        for (var count = 0; count < LeadingComplements && categories.ContainsAnyExcept(0); count++)
        {
            var best = -1;
            for (var at = 0; at < items.Length; at++)
            {
                ref readonly var item = ref items[at];
                var isSubstitute = item.Facts.Category != 0 && categories.Contains(item.Facts.Category)
                    && item.Source != ListSource.BuyAgain && item.Together <= MinComplementShare * item.AnchorBaskets;
                var isBetter = best < 0 || item.Relevance > items[best].Relevance;
                best = !isSubstitute && item.Relevance <= lead && isBetter ? at : best;
            }

            if (best >= 0 && items[best].Relevance >= (count + 1) * MinShareToLead * lead)
            {
                items[best].Relevance += lead + weights.Popular;
            }
        }
    }

    private static float GetMaxRelevance(ReadOnlySpan<Candidate> items)
    {
        var max = 1e-9f;
        foreach (ref readonly var item in items)
        {
            max = Math.Max(max, item.Relevance);
        }

        return max;
    }
}
