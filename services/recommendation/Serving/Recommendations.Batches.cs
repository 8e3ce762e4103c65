using System.Diagnostics;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Requests;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Serving;

// Serves several placements for one visitor, or one placement for several customers.
internal sealed partial class Recommendations
{
    private const int MaxReservedPartners = 3;

    /// <summary>Serves requests of the same visitor from one read. No group is in two responses.</summary>
    public async Task<Utf8Response[]> RecommendAllAsync(RecommendationRequest[] requests)
    {
        var started = Stopwatch.GetTimestamp();
        throttle.RecordRequest();
        var first = await WithCurrentIdAsync(requests[0]);
        var visitor = objections.UnlessObjecting(Visitor.From(first.CustomerId, first.AnonymousId));
        (first, var model) = ChooseModel(first, visitor);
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
        var values = await lists.ReadAsync(model, visitor, [.. requests.SelectMany(one => GetSeeds(model, one))]);
        var responses = new Utf8Response[requests.Length];

        // Closed lists choose first, because they cannot replace a product that another list has taken.
        foreach (var (at, request) in requests.Index().OrderBy(one => !one.Item.Placement.IsClosed))
        {
            responses[at] = Compose(await WithCartAsync(request, model, values), model, visitor, values, started);
        }

        return responses;
    }

    /// <summary>Serves requests of different customers with the stable model, and builds missing lists first.</summary>
    /// <returns>Null if Redis is unavailable, because a mail cannot be corrected later.</returns>
    public async Task<Utf8Response[]?> RecommendEachAsync(
        RecommendationRequest[] requests, CancellationToken cancellation)
    {
        var model = current.Served;
        requests = Array.ConvertAll(requests, request => selector.WithGroups(request, model));
        var visitors = Array.ConvertAll(requests, one => objections.UnlessObjecting(Visitor.Customer(one.CustomerId!)));
        var values = await ReadAsync();
        if (values.Where(IsOutdated).Select(one => one.Visitor).OfType<string>().ToArray() is [_, ..] outdated)
        {
            await updater.BuildAsync(outdated, cancellation);
            values = await ReadAsync();
        }

        if (Array.Exists(values, one => one.IsUnavailable))
        {
            return null;
        }

        var responses = new Utf8Response[requests.Length];
        foreach (var (at, request) in requests.Index())
        {
            var seeded = await WithCartAsync(request, model, values[at]);
            responses[at] = Compose(seeded, model, visitors[at], values[at], started: 0);
        }

        return responses;

        Task<VisitorValues[]> ReadAsync() => Task.WhenAll(
            requests.Select((request, at) => lists.ReadAsync(model, visitors[at], GetSeeds(model, request)).AsTask()));

        bool IsOutdated(VisitorValues one) =>
            !one.IsUnavailable && (!new VisitorActivity(one.State).IsComplete || IsListBehind(one));

        bool IsListBehind(VisitorValues one) =>
            model is not null && new CompactList(one.List).Sequence < new VisitorState(one.State).Sequence;
    }

    // Few products have enough evidence, and an earlier list of similar products would usually take them all.
    private IEnumerable<Product> GetBestPartners(RecommendationRequest request) =>
        request is { Placement.Chain: [ListSource.BoughtTogether, ..], Filter: null }
            ? request.Seeds.SelectMany(seed => coPurchases.GetPartners(seed).Take(MaxReservedPartners))
                .OrderByDescending(pair => pair.Score).Select(pair => pair.Product.Group)
                .Take(Math.Min(request.Count, MaxReservedPartners))
            : [];
}
