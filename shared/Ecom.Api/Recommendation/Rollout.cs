using System.Text.Json.Serialization;
using static System.FormattableString;

namespace Ecom.Api.Recommendation;

/// <summary>The test of a promoted version on a share of visitors, against the version that the others get.</summary>
public sealed record Rollout
{
    public const double MaxFalseAlarmRate = 0.01;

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
    public double FalseAlarmRate { get; } = MaxFalseAlarmRate;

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

    /// <summary>The message that promoted the version, as JSON.</summary>
    [JsonIgnore]
    public string Promotion { get; init; } = "";
}

/// <summary>The values of <see cref="Rollout.State"/>.</summary>
public static class RolloutStates
{
    public const string Waiting = "waiting";
    public const string Running = "running";
    public const string Completed = "completed";
    public const string RolledBack = "rolled-back";
    public const string Skipped = "skipped";
    public const string Superseded = "superseded";
}

/// <summary>How promoted versions of the recommendation model are rolled out.</summary>
/// <example>{"enabled": true, "share": 0.2, "maxHours": 168, "lossToDetect": 0.2}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record RolloutSettings
{
    /// <summary>Whether a version is tested on a share of visitors before all of them get it.</summary>
    public required bool Enabled { get; set; }

    /// <summary>The share of visitors who get the new version during the test, from 0.05 to 0.5. Default 0.2.</summary>
    public double Share { get; set; } = 0.2;

    /// <summary>
    /// The hours after which an undecided rollout is completed, from 1 to 720. Default 168. A version that looks worse
    /// is tested for up to three times as long.
    /// </summary>
    public int MaxHours { get; set; } = 168;

    /// <summary>The relative fall in the click rate to detect, from 0.05 to 0.9. Default 0.2.</summary>
    public double LossToDetect { get; set; } = 0.2;
}

/// <summary>Whether the shop has enough traffic to test a new version with its rollout settings.</summary>
public sealed record RolloutTraffic
{
    /// <summary>The number of past days that the estimate is based on.</summary>
    public const int Days = 7;

    /// <summary>The number of recommendation responses in the last 7 days.</summary>
    public required long Responses { get; init; }

    /// <summary>The number of visitors who clicked a recommendation in the last 7 days.</summary>
    public required long Clicked { get; init; }

    /// <summary>The hours of traffic that the estimate is based on. With fewer than 24, it is rough.</summary>
    public required int ObservedHours { get; init; }

    /// <summary>The number of visitors who are expected to click within the maximum duration.</summary>
    public required long ExpectedClicked { get; init; }

    /// <summary>The number of clicking visitors with which the loss is detected at least 4 times out of 5.</summary>
    public required long RequiredClicked { get; init; }

    /// <summary>If false, all visitors get a promoted version at once.</summary>
    public bool IsSufficient => ExpectedClicked >= RequiredClicked;

    /// <summary>The conclusion in words.</summary>
    public string Summary => IsSufficient ? Describe() : $"{Describe()} The offline evaluation decides.";

    private string Describe()
    {
        var needs = Invariant($"needs {RequiredClicked:N0} visitors who click");
        if (Clicked == 0)
        {
            var missing = Responses == 0 ? "recommendations were requested" : "clicks were reported";
            return Invariant($"No {missing} in the last {Days} days, and a test {needs}.");
        }

        var isRough = ObservedHours < 24;
        var verdict = !IsSufficient ? "is too little" : isRough ? "may be enough" : "is enough";
        return $"There {verdict} traffic for a test. It {needs}, "
            + Invariant($"and about {ExpectedClicked:N0} are expected in time.")
            + (isRough ? Invariant($" This is a rough estimate from {Clicked:N0} in less than a day.") : "");
    }
}
