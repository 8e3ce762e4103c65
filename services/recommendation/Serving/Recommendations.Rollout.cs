using Ecom.Recommendation.Experiments;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Requests;
using Ecom.Recommendation.Rollouts;

namespace Ecom.Recommendation.Serving;

// Chooses the model version for a request.
internal sealed partial class Recommendations
{
    // During a rollout, the returned request has the visitor's group. Requests without a visitor, and those of
    // the control group, take no part.
    private (RecommendationRequest Request, ServedModel? Model) ChooseModel(
        RecommendationRequest request, string? visitor)
    {
        if (visitor is null || request.IsInControlGroup || current.Candidate is not var (rollout, candidate))
        {
            return (request, current.Served);
        }

        var unit = request.Unit ?? RunningExperiment.GetUnit(request.CustomerId, request.AnonymousId)!.Value;
        var group = rollout.Assign(unit);
        return (request with { Unit = unit, Rollout = group }, group.IsNewVersion ? candidate : current.Served);
    }
}
