using System.Diagnostics;
using Ecom.Recommendation.Lists.Popular;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Refresh;
using Ecom.Recommendation.Requests;
using Ecom.Recommendation.Responses;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Serving.Rankings;

/// <summary>Ranks the caller's own list.</summary>
internal sealed class Ranker(
    RequestResolver resolver,
    Catalogue catalogue,
    PopularLists popular,
    Tastes tastes,
    ListUpdater updater,
    ResponseHeads heads,
    ResponseRecorder recorder,
    TimeProvider clock)
{
    public async Task<Utf8Response> RankAsync(RecommendationRequest request, RankingRequest ranking)
    {
        var started = Stopwatch.GetTimestamp();
        var (identified, visitor, model, _) = await resolver.IdentifyAsync(request);
        var values = await resolver.ReadAsync(model, visitor);
        if (visitor is not null && !values.IsUnavailable && new VisitorActivity(values.State).Length == 0)
        {
            updater.Enqueue([visitor]);
        }

        // The shop chose the products, so their clicks count neither for the model nor for its rollout.
        request = identified with { Unit = request.Unit, Rollout = null };
        return Rank(new(request, visitor, model, values), ranking, started);
    }

    private Utf8Response Rank(ResolvedRequest resolved, RankingRequest ranking, long started)
    {
        var (request, _, model, values) = resolved;
        var id = ResponseId.Create(request.Placement.Name, clock.GetUtcNow());
        var list = new OwnList(ranking.ProductIds!, catalogue, new VisitorState(values.State), id.ServedAt);
        var weight = request.IsWithheld ? 0 : ranking.Weight ?? RankingRequest.DefaultWeight;
        var taste = weight == 0 || request.IsInControlGroup
            ? null
            : tastes.Score(list.Products, values.State, model?.Model);
        var entries = list.Sort(taste, popular.Popular, weight);
        var head = heads.Create(resolved, 0, [], []) with
        {
            Id = id.Write(),
            Personalised = taste is not null,
        };
        if (!request.IsPreview)
        {
            var source = taste is null ? ListSource.Popular
                : request.CustomerId is null ? ListSource.Session
                : ListSource.Personal;
            var shown = entries.Take(ranking.PageSize ?? RankingRequest.DefaultPageSize)
                .Where(entry => entry.Product is not null)
                .Select(entry => new Candidate { Product = entry.Product!, Source = source, Propensity = 1 })
                .ToArray();
            int[] places = [.. Enumerable.Range(0, shown.Length)];
            recorder.Record(request with { IsWithheld = false }, visitor: null, id, head, shown, places, [], started);
        }

        return ResponseWriter.WriteRanking(head, entries, list.Duplicates);
    }
}
