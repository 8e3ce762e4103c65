using System.Globalization;

namespace Ecom.ServiceDefaults.Jobs;

/// <summary>
/// With <c>ECOM_TEST_JOB_SECONDS</c> no job waits longer than that between its looks, so a benchmark sees the hourly
/// ones too.
/// </summary>
internal static class JobHurry
{
    /// <summary>The variable's name.</summary>
    public const string Variable = "ECOM_TEST_JOB_SECONDS";

    /// <param name="interval">The job's own.</param>
    /// <param name="seconds">Value of the variable; null if it is not set.</param>
    /// <exception cref="FormatException">It is not a whole number above 0.</exception>
    public static TimeSpan Shorten(TimeSpan interval, string? seconds) =>
        seconds is null ? interval
        : int.TryParse(seconds, NumberStyles.None, CultureInfo.InvariantCulture, out var most) && most > 0
            ? TimeSpan.FromTicks(Math.Min(interval.Ticks, most * TimeSpan.TicksPerSecond))
            : throw new FormatException($"{Variable} must be a whole number of seconds above 0, or not set.");
}
