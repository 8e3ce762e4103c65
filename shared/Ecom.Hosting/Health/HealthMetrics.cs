using System.Diagnostics.Metrics;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Ecom.Hosting.Health;

/// <summary>Records the results of the periodic health checks, so that a scrape runs no check itself.</summary>
internal static class HealthMetrics
{
    private static readonly Meter _meter = new("Ecom.Health");

    private static readonly Gauge<double> _status = _meter.CreateGauge<double>(
        "ecom.health.status",
        "{status}",
        "The result of a health check: 1 is healthy, 0.5 degraded and 0 unhealthy. Attributes: `ecom.check`.");

    public static void Record(HealthReport report)
    {
        foreach (var (name, check) in report.Entries)
        {
            _status.Record(
                check.Status switch { HealthStatus.Healthy => 1, HealthStatus.Degraded => 0.5, _ => 0 },
                new KeyValuePair<string, object?>("ecom.check", name));
        }
    }
}
