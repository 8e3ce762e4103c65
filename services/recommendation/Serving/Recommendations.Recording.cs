using System.Diagnostics;
using Ecom.Contracts.Recommendations;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Products;
using Ecom.Recommendation.Requests;
using Ecom.Recommendation.Responses;

namespace Ecom.Recommendation.Serving;

// Describes a response for the caller, and records it for the metrics.
internal sealed partial class Recommendations
{
    private ResponseHead CreateHead(
        RecommendationRequest request,
        ServedModel? model,
        VisitorValues values,
        int matching,
        ReadOnlySpan<Candidate> candidates,
        ReadOnlySpan<int> places) => new()
        {
            Placement = request.Placement.Utf8Name,
            Arm = request.Arm,
            IsInControlGroup = request.IsInControlGroup,
            Personalised = IsPersonal(candidates, places),
            Model = model,
            ModelAgeSeconds = model?.Generation.SwitchedAt is { } at
                ? Math.Max(0, (clock.GetUtcNow() - at).TotalSeconds)
                : 0,
            DegradedBecause = values.IsUnavailable ? "redis_away"u8
                : model is null ? "no_model"u8
                : current.IsLost ? "lists_lost"u8
                : default,
            Filtered = request.Filter is null ? default
                : matching >= request.Count ? "kept"u8
                : !request.Strict ? "relaxed"u8
                : matching > 0 ? "short"u8
                : "empty"u8,
            Matching = Math.Min(matching, request.Count),
            Cursor = request.Cursor,
            Unavailable = FindUnavailable(request.Anchors),
            Format = request.Format,
            FilterError = request.Filter?.Error,
            Ignored = request.Ignored,
        };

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

    private void Record(
        RecommendationRequest request,
        string? visitor,
        ResponseId id,
        ResponseHead head,
        ReadOnlySpan<Candidate> candidates,
        ReadOnlySpan<int> places,
        ReadOnlySpan<int> sampled,
        long started)
    {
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

    private static bool IsPersonal(ReadOnlySpan<Candidate> candidates, ReadOnlySpan<int> places)
    {
        foreach (var place in places)
        {
            if (candidates[place].Source
                is ListSource.Personal or ListSource.Session or ListSource.RecentlyViewed or ListSource.BuyAgain)
            {
                return true;
            }
        }

        return false;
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
