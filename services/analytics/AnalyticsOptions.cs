using System.ComponentModel.DataAnnotations;

namespace Ecom.Analytics;

/// <summary>The <c>Analytics</c> settings, which are validated at startup.</summary>
internal sealed class AnalyticsOptions
{
    public const string Section = "Analytics";

    /// <summary>How long a report waits for a response of another service. The default is 3 seconds.</summary>
    [Range(typeof(TimeSpan), "00:00:00.1", "00:01:00")]
    public TimeSpan PeerTimeout { get; init; } = TimeSpan.FromSeconds(3);
}
