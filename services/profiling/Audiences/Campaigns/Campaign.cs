using System.Text.Json.Serialization;

namespace Ecom.Profiling.Audiences.Campaigns;

/// <summary>A message to an audience, whose effect is measured against a control group.</summary>
internal sealed record Campaign
{
    public const string Scheduled = "scheduled";
    public const string Finished = "finished";
    public const string Cancelled = "cancelled";

    /// <summary>The days after the window in which late orders and refunds still change the result.</summary>
    public const int SettlingDays = 30;

    public required Guid CampaignId { get; init; }

    public required string Name { get; init; }

    public required Guid AudienceId { get; init; }

    public required string AudienceName { get; init; }

    /// <summary>One of scheduled, running, finished and cancelled.</summary>
    public required string Status { get; init; }

    /// <summary>When the members are frozen and the window starts.</summary>
    public required DateTimeOffset SendAt { get; init; }

    /// <summary>When the window ends.</summary>
    public required DateTimeOffset EndsAt { get; init; }

    /// <summary>The length of the window in days.</summary>
    public double WindowDays => Math.Round((EndsAt - SendAt).TotalDays, 6);

    /// <summary>The share of the audience that is held out, from 0.01 to 0.5.</summary>
    public required double ControlShare { get; init; }

    /// <summary>Whether the audience was large enough when the campaign was saved.</summary>
    public required SizeCheck SizeCheck { get; init; }

    public required string CreatedBy { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }

    public DateTimeOffset? CancelledAt { get; init; }

    /// <summary>When the control group was drawn. Until then it is null, and the members cannot be exported.</summary>
    public DateTimeOffset? FilledAt { get; init; }

    /// <summary>When the result was last computed.</summary>
    public DateTimeOffset? MeasuredAt { get; init; }

    /// <summary>Whether the result can no longer change. The members are then deleted.</summary>
    public bool IsFinal { get; init; }

    /// <summary>The comparison of both groups. Null before the first count, or if it was cancelled unsent.</summary>
    public CampaignResult? Result => Members is null || Control is null || CancelledAt < SendAt
        ? null
        : CampaignResult.Compute(Members, Control, Status);

    [JsonIgnore]
    public GroupTotals? Members { get; init; }

    [JsonIgnore]
    public GroupTotals? Control { get; init; }
}
