using System.Text.Json;
using Ecom.Contracts.Models;
using Ecom.Recommendation.Experiments;
using Ecom.Recommendation.Requests;

namespace Ecom.Recommendation.Rollouts;

/// <summary>Reads a rollout's promotion, and assigns visitors to its groups.</summary>
internal static class RolloutExtensions
{
    // Far from the salts of experiments, so that their arms are independent of a rollout's groups.
    private const ulong FirstSalt = 1UL << 48;

    public static ModelPromoted ReadPromotion(this Rollout rollout) =>
        JsonSerializer.Deserialize<ModelPromoted>(rollout.Promotion)! with { PromotedAt = rollout.PromotedAt };

    /// <summary>Returns the group of a randomisation unit. Each rollout draws its groups anew.</summary>
    public static RolloutGroup Assign(this Rollout rollout, long unit) =>
        new(rollout.Number, RunningExperiment.Draw(unit, FirstSalt + (ulong)rollout.Number) < rollout.Share);
}
