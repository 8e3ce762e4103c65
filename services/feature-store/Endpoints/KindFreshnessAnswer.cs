namespace Ecom.FeatureStore.Endpoints;

/// <summary>The newest event of one kind.</summary>
/// <param name="Kind">The kind of event.</param>
/// <param name="EventAt">The time at which the event happened.</param>
/// <param name="EventAgeSeconds">The seconds since it happened.</param>
/// <param name="RecordedAt">The time at which it was recorded.</param>
/// <param name="RecordedAgeSeconds">The seconds since it was recorded.</param>
internal sealed record KindFreshnessAnswer(
    string Kind, DateTimeOffset EventAt, double EventAgeSeconds, DateTimeOffset RecordedAt, double RecordedAgeSeconds);
