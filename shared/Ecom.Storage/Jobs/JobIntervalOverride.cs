using System.Globalization;

namespace Ecom.Storage.Jobs;

/// <summary>
/// Caps every job's interval at <c>ECOM_TEST_JOB_SECONDS</c>, so that benchmarks also exercise hourly jobs.
/// </summary>
internal static class JobIntervalOverride
{
    /// <summary>The name of the environment variable.</summary>
    public const string Variable = "ECOM_TEST_JOB_SECONDS";

    /// <param name="interval">The job's normal interval.</param>
    /// <param name="seconds">The value of the variable, or null if it is not set.</param>
    /// <exception cref="FormatException">The value is not a positive integer.</exception>
    public static TimeSpan Shorten(TimeSpan interval, string? seconds) =>
        seconds is null ? interval
        : int.TryParse(seconds, NumberStyles.None, CultureInfo.InvariantCulture, out var max) && max > 0
            ? TimeSpan.FromTicks(Math.Min(interval.Ticks, max * TimeSpan.TicksPerSecond))
            : throw new FormatException($"{Variable} must be a whole number of seconds above 0, or not set.");
}
