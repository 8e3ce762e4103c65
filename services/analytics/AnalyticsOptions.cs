using Ecom.Hosting.Settings;
using Ecom.Webhooks;

namespace Ecom.Analytics;

/// <summary>The <c>Analytics</c> settings, which are validated at startup.</summary>
internal sealed class AnalyticsOptions
{
    public const string Section = "Analytics";

    /// <summary>
    /// How long messages are collected between two writes, unless there is a backlog. A shorter time shows orders
    /// sooner and uses more CPU.
    /// </summary>
    [DurationRange("00:00:00", "00:00:10")]
    public TimeSpan WriteInterval { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>How long a report waits for a response of another service before it goes on without it.</summary>
    [DurationRange("00:00:00.1", "00:10:00")]
    public TimeSpan PeerTimeout { get; init; } = TimeSpan.FromSeconds(3);

    /// <summary>How long reading the figures of a report may take. After that, the request fails with 503.</summary>
    [DurationRange("00:00:00.1", "00:10:00")]
    public TimeSpan StatsTimeout { get; init; } = TimeSpan.FromSeconds(25);

    /// <summary>
    /// Domains that are not referrals, such as your own, separated by commas. Subdomains are included.
    /// </summary>
    public string ExcludedReferrers { get; init; } = "";

    /// <summary>How webhooks are delivered.</summary>
    public WebhookOptions Webhooks { get; init; } = new();
}
