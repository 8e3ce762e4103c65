namespace Ecom.Profiling.Storage;

/// <summary>A profile before and after an update.</summary>
/// <param name="Before">Before, with the segment of then.</param>
/// <param name="After">After.</param>
/// <param name="Cause">Why it was updated.</param>
internal sealed record ProfileChange(CustomerProfile Before, CustomerProfile After, ProfileCause Cause)
{
    /// <summary>Whether something happened in the shop that others may act on.</summary>
    public bool IsLive => Cause.IsLive;
}

/// <summary>Why a profile is updated; none of these if time went by, or the segmentation changed.</summary>
internal sealed record ProfileCause
{
    public required string CustomerId { get; init; }

    /// <summary>Whether something happened in the shop that others may act on.</summary>
    public bool IsLive { get; init; }

    /// <summary>Whether there was a visit.</summary>
    public bool IsVisit { get; init; }

    /// <summary>Whether the customer consented to something again.</summary>
    public bool IsConsent { get; init; }

    /// <summary>Whether there was nothing but imported history.</summary>
    public bool IsImported { get; init; }
}
