using System.Diagnostics;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Outcomes;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Refresh;
using Ecom.Recommendation.Requests;
using Ecom.Recommendation.Responses;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Serving;

/// <summary>Serves one placement, several for one visitor, or one for several customers.</summary>
internal sealed class Recommendations(
    RequestResolver resolver,
    Catalogue catalogue,
    CoPurchaseLists coPurchases,
    ProductSelector selector,
    ListUpdater updater,
    ResponseHeads heads,
    ResponseRecorder recorder,
    ResponseSampling sampling,
    TimeProvider clock)
{
    private const int MaxReservedPartners = 3;

    public async Task<Utf8Response> RecommendAsync(RecommendationRequest request)
    {
        var started = Stopwatch.GetTimestamp();
        return Compose(await resolver.ResolveAsync(request), started);
    }

    /// <summary>Serves requests of the same visitor from one read. No group is in two responses.</summary>
    public async Task<Utf8Response[]> RecommendAllAsync(RecommendationRequest[] requests)
    {
        var started = Stopwatch.GetTimestamp();
        var (first, visitor, model, _) = await resolver.IdentifyAsync(requests[0]);
        var onPage = new HashSet<Product>();
        var reserved = requests.SelectMany(GetBestPartners).ToHashSet();
        requests = Array.ConvertAll(requests, request => selector.WithGroups(request, model) with
        {
            CustomerId = first.CustomerId,
            AnonymousId = first.AnonymousId,
            Unit = request.Unit ?? first.Unit,
            Rollout = first.Rollout,
            OnPage = onPage,
            Reserved = reserved,
        });
        var values = await resolver.ReadAsync(model, visitor, requests);
        var responses = new Utf8Response[requests.Length];

        // Lists that may stay short choose first, because they cannot replace a product that another list has taken.
        foreach (var (at, request) in requests.Index().OrderBy(one => one.Item.Placement.UsesCatalogue))
        {
            responses[at] = Compose(await resolver.AddPageAsync(new(request, visitor, model, values)), started);
        }

        return responses;
    }

    /// <summary>Serves requests of different customers with the stable model, and builds missing lists first.</summary>
    /// <returns>Null if Redis is unavailable, because a mail cannot be corrected later.</returns>
    public async Task<Utf8Response[]?> RecommendEachAsync(
        RecommendationRequest[] requests, CancellationToken cancellation)
    {
        var identified = Array.ConvertAll(requests, resolver.IdentifyCustomer);
        var all = await Task.WhenAll(identified.Select(ReadAsync));
        if (all.Where(IsOutdated).Select(one => one.Visitor).OfType<string>().ToArray() is [_, ..] outdated)
        {
            await updater.BuildAsync(outdated, cancellation);
            all = await Task.WhenAll(identified.Select(ReadAsync));
        }

        if (Array.Exists(all, one => one.Values.IsUnavailable))
        {
            return null;
        }

        var responses = new Utf8Response[all.Length];
        foreach (var (at, resolved) in all.Index())
        {
            responses[at] = Compose(await resolver.AddPageAsync(resolved), started: 0);
        }

        return responses;

        async Task<ResolvedRequest> ReadAsync(ResolvedRequest one) =>
            one with { Values = await resolver.ReadAsync(one.Model, one.Visitor, one.Request) };

        static bool IsOutdated(ResolvedRequest one) => one.Values is { IsUnavailable: false } values
            && (!new VisitorActivity(values.State).IsComplete || (one.Model is not null
                && new CompactList(values.List).Sequence < new VisitorState(values.State).Sequence));
    }

    private Utf8Response Compose(ResolvedRequest resolved, long started)
    {
        var (request, visitor, model, values) = resolved;
        if (request.IsWithheld)
        {
            return Withhold(resolved, started);
        }

        var candidates = Candidates.Begin(catalogue.Count);
        var now = clock.GetUtcNow();
        var retrieval = selector.CreateRetrieval(request, model, values, candidates, now);
        var isSampled = !request.IsPreview && !request.IsInControlGroup && sampling.TryTake();
        var selected = selector.Select(request, retrieval, candidates, visitor, ranksPool: isSampled);
        var places = selected.Places;
        foreach (var place in places)
        {
            request.OnPage?.Add(candidates.Items[place].Product.Group);
        }

        if (visitor is not null && !values.IsUnavailable && IsStale(retrieval, model))
        {
            updater.Enqueue([visitor]);
        }

        var id = CreateId(request, model, candidates.Items, places, now);
        var head = heads.Create(resolved, selected.Matching, candidates.Items, places) with
        {
            Id = id.Write(),
            Now = now,
            Anchors = request.Anchors,
            Segment = retrieval.Segment?.Utf8Name,
        };
        var sampled = isSampled ? selected.Ranked : [];
        recorder.Record(request, visitor, id, head, candidates.Items, places, sampled, started);
        return ResponseWriter.Write(head, candidates.Items, places, retrieval.State);
    }

    // The empty response is recorded, because the visitor counts for the control group.
    private Utf8Response Withhold(ResolvedRequest resolved, long started)
    {
        var id = ResponseId.Create(resolved.Request.Placement.Name, clock.GetUtcNow());
        var head = heads.Create(resolved, 0, [], []) with { Id = id.Write(), Filtered = default };
        recorder.Record(resolved.Request, visitor: null, id, head, [], [], [], started);
        return ResponseWriter.Write(head, [], [], default);
    }

    private static ResponseId CreateId(
        RecommendationRequest request,
        ServedModel? model,
        ReadOnlySpan<Candidate> candidates,
        ReadOnlySpan<int> places,
        DateTimeOffset now)
    {
        var isFromModel = false;
        foreach (var place in places)
        {
            isFromModel |= candidates[place].IsFromModel;
        }

        return new ResponseId
        {
            Placement = request.Placement.Name,
            ModelVersion = isFromModel ? model?.Generation.ModelVersion ?? 0 : 0,
            Experiment = request.Arm?.ExperimentNumber ?? 0,
            Arm = request.Arm?.Index ?? 0,
            Unit = request is { Arm: null, Rollout: null } ? 0 : request.Unit.GetValueOrDefault(),
            ServedAt = now,
        };
    }

    // Lists that are lost, or older than the last event, are rebuilt for the next request.
    private static bool IsStale(CandidateRetrieval retrieval, ServedModel? model) =>
        !retrieval.Activity.IsComplete || (model is not null && retrieval.List.Sequence < retrieval.State.Sequence);

    // Few products have enough evidence, and an earlier list of similar products would usually take them all.
    private IEnumerable<Product> GetBestPartners(RecommendationRequest request) =>
        request is { Placement.Chain: [ListSource.BoughtTogether, ..], Filter: null }
            ? request.Seeds.SelectMany(seed => coPurchases.GetPartners(seed).Take(MaxReservedPartners))
                .OrderByDescending(pair => pair.Score).Select(pair => pair.Product.Group)
                .Take(Math.Min(request.Count, MaxReservedPartners))
            : [];
}
