using Ecom.Algorithms.Recommendation;
using Ecom.Recommendation.Filters;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Lists.Popular;
using Ecom.Recommendation.Placements;

namespace Ecom.Recommendation.Serving;

/// <content>Adds the plain lists to a mix, with the weights that they earned in the shop's replay.</content>
internal readonly ref partial struct CandidateRetrieval
{
    // This is added to the highest count, so that a product with only a few pairs has a weak list.
    private const float CountPrior = 3;

    private void FromPlainLists(
        ShopMix mix, PopularLists popular, MixWeights weights, int first, ProductFilter? filter)
    {
        if (_request.Placement.HasSeeds)
        {
            FromCounts(mix.NextViews, _request.Seeds, weights.NextViews, first, filter);
            FromCounts(mix.CoPurchases, _request.Seeds, weights.CoPurchases, first, filter);
        }
        else if (weights.NextViews > 0 && Activity.RecentCount > 0 && Activity.GetRecent(0) is { ViewRank: > 0 } view
            && Content?.Find(view.Hash) is { } viewed)
        {
            FromCounts(mix.NextViews, [viewed.Group.Id], weights.NextViews, first, filter);
        }

        // Popularity only reorders a mix. With more weight, the best sellers join it, unless it may be short.
        if (weights.Popular > MixWeights.Default.Popular && _candidates.Count > first && !_request.Placement.AllowShort)
        {
            var part = _candidates.BeginPart();
            new CandidateRetrieval(this, part)
                .FromRanked(popular.Popular, ListSource.Popular, level: 0, _request.Count, filter);
            foreach (ref readonly var item in part.Items)
            {
                AddToMix(item, first, share: 0);
            }
        }
    }

    private void FromCounts(
        PairCounts pairs, IReadOnlyList<string> seeds, float weight, int first, ProductFilter? filter)
    {
        var part = _candidates.BeginPart();
        var retrieval = new CandidateRetrieval(this, part);
        for (var at = 0; at < seeds.Count && weight > 0; at++)
        {
            if (_model!.Model.GetPosition(seeds[at]) is >= 0 and var seed)
            {
                var partners = pairs.GetPartners(seed);
                for (var next = 0; next < partners.Length; next++)
                {
                    var (partner, count) = (_model.Products[partners[next]], pairs.GetCounts(seed)[next]);
                    retrieval.AddSimilar(
                        partner, count, _model.Products[seed], first: 0, filter, isFromModel: true, isFromEvents: true);
                }
            }
        }

        var highest = 0f;
        foreach (ref readonly var item in part.Items)
        {
            highest = Math.Max(highest, item.Score);
        }

        foreach (ref var item in part.Items)
        {
            item.Source = _request.Placement.HasSeeds ? ListSource.Similar : OwnSource;
            AddToMix(item, first, weight * item.Score / (highest + CountPrior));
        }
    }

    // A product that is already in the mix keeps its reason.
    private void AddToMix(in Candidate item, int first, float share)
    {
        var place = _candidates.IndexOf(item.Product);
        if (place < 0)
        {
            _candidates.Add(item.Product, item.Facts) = item with { Relevance = share };
        }
        else if (place >= first)
        {
            _candidates.Items[place].Relevance += share;
        }
    }
}
