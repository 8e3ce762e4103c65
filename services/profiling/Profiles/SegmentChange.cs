using Ecom.Algorithms.Segmentation;
using Ecom.Contracts.Profiles;
using Ecom.Profiling.Segments;

namespace Ecom.Profiling.Profiles;

/// <summary>Assigns segments to updated profiles and creates the messages to publish.</summary>
internal static class SegmentChange
{
    /// <summary>
    /// Returns the profile with its segment under the current segmentation. A customer who has no orders, objects to
    /// profiling or is known for fraud gets no segment.
    /// </summary>
    public static CustomerProfile Assign(CustomerProfile profile, ServedSegments? segments, DateTimeOffset now)
    {
        if (profile.HasOptedOut || profile.IsKnownFraud || profile.RecencyDays is not { } days)
        {
            return profile with { Segment = null, SegmentVersion = null, SegmentSince = null };
        }

        if (segments is null)
        {
            return profile;
        }

        var rfm = new RfmValues(0, days, profile.Orders, profile.Kept) { AgeDays = profile.AgeDays };
        var signals = new SegmentSignals(
            (now - profile.LastSeenAt)?.TotalDays,
            profile.Predictions?.BuysWithin90Days,
            profile.Predictions?.Active,
            profile.Segment);
        var segment = segments.Model.Assign(rfm, signals).Name;
        return profile with
        {
            Segment = segment,
            SegmentVersion = segments.Version,
            SegmentSince = segment == profile.Segment ? profile.SegmentSince : now,
        };
    }

    /// <summary>
    /// Returns the messages for a batch of profiles: everything for live changes, and only the segment for others.
    /// </summary>
    public static IEnumerable<object> ToMessages(IReadOnlyList<ProfileChange> changes, DateTimeOffset now)
    {
        // Services that copy segments must also learn of a removal that was not live.
        var live = changes
            .Where(change => change.IsLive || change.HasLostSegment)
            .SelectMany(change => ToMessages(change.Before, change.After, now));
        var assigned = changes.Where(change => !change.IsLive && change.IsReassigned).Select(change => change.After)
            .Select(profile => (profile.CustomerId, profile.Segment!, profile.SegmentVersion!.Value));
        return live.Concat(SegmentMessages.Create(assigned, now));
    }

    /// <summary>
    /// Returns the messages for a live change. A first assignment, or a change caused by a new segmentation, is not
    /// reported as a move.
    /// </summary>
    public static IEnumerable<object> ToMessages(CustomerProfile before, CustomerProfile after, DateTimeOffset now)
    {
        yield return new CustomerProfileChanged
        {
            CustomerId = after.CustomerId,
            Segment = after.Segment,
            LastOrderAt = after.LastOrderAt,
            Orders = after.Orders,
            Spent = after.Kept,
            ChangedAt = now,
        };
        if (before.Segment is not { } left
            || after.Segment is not { } entered
            || left == entered
            || before.SegmentVersion != after.SegmentVersion)
        {
            yield break;
        }

        var version = after.SegmentVersion!.Value;
        yield return new CustomerLeftSegment
        {
            CustomerId = after.CustomerId,
            Segment = left,
            ModelVersion = version,
            LeftAt = now,
        };
        yield return new CustomerEnteredSegment
        {
            CustomerId = after.CustomerId,
            Segment = entered,
            ModelVersion = version,
            EnteredAt = now,
        };
    }
}
