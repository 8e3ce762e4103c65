namespace Ecom.Cli.Import;

/// <summary>Moves a history to the present by whole weeks, so that weekdays are preserved.</summary>
internal static class WeekShift
{
    /// <returns>
    /// A whole number of weeks, possibly negative, that moves the last event into the past seven days.
    /// </returns>
    public static TimeSpan ToPresent(DateTimeOffset lastEvent, DateTimeOffset now) =>
        TimeSpan.FromDays(7 * Math.Floor((now - lastEvent).TotalDays / 7));
}
