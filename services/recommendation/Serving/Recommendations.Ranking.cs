using System.Diagnostics;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Requests;
using Ecom.Recommendation.Responses;
using Ecom.Recommendation.Serving.Rankings;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Serving;

// Ranks the caller's own list.
internal sealed partial class Recommendations
{
    public async Task<Utf8Response> RankAsync(RecommendationRequest request, RankingRequest ranking)
    {
        var started = Stopwatch.GetTimestamp();
        throttle.RecordRequest();
        request = await WithCurrentIdAsync(request);
        var visitor = objections.UnlessObjecting(Visitor.From(request.CustomerId, request.AnonymousId));

        // The shop chose the products, so their clicks count neither for the model nor for its rollout.
        var model = ChooseModel(request, visitor).Model;
        var values = await lists.ReadAsync(model, visitor, []);
        if (visitor is not null && !values.IsUnavailable && new VisitorActivity(values.State).Length == 0)
        {
            updater.Enqueue([visitor]);
        }

        return Rank(request, ranking, model, values, started);
    }

    private Utf8Response Rank(
        RecommendationRequest request, RankingRequest ranking, ServedModel? model, VisitorValues values, long started)
    {
        var id = ResponseId.Create(request.Placement.Name, clock.GetUtcNow());
        var list = new OwnList(ranking.ProductIds!, catalogue, new VisitorState(values.State), id.ServedAt);
        var weight = request.IsWithheld ? 0 : ranking.Weight ?? RankingRequest.DefaultWeight;
        var taste = weight == 0 || request.IsInControlGroup
            ? null
            : tastes.Score(list.Products, values.State, model?.Model);
        var entries = list.Sort(taste, popular.Popular, weight);
        var head = CreateHead(request, model, values, 0, [], []) with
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
            Record(request with { IsWithheld = false }, visitor: null, id, head, shown, places, [], started);
        }

        return ResponseWriter.WriteRanking(head, entries, list.Duplicates);
    }
}
