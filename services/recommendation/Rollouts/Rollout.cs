using System.Text.Json;
using System.Text.Json.Serialization;
using Ecom.Contracts.Models;
using Ecom.Recommendation.Experiments;
using Ecom.Recommendation.Requests;

namespace Ecom.Recommendation.Rollouts;

/// <summary>The test of a promoted version on a share of visitors, against the version that the others get.</summary>
internal sealed record Rollout
{
    // Far from the salts of experiments, so that their arms are independent of a rollout's groups.
    private const ulong FirstSalt = 1UL << 48;

    /// <summary>The sequential number of the rollout.</summary>
    public int Number { get; init; }

    /// <summary>The new version of the model.</summary>
    public int Version { get; init; }

    /// <summary>The version that it is compared with.</summary>
    public int PreviousVersion { get; init; }

    /// <summary>One of waiting, running, completed, rolled-back, skipped and superseded.</summary>
    public string State { get; init; } = RolloutStates.Waiting;

    /// <summary>Why the rollout is in its state.</summary>
    public string Verdict { get; init; } = "";

    /// <summary>The share of visitors who get the new version, from 0 to 1.</summary>
    public double Share { get; init; }

    /// <summary>The hours after its start at which the rollout is completed if it is undecided.</summary>
    public int MaxHours { get; init; }

    /// <summary>The relative fall in the click rate that the test is designed to detect, from 0 to 1.</summary>
    public double LossToDetect { get; init; }

    /// <summary>The maximum probability that a version that is as good as the previous one is rolled back.</summary>
    public double FalseAlarmRate { get; } = RolloutAnalysis.FalseAlarmRate;

    /// <summary>The number of visitors who were assigned to the new version.</summary>
    public long Visitors { get; init; }

    /// <summary>The number of the new version's visitors who clicked a recommendation.</summary>
    public long Clicked { get; init; }

    /// <summary>The share of the new version's visitors who clicked, or null without visitors.</summary>
    public double? ClickRate => Visitors == 0 ? null : (double)Clicked / Visitors;

    /// <summary>The number of visitors who were assigned to the previous version.</summary>
    public long PreviousVisitors { get; init; }

    /// <summary>The number of the previous version's visitors who clicked a recommendation.</summary>
    public long PreviousClicked { get; init; }

    /// <summary>The share of the previous version's visitors who clicked, or null without visitors.</summary>
    public double? PreviousClickRate => PreviousVisitors == 0 ? null : (double)PreviousClicked / PreviousVisitors;

    public DateTimeOffset PromotedAt { get; init; }

    public DateTimeOffset? StartedAt { get; init; }

    public DateTimeOffset? EndedAt { get; init; }

    /// <summary>The <see cref="ModelPromoted"/> as JSON.</summary>
    [JsonIgnore]
    public string Promotion { get; init; } = "";

    public ModelPromoted ReadPromotion() =>
        JsonSerializer.Deserialize<ModelPromoted>(Promotion)! with { PromotedAt = PromotedAt };

    /// <summary>Returns the group of a randomisation unit. Each rollout draws its groups anew.</summary>
    public RolloutGroup Assign(long unit) =>
        new(Number, RunningExperiment.Draw(unit, FirstSalt + (ulong)Number) < Share);
}

/// <summary>The values of <see cref="Rollout.State"/>.</summary>
internal static class RolloutStates
{
    public const string Waiting = "waiting";
    public const string Running = "running";
    public const string Completed = "completed";
    public const string RolledBack = "rolled-back";
    public const string Skipped = "skipped";
    public const string Superseded = "superseded";
}
