using System.Diagnostics;
using Ecom.Contracts.Recommendations;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Requests;
using Ecom.Recommendation.Responses;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Serving;

/// <summary>Records a served response for the metrics and for rotation.</summary>
internal sealed class ResponseRecorder(RecentlyShown recently, ResponsePublisher served)
{
    public void Record(
        RecommendationRequest request,
        string? visitor,
        ResponseId id,
        ResponseHead head,
        ReadOnlySpan<Candidate> candidates,
        ReadOnlySpan<int> places,
        ReadOnlySpan<int> sampled,
        long started)
    {
        if (request.IsPreview)
        {
            return;
        }

        Telemetry.Items.Add(request.Placement, candidates, places);
        if (visitor is not null && request.Placement.Rotation > 0)
        {
            recently.Add(visitor, GetProducts(candidates, places));
        }

        served.Add(new ServedResponse
        {
            Message = new ServedRecommendation
            {
                RecommendationId = head.Id,
                Placement = request.Placement.Name,
                CustomerId = request.CustomerId,
                ProductIds = GetIds(candidates, places),
                Propensities = request.Placement.Exploration > 0 ? GetPropensities(candidates, places) : null,
                ModelVersion = head.Model?.Generation.ModelVersion,
                Source = places.IsEmpty ? "none" : PlacementSources.GetName(candidates[places[0]].Source),
                Experiment = request.Arm?.Experiment,
                Arm = request.Arm?.Name,
                Propensity = request.Arm?.Propensity,
                ServedAt = id.ServedAt,
            },
            Id = id,
            AnonymousId = request.AnonymousId,
            Rollout = request.Rollout,
            Degraded = !head.DegradedBecause.IsEmpty,
            ControlExposure = request.ControlExposure,
            IsWithheld = request.IsWithheld,
            Elapsed = Stopwatch.GetElapsedTime(started),
            Candidates = sampled.IsEmpty ? null : GetIds(candidates, sampled),
            Sources = GetSources(candidates, sampled),
            Page = request.Page,
        });
    }

    private static string[] GetIds(ReadOnlySpan<Candidate> candidates, ReadOnlySpan<int> places)
    {
        var ids = new string[places.Length];
        for (var at = 0; at < places.Length; at++)
        {
            ids[at] = candidates[places[at]].Product.Id;
        }

        return ids;
    }

    private static string[] GetSources(ReadOnlySpan<Candidate> candidates, ReadOnlySpan<int> places)
    {
        var sources = places.IsEmpty ? [] : new string[places.Length];
        for (var at = 0; at < places.Length; at++)
        {
            sources[at] = PlacementSources.GetName(candidates[places[at]].Source);
        }

        return sources;
    }

    private static Product[] GetProducts(ReadOnlySpan<Candidate> candidates, ReadOnlySpan<int> places)
    {
        var products = new Product[places.Length];
        for (var at = 0; at < places.Length; at++)
        {
            products[at] = candidates[places[at]].Product;
        }

        return products;
    }

    private static double[] GetPropensities(ReadOnlySpan<Candidate> candidates, ReadOnlySpan<int> places)
    {
        var propensities = new double[places.Length];
        for (var at = 0; at < places.Length; at++)
        {
            propensities[at] = candidates[places[at]].Propensity;
        }

        return propensities;
    }
}
