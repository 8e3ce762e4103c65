using Ecom.Webhooks;

namespace Ecom.Analytics;

/// <summary>The <c>Analytics</c> settings, which are validated at startup.</summary>
internal sealed class AnalyticsOptions
{
    public const string Section = "Analytics";

    /// <summary>How webhooks are delivered.</summary>
    public WebhookOptions Webhooks { get; init; } = new();
}
