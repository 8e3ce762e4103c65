using System.Diagnostics;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Lists.Content;
using Ecom.Recommendation.Lists.Popular;
using Ecom.Recommendation.Outcomes;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Refresh;
using Ecom.Recommendation.Requests;
using Ecom.Recommendation.Responses;
using Ecom.Recommendation.Serving.Rankings;
using Ecom.Recommendation.Visitors;
using Ecom.Storage.Customers;

namespace Ecom.Recommendation.Serving;

/// <summary>Serves recommendation requests with one round trip to Redis. Everything else happens in memory.</summary>
internal sealed partial class Recommendations(
    ListStore lists,
    CurrentModel current,
    Catalogue catalogue,
    PopularLists popular,
    CoPurchaseLists coPurchases,
    ContentLists content,
    ProductSelector selector,
    RecentlyShown recently,
    Objections objections,
    CustomerIdCache customerIds,
    ListUpdater updater,
    ListThrottle throttle,
    Tastes tastes,
    ResponsePublisher served,
    ResponseSampling sampling,
    TimeProvider clock)
{
    public async Task<Utf8Response> RecommendAsync(RecommendationRequest request)
    {
        var started = Stopwatch.GetTimestamp();
        throttle.RecordRequest();
        request = await WithCurrentIdAsync(request);
        var visitor = objections.UnlessObjecting(Visitor.From(request.CustomerId, request.AnonymousId));
        (request, var model) = ChooseModel(request, visitor);
        request = selector.WithGroups(request, model);
        var values = await lists.ReadAsync(model, visitor, GetSeeds(model, request));
        return Compose(await WithCartAsync(request, model, values), model, visitor, values, started);
    }

    private Utf8Response Compose(
        RecommendationRequest request, ServedModel? model, string? visitor, VisitorValues values, long started)
    {
        if (request.IsWithheld)
        {
            return Withhold(request, model, values, started);
        }

        var candidates = Candidates.Begin(catalogue.Count);
        var now = clock.GetUtcNow();
        var retrieval = selector.CreateRetrieval(request, model, values, candidates, now);
        var isSampled = !request.IsPreview && !request.IsInControlGroup && sampling.TryTake();
        var selected = selector.Select(request, retrieval, candidates, visitor, ranksPool: isSampled);
        var places = selected.Places;
        request.OnPage?.UnionWith(GetProducts(candidates.Items, places).Select(product => product.Group));
        if (visitor is not null && !values.IsUnavailable && IsStale(retrieval, model))
        {
            updater.Enqueue([visitor]);
        }

        var id = CreateId(request, model, candidates.Items, places, now);
        var head = CreateHead(request, model, values, selected.Matching, candidates.Items, places) with
        {
            Id = id.Write(),
            Now = now,
            Anchors = request.Anchors,
            Segment = retrieval.Segment?.Utf8Name,
        };
        if (!request.IsPreview)
        {
            Record(request, visitor, id, head, candidates.Items, places, isSampled ? selected.Ranked : [], started);
        }

        return ResponseWriter.Write(head, candidates.Items, places, retrieval.State);
    }

    // The empty response is recorded, because the visitor counts for the control group.
    private Utf8Response Withhold(RecommendationRequest request, ServedModel? model, VisitorValues values, long started)
    {
        var id = ResponseId.Create(request.Placement.Name, clock.GetUtcNow());
        var head = CreateHead(request, model, values, 0, [], []) with { Id = id.Write(), Filtered = default };
        if (!request.IsPreview)
        {
            Record(request, visitor: null, id, head, [], [], [], started);
        }

        return ResponseWriter.Write(head, [], [], default);
    }

    // Lists that are lost, or older than the last event, are rebuilt for the next request.
    private static bool IsStale(CandidateRetrieval retrieval, ServedModel? model) =>
        !retrieval.Activity.IsComplete || (model is not null && retrieval.List.Sequence < retrieval.State.Sequence);
}
