using System.Globalization;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Npgsql;

namespace Ecom.Analytics.Replay;

/// <summary>Reports the progress of the fill. The service is ready meanwhile.</summary>
internal sealed class LogFillCheck(LogFillStore fills) : IHealthCheck
{
    public async Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        try
        {
            var fill = await fills.ReadAsync(cancellationToken);
            return fill.Stage == LogFill.Finished
                ? HealthCheckResult.Healthy()
                : HealthCheckResult.Degraded(
                    string.Create(
                        CultureInfo.InvariantCulture, $"Reading existing {fill.Stage}: {fill.Messages:N0} messages."),
                    data: new Dictionary<string, object> { ["done"] = fill.Messages });
        }
        catch (Exception error) when (error is NpgsqlException or OperationCanceledException)
        {
            // PostgreSQL has its own check, and its outage must not look like a rebuild.
            return HealthCheckResult.Healthy();
        }
    }
}
