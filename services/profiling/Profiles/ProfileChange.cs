namespace Ecom.Profiling.Profiles;

/// <summary>A profile before and after an update.</summary>
/// <param name="Before">The profile before the update, with its previous segment.</param>
/// <param name="After">The profile after the update.</param>
/// <param name="Cause">The cause of the update.</param>
internal sealed record ProfileChange(CustomerProfile Before, CustomerProfile After, ProfileCause Cause)
{
    /// <summary>Whether the change is a live event that other services may react to.</summary>
    public bool IsLive => Cause.IsLive;

    public bool HasLostSegment => Before.Segment is not null && After.Segment is null;

    /// <summary>Whether the customer has a segment that is new, or comes from another segmentation.</summary>
    public bool IsReassigned =>
        After.Segment is not null && (Before.Segment, Before.SegmentVersion) != (After.Segment, After.SegmentVersion);
}

/// <summary>
/// The cause of a profile update. No flag is set if the cause is the passing of time or a new segmentation.
/// </summary>
internal sealed record ProfileCause
{
    public required string CustomerId { get; init; }

    /// <summary>Whether there was a live event that other services may react to.</summary>
    public bool IsLive { get; init; }

    /// <summary>Whether there was a visit.</summary>
    public bool IsVisit { get; init; }

    /// <summary>Whether nothing but visits happened.</summary>
    public bool IsOnlyVisit { get; init; }

    /// <summary>Whether nothing but the model of the segments or clusters changed.</summary>
    public bool IsOnlyRegrouped { get; init; }

    /// <summary>Whether the customer granted or renewed a consent.</summary>
    public bool IsConsent { get; init; }

    /// <summary>Whether the customer is no longer known for fraud.</summary>
    public bool IsFraudReversed { get; init; }

    /// <summary>Whether all changes came from imported history.</summary>
    public bool IsImported { get; init; }
}
