using System.Collections.Frozen;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Requests;

namespace Ecom.Recommendation.Experiments;

/// <summary>
/// The running control group. It is an experiment on all placements, whose first arm gets nothing or bestsellers.
/// </summary>
internal sealed class ControlGroup
{
    /// <summary>The placement of its experiment, which is not a valid name of a placement.</summary>
    public const string AllPlacements = "*";

    private readonly RunningExperiment _experiment;
    private readonly bool _showsNothing;
    private readonly FrozenDictionary<string, Placement> _bestsellers;

    public ControlGroup(Experiment experiment, IEnumerable<StoredPlacement> placements)
    {
        _experiment = new RunningExperiment(experiment, new PlacementSettings().ToPlacement(AllPlacements, 0), []);
        _showsNothing = _experiment.Control.Name == ControlGroupSettings.Nothing;
        _bestsellers = placements.Select(ToBestsellers).ToFrozenDictionary(one => one.Name, StringComparer.Ordinal);
    }

    public bool Contains(long unit) => _experiment.FindArm(unit)!.Index == 0;

    /// <summary>Assigns the request's visitor, and changes the request if they are in the group.</summary>
    public RecommendationRequest Apply(RecommendationRequest request)
    {
        if (RunningExperiment.GetUnit(request.CustomerId, request.AnonymousId) is not { } unit)
        {
            return request;
        }

        return Contains(unit)
            ? request with
            {
                ControlExposure = new Exposure(_experiment.Number, unit, Arm: 0),

                // Bestsellers would be wrong under a heading such as "Recently viewed".
                IsWithheld = _showsNothing || request.Placement.IsClosed,
                Placement = _bestsellers.GetValueOrDefault(request.Placement.Name, request.Placement),
            }
            : request with { ControlExposure = new Exposure(_experiment.Number, unit, Arm: 1) };
    }

    private static Placement ToBestsellers(StoredPlacement placement) => (placement.Settings with
    {
        Sources = [PlacementSources.GetName(ListSource.Popular)],
        Fallback = [],
        Mix = false,
        Diversity = 0,
        Exploration = 0,
        Rotation = 0,
        ExcludeBought = false,
        ExcludeSeen = false,
    }).ToPlacement(placement.Name, placement.Version);
}
