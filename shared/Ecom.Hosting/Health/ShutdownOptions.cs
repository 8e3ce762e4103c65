using Ecom.Hosting.Settings;

namespace Ecom.Hosting.Health;

/// <summary>The settings for stopping a service.</summary>
internal sealed class ShutdownOptions
{
    public const string Section = "Shutdown";

    /// <summary>
    /// How long a service keeps serving after SIGTERM while it reports that it is not ready. The maximum is 5 minutes.
    /// </summary>
    [DurationRange("00:00:00", "00:05:00")]
    public TimeSpan Delay { get; set; }
}
