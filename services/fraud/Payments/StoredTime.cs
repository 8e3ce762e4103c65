namespace Ecom.Fraud.Payments;

/// <summary>Truncates timestamps to the microsecond precision of the database.</summary>
internal static class StoredTime
{
    /// <summary>
    /// Truncates a timestamp, so that values computed now equal those computed later from the stored row.
    /// </summary>
    public static DateTimeOffset Truncate(DateTimeOffset at) => at.AddTicks(-(at.Ticks % TimeSpan.TicksPerMicrosecond));
}
