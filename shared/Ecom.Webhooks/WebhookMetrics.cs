using System.Diagnostics.Metrics;
using Ecom.Hosting.Jobs;
using Microsoft.Extensions.Logging;

namespace Ecom.Webhooks;

/// <summary>Counts the webhooks that need attention, once a minute.</summary>
internal sealed class WebhookMetrics(WebhookStore webhooks, ILogger<WebhookMetrics> logger)
    : PollingCache("the state of webhooks", TimeSpan.FromMinutes(1), logger)
{
    private static readonly Meter _meter = new("Ecom.Webhooks");

    private static readonly Gauge<long> _failing = _meter.CreateGauge<long>(
        "ecom.webhooks.failing",
        "{webhook}",
        "Webhooks that are disabled, or have a pending delivery that failed four times.");

    // A stale count does not affect the service, so it is only logged.
    public override string? Failure => null;

    protected override async Task RefreshAsync(CancellationToken cancellation) =>
        _failing.Record(await webhooks.CountFailingAsync(cancellation));
}
