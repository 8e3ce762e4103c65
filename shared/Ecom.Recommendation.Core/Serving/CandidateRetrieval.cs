using Ecom.Recommendation.Filters;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Lists.BuyAgain;
using Ecom.Recommendation.Lists.Content;
using Ecom.Recommendation.Lists.Popular;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Requests;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Serving;

/// <summary>
/// Retrieves candidates from a placement's lists in order, skipping products that cannot be shown. It works in memory
/// only.
/// </summary>
internal readonly ref partial struct CandidateRetrieval
{
    private readonly RecommendationRequest _request;
    private readonly ServedModel? _model;
    private readonly Candidates _candidates;
    private readonly CompactList _list;
    private readonly VisitorState _state;

    /// <param name="request">The request.</param>
    /// <param name="model">The served model, or null if there is none yet.</param>
    /// <param name="values">The visitor's values from Redis.</param>
    /// <param name="candidates">The collection that receives the candidates.</param>
    /// <param name="excludeBought">Whether to exclude purchased products.</param>
    public CandidateRetrieval(
        RecommendationRequest request,
        ServedModel? model,
        VisitorValues values,
        Candidates candidates,
        bool excludeBought)
    {
        _request = request;
        _model = model;
        _candidates = candidates;
        ExcludeBought = excludeBought;

        // Positions in a list from another generation refer to different products.
        _list = model is not null && values.Generation == model.Generation.Number
            ? new CompactList(values.List)
            : default;
        _state = new VisitorState(values.State);
        NoteMentioned();
    }

    private CandidateRetrieval(CandidateRetrieval other, Candidates candidates)
    {
        this = other;
        _candidates = candidates;
    }

    /// <summary>The visitor's own list, empty if there is none.</summary>
    public CompactList List => _list;

    public VisitorState State => _state;

    /// <summary>The time of the response. Products that are not on sale at that time are skipped.</summary>
    public DateTimeOffset Now { get; init; }

    /// <summary>Whether to skip products that the visitor has bought.</summary>
    public bool ExcludeBought { get; init; }

    /// <summary>Whether to skip products that the visitor has viewed.</summary>
    public bool ExcludeSeen { get; init; }

    /// <summary>The co-purchase lists. Null yields no candidates.</summary>
    public CoPurchaseLists? CoPurchases { get; init; }

    /// <summary>The lists that need only the catalogue. Null yields no candidates.</summary>
    public ContentLists? Content { get; init; }

    /// <summary>The products' repurchase intervals. With null, only the visitor's own intervals count.</summary>
    public RepurchaseIntervals? Intervals { get; init; }

    /// <summary>The number of days for which a search counts.</summary>
    public double SearchDays { get; init; }

    /// <summary>The popular products of the visitor's segment. Null yields no candidates.</summary>
    public SegmentList? Segment { get; init; }

    /// <summary>Weights that a replay tries in place of those of the model's mix.</summary>
    public MixWeights? TrialWeights { get; init; }

    private ListSource OwnSource => _request.CustomerId is null ? ListSource.Session : ListSource.Personal;

    /// <summary>Adds candidates from the placement's lists until there are enough.</summary>
    /// <param name="popular">The lists shared by all visitors.</param>
    /// <param name="enough">The number of candidates after which no further list is read.</param>
    /// <param name="filter">The filter, or null to accept all products.</param>
    public void FromLists(PopularLists popular, int enough, ProductFilter? filter)
    {
        var chain = _request.Placement.Chain;
        var mixed = _request.Placement.Mix ? _request.Placement.Sources.Count : 0;
        if (mixed > 0)
        {
            FromMix(popular, level: chain.Count + 1, enough, filter);
        }

        for (var at = mixed; at < chain.Count && _candidates.Count < enough; at++)
        {
            var (first, level) = (_candidates.Count, chain.Count - at + 1);
            FromList(chain[at], popular, level, enough, filter);
            Interleave(chain[at], first, level, filter);
        }
    }

    private void FromList(ListSource source, PopularLists popular, int level, int enough, ProductFilter? filter)
    {
        switch (source)
        {
            case ListSource.Personal or ListSource.Session when source == OwnSource:
                FromOwnList(source, level, filter);
                break;
            case ListSource.Similar:
                FromSimilar(level, filter);
                break;
            case ListSource.BoughtTogether:
                FromCoPurchases(level, filter);
                break;
            case ListSource.Segment when Segment is not null:
                FromRanked(Segment.Products, ListSource.Segment, level, enough, filter);
                break;
            case ListSource.RecentlyViewed:
                FromViewed(level, filter);
                break;
            case ListSource.BuyAgain:
                FromDue(level, filter);
                break;
            case ListSource.NewArrivals when Content is not null:
                FromRanked(Content.NewArrivals, ListSource.NewArrivals, level, enough, filter);
                break;
            case ListSource.Trending:
                FromRanked(popular.Trending, ListSource.Trending, level, enough, filter);
                break;
            case ListSource.Popular:
                FromRanked(popular.Popular, ListSource.Popular, level, enough, filter);
                break;
        }
    }

    /// <summary>Adds any products that are on sale, in ID order.</summary>
    public void FromCatalogue(Product[] products, int enough, ProductFilter? filter)
    {
        for (var at = 0; at < products.Length && _candidates.Count < enough; at++)
        {
            if (!_candidates.IsKnown(products[at]) && TryAdd(products[at], filter, out var place))
            {
                ref var item = ref _candidates.Items[place];
                item.Source = ListSource.Catalogue;
                item.Relevance = 1 - ((float)at / products.Length);
            }
        }
    }

    private void FromOwnList(ListSource source, int level, ProductFilter? filter)
    {
        var scale = GetScale(_list);
        for (var at = 0; at < _list.Count; at++)
        {
            var product = _model!.Products[_list.ProductAt(at)];
            if (_candidates.IsKnown(product) || !TryAdd(product, filter, out var place))
            {
                continue;
            }

            ref var item = ref _candidates.Items[place];
            item.Source = source;
            item.IsFromModel = true;
            item.Score = _list.ScoreAt(at);
            item.Relevance = level + Share(item.Score, scale, at, _list.Count);
            var reason = _list.ReasonAt(at);
            item.Because = reason < 0 ? null : _model.Products[reason];
        }
    }

    /// <summary>
    /// Returns the served model's similar products, or an empty list if the model does not know the product.
    /// </summary>
    public CompactList SimilarTo(string productId) =>
        _model?.Model.GetPosition(productId) is { } position and >= 0
            ? new CompactList(_model.Similar[position])
            : default;

    // Scores add up, so a product that matches several cart items ranks higher. The strongest match is the reason.
    private void FromSimilar(int level, ProductFilter? filter)
    {
        var (first, compared) = (_candidates.Count, 0);
        for (var at = 0; at < _request.Seeds.Count; at++)
        {
            if (SimilarTo(_request.Seeds[at]) is { Count: > 0 } list)
            {
                FromSimilar(list, _model!.Products[_model.Model.GetPosition(_request.Seeds[at])], first, filter);
            }
            else if (compared++ < MaxSignals && Content?.Find(_request.Seeds[at]) is { } seed)
            {
                FromAttributes(Content.GetSimilar(seed), seed, first, filter);
            }
        }

        Rank(first, level);
    }

    private void FromCoPurchases(int level, ProductFilter? filter)
    {
        if (CoPurchases is null)
        {
            return;
        }

        var first = _candidates.Count;
        for (var at = 0; at < _request.Seeds.Count; at++)
        {
            if (CoPurchases.GetPartners(_request.Seeds[at]) is { Length: > 0 } list)
            {
                FromCoPurchases(list, CoPurchases.GetProduct(_request.Seeds[at]), first, filter);
            }
        }

        Rank(first, level);
    }

    private void FromCoPurchases(BoughtTogether[] list, Product anchor, int first, ProductFilter? filter)
    {
        foreach (ref readonly var pair in list.AsSpan())
        {
            var place = _candidates.IndexOf(pair.Product);
            if (place >= first)
            {
                ref var known = ref _candidates.Items[place];
                known.Score += pair.Score;
                if (pair.Score > known.Strongest)
                {
                    (known.Strongest, known.Because) = (pair.Score, anchor);
                    (known.Together, known.AnchorBaskets) = (pair.Together, pair.AnchorBaskets);
                }
            }
            else if (!_candidates.IsKnown(pair.Product) && TryAdd(pair.Product, filter, out place))
            {
                ref var item = ref _candidates.Items[place];
                item.Source = ListSource.BoughtTogether;
                (item.Score, item.Strongest, item.Because) = (pair.Score, pair.Score, anchor);
                (item.Together, item.AnchorBaskets) = (pair.Together, pair.AnchorBaskets);
            }
        }
    }

    // Scales the scores of one list so that the best is almost a full level above the next list.
    private void Rank(int first, int level)
    {
        var best = 0f;
        foreach (ref readonly var item in _candidates.Items[first..])
        {
            best = Math.Max(best, item.Score);
        }

        foreach (ref var item in _candidates.Items[first..])
        {
            item.Relevance = level + (best > 0 ? 0.999f * item.Score / best : 0);
        }
    }

    private void FromSimilar(CompactList list, Product seed, int first, ProductFilter? filter)
    {
        for (var at = 0; at < list.Count; at++)
        {
            var (product, isFromEvents) = (_model!.Products[list.ProductAt(at)], list.ReasonAt(at) < 0);
            AddSimilar(product, list.ScoreAt(at), seed, first, filter, isFromModel: true, isFromEvents);
        }
    }

    private void FromAttributes(ReadOnlySpan<RankedProduct> list, Product seed, int first, ProductFilter? filter)
    {
        foreach (ref readonly var item in list)
        {
            AddSimilar(item.Product, item.Score, seed, first, filter, isFromModel: false, isFromEvents: false);
        }
    }

    private void AddSimilar(
        Product product, float score, Product seed, int first, ProductFilter? filter,
        bool isFromModel, bool isFromEvents)
    {
        var place = _candidates.IndexOf(product);
        if (place >= first)
        {
            ref var known = ref _candidates.Items[place];
            known.Score += score;
            if (score > known.Strongest)
            {
                (known.Strongest, known.Because, known.IsFromEvents) = (score, seed, isFromEvents);
            }
        }
        else if (!_candidates.IsKnown(product) && _request.Reserved?.Contains(product.Group) is not true
            && TryAdd(product, filter, out place))
        {
            ref var item = ref _candidates.Items[place];
            item.Source = ListSource.Similar;
            (item.IsFromModel, item.IsFromEvents) = (isFromModel, isFromEvents);
            (item.Score, item.Strongest, item.Because) = (score, score, seed);
        }
    }

    private void FromRanked(RankedProduct[] list, ListSource source, int level, int enough, ProductFilter? filter)
    {
        var scale = list.Length == 0 ? 0 : list[0].Score;
        for (var at = 0; at < list.Length && _candidates.Count < enough; at++)
        {
            if ((list[at].Score > 0 || !_request.Placement.AllowShort)
                && !_candidates.IsKnown(list[at].Product) && TryAdd(list[at].Product, filter, out var place))
            {
                ref var item = ref _candidates.Items[place];
                item.Score = list[at].Score;

                // The popular list ends with products that had no demand.
                item.Source = item.Score > 0 ? source : ListSource.Catalogue;
                item.Relevance = level + Share(item.Score, scale, at, list.Length);
            }
        }
    }

    private static float GetScale(CompactList list) => list.Count == 0 ? 0 : list.ScoreAt(0);

    // A decreasing value between 0 and 1. The position decides if there are no usable scores.
    private static float Share(float score, float best, int at, int count) =>
        best > 0 && score > 0 ? 0.999f * score / best : 0.001f * (1 - ((float)at / count));
}
