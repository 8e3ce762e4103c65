using System.Diagnostics.Metrics;

namespace Ecom.Analytics;

/// <summary>The metrics of the analytics service.</summary>
internal static class Telemetry
{
    private static readonly Meter _meter = new("Ecom.Analytics");

    public static readonly Counter<long> WebhookAttempts = _meter.CreateCounter<long>(
        "ecom.analytics.webhooks.attempts",
        "{attempt}",
        "Attempts to deliver a webhook. Attributes: `ecom.analytics.result` (delivered, retry, dead).");
}
