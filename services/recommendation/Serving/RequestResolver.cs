using System.Data.Common;
using Ecom.Recommendation.Experiments;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Refresh;
using Ecom.Recommendation.Requests;
using Ecom.Recommendation.Rollouts;
using Ecom.Recommendation.Visitors;
using Ecom.Storage.Customers;

namespace Ecom.Recommendation.Serving;

/// <summary>A request with the visitor's key, the model that serves them, and their stored values.</summary>
internal readonly record struct ResolvedRequest(
    RecommendationRequest Request, string? Visitor, ServedModel? Model, VisitorValues Values = default!);

/// <summary>Finds the visitor and model of a request, and reads its lists with one round trip to Redis.</summary>
internal sealed class RequestResolver(
    ListStore lists,
    ListThrottle throttle,
    CurrentModel current,
    Catalogue catalogue,
    ProductSelector selector,
    Objections objections,
    CustomerIdCache customerIds)
{
    /// <summary>Returns a request with all that is needed to choose its products.</summary>
    public async ValueTask<ResolvedRequest> ResolveAsync(RecommendationRequest request)
    {
        var resolved = await IdentifyAsync(request);
        request = selector.WithGroups(resolved.Request, resolved.Model);
        var values = await ReadAsync(resolved.Model, resolved.Visitor, request);
        return await AddPageAsync(resolved with { Request = request, Values = values });
    }

    /// <summary>Finds the visitor and their model. During a rollout, the request also gets their group.</summary>
    public async ValueTask<ResolvedRequest> IdentifyAsync(RecommendationRequest request)
    {
        throttle.RecordRequest();
        request = await WithCurrentIdAsync(request);
        var visitor = objections.UnlessObjecting(Visitor.From(request.CustomerId, request.AnonymousId));
        if (visitor is null || request.IsInControlGroup || current.Candidate is not var (rollout, candidate))
        {
            return new(request, visitor, current.Served);
        }

        var unit = request.Unit ?? RunningExperiment.GetUnit(request.CustomerId, request.AnonymousId)!.Value;
        var group = rollout.Assign(unit);
        return new(
            request with { Unit = unit, Rollout = group }, visitor, group.IsNewVersion ? candidate : current.Served);
    }

    /// <summary>Returns a customer's request for the stable model.</summary>
    public ResolvedRequest IdentifyCustomer(RecommendationRequest request)
    {
        var (visitor, model) = (objections.UnlessObjecting(Visitor.Customer(request.CustomerId!)), current.Served);
        return new(selector.WithGroups(request, model), visitor, model);
    }

    /// <summary>Reads a visitor's values, and caches the similar products of the requests' seeds.</summary>
    public ValueTask<VisitorValues> ReadAsync(
        ServedModel? model, string? visitor, params ReadOnlySpan<RecommendationRequest> requests)
    {
        var positions = new List<int>();
        foreach (var request in model is null ? [] : requests)
        {
            for (var at = 0; at < request.Seeds.Count; at++)
            {
                if (model!.Model.GetPosition(request.Seeds[at]) is var position and >= 0)
                {
                    positions.Add(position);
                }
            }
        }

        return lists.ReadAsync(model, visitor, positions);
    }

    /// <summary>Gives a request without products the visitor's cart, and switches on the rules for its page.</summary>
    public async ValueTask<ResolvedRequest> AddPageAsync(ResolvedRequest resolved)
    {
        var request = resolved.Request;
        if (request is { Anchors.Count: 0, Placement.HasSeeds: true }
            && selector.GetCart(resolved.Values) is { Count: > 0 } cart)
        {
            // The similar products of its items are usually cached already.
            request = selector.WithGroups(request with { Seeds = cart }, resolved.Model);
            await ReadAsync(resolved.Model, visitor: null, request);
        }

        var rules = request.Rules.ForPage(request.Page, catalogue);
        return resolved with { Request = rules == request.Rules ? request : request with { Rules = rules } };
    }

    // Storefronts are served without the database too. A former id then gets what an unknown visitor gets.
    private async ValueTask<RecommendationRequest> WithCurrentIdAsync(RecommendationRequest request)
    {
        try
        {
            return request.CustomerId is { } id
                && await customerIds.ResolveAsync(id, CancellationToken.None) is var resolved && resolved != id
                    ? request with { CustomerId = resolved }
                    : request;
        }
        catch (DbException)
        {
            return request with { CustomerId = null, AnonymousId = null };
        }
    }
}
