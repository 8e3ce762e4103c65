using Ecom.Algorithms.Evaluation;
using Ecom.Algorithms.Repurchase;
using Ecom.Recommendation.Filters;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Lists.BuyAgain;
using Ecom.Recommendation.Lists.Content;
using Ecom.Recommendation.Lists.Popular;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Requests;
using Ecom.Recommendation.Serving;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Replay;

/// <summary>The serving code of the recommendation service, with memory in place of PostgreSQL and Redis.</summary>
internal sealed class ReplayService
{
    private readonly ReplayShop _shop;
    private readonly DateTimeOffset _cut;
    private readonly Catalogue _catalogue = new();
    private readonly PopularLists _popular;
    private readonly ContentLists _content;
    private readonly ProductSelector _selector;
    private readonly Dictionary<TimedInteraction[], VisitorValues> _values = [];
    private ServedModel? _model;

    /// <summary>Learns co-purchases and repeat rates from the orders before the cut.</summary>
    public ReplayService(ReplayShop shop, DateTimeOffset cut)
    {
        (_shop, _cut, _popular, _content) = (shop, cut, new(_catalogue), new(_catalogue, shop.Settings));

        // Past stock is unknown, so every product with an event is on sale, for the baselines too.
        var listed = shop.Catalogue.DistinctBy(one => one.ProductId).ToDictionary(one => one.ProductId);
        _catalogue.Apply(
        [
            .. shop.ProductIds.Select(id => listed.TryGetValue(id, out var product)
                ? product with
                {
                    Active = true, Stock = null, SoldOut = false, AvailableUntil = null, GroupId = null, AddedAt = null,
                    ReceivedAt = null,
                }
                : new CatalogueProduct { ProductId = id, Version = 1, Name = "", Active = true }),
        ]);

        var (coPurchases, intervals) = (new CoPurchaseLists(_catalogue), new RepurchaseIntervals(_catalogue));
        var since = cut.AddDays(-ListSettings.TogetherDays);
        var lines = shop.Events.Where(one => one.At >= since && one.At < cut && shop.IsPurchase(one)).ToArray();
        var baskets = lines.GroupBy(one => (one.User, one.At), one => shop.ProductIds[one.Item])
            .Select(basket => basket.Distinct().ToArray())
            .Where(basket => basket.Length <= CoPurchaseLists.MaxBasketSize).TakeLast(CoPurchaseLists.MaxBaskets);
        if (baskets.ToArray() is { Length: > 0 } counted)
        {
            coPurchases.Replace(coPurchases.Count(counted, shop.Settings, CancellationToken.None));
        }

        var stride = 1 + (lines.Length / RepurchaseCounts.MaxLines);
        intervals.Estimate([.. lines.Where(one => one.User % stride == 0).GroupBy(one => one.User, shop.ToPurchase)]);
        _selector = new ProductSelector(
            _catalogue, _popular, coPurchases, _content, intervals, new(TimeProvider.System), shop.Settings);
    }

    public void Promote(ModelWithIds? model)
    {
        var generation = new Generation
        {
            Number = 0,
            ModelVersion = 0,
            Trainer = "",
            ArtefactPath = "",
            ArtefactSha256 = "",
            State = "",
            CustomerCursor = "",
            Customers = 0,
            Products = 0,
            CreatedAt = _cut,
        };
        _model = model is null ? null : new(generation, model, [.. model.ProductIds.Select(_catalogue.Intern)]);
        _values.Clear();
    }

    public void Apply(SharedLists lists)
    {
        Array.ForEach(_catalogue.Ranked, one => (one.IsPopular, one.Rank, one.Demand) = (false, int.MaxValue, 0));
        _popular.Replace(lists.Popular, lists.Trending);
        _popular.SetRanks(lists.Ranked);
        _content.Update(_model, _cut);
    }

    public MixSituation GetSituation(ReplayCase one) => new(
        one.Placement.Name, new VisitorState(GetValues(one.History).State).Activity.IsBrowsing(one.Step.At));

    /// <summary>Returns the items of the response. Weights replace those of the model's mix.</summary>
    public int[] Recommend(ReplayCase one, MixWeights? weights = null)
    {
        var isCustomer = one.Step.Visitor >= _shop.FirstCustomer;
        var anchors = Array.ConvertAll(one.Anchors, item => _shop.ProductIds[item]);
        var request = new RecommendationRequest
        {
            Placement = one.Placement,
            CustomerId = isCustomer ? "customer" : null,
            AnonymousId = isCustomer ? null : "browser",
            Anchors = anchors,
            Count = PlacementReplay.ListLength,
            Filter = CreateFilter(one),
            Strict = true,
        };
        foreach (var position in anchors.Select(anchor => _model?.Model.GetPosition(anchor) ?? -1).Where(at => at >= 0))
        {
            _model!.Similar[position] ??=
                CompactList.Encode(0, _model.Model.SimilarTo(position, ListSettings.SimilarLength));
        }

        var candidates = Candidates.Begin(_catalogue.Count);
        var retrieval = _selector.CreateRetrieval(request, _model, GetValues(one.History), candidates, one.Step.At);
        retrieval = retrieval with { TrialWeights = weights };
        var places = _selector.Select(request, retrieval, candidates, visitor: null, ranksPool: false).Places;

        // The catalogue has numbered the products in the order of the items.
        return Array.ConvertAll(places.ToArray(), place => candidates.Items[place].Product.Number);
    }

    /// <summary>Returns whether the placement's filter allows an item.</summary>
    public Func<int, bool> GetFilter(ReplayCase one) =>
        CreateFilter(one) is { } filter ? item => filter.Matches(GetFacts(item)) : _ => true;

    private ProductFilter? CreateFilter(ReplayCase one) => one.Placement.Filter is { } filter
        ? new() { PlacementExpression = filter, Page = one.Anchors is [var page, ..] ? GetFacts(page).Master : null }
        : null;

    private ProductFacts GetFacts(int item) => _catalogue.Find(_shop.ProductIds[item])!.Facts;

    private VisitorValues GetValues(TimedInteraction[] events)
    {
        if (!_values.TryGetValue(events, out var values))
        {
            var history = _shop.ToHistory(events);
            var builder = new ListBuilder(_shop.Settings, _catalogue) { HasReasons = false };
            _values[events] = values = new VisitorValues
            {
                State = new StateEncoder(_catalogue).Encode(history, sequence: 0).Value,
                List = _model is null ? null : builder.Build(history, sequence: 0, _model.Model),
            };
        }

        return values;
    }
}
