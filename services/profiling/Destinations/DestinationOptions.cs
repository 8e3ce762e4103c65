using Ecom.Hosting.Settings;

namespace Ecom.Profiling.Destinations;

/// <summary>The <c>Profiling:Destinations</c> settings.</summary>
internal sealed class DestinationOptions
{
    /// <summary>How often destinations look for new contacts, unsubscribes and changed predictions.</summary>
    [DurationRange("00:00:01", "1.00:00:00")]
    public TimeSpan PollInterval { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>How long a destination may take to respond.</summary>
    [DurationRange("00:00:01", "00:05:00")]
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(20);
}
