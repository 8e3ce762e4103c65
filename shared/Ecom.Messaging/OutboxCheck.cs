using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Ecom.Messaging;

/// <summary>Reports how many messages are waiting in the outbox and for how long.</summary>
internal sealed class OutboxCheck(Outbox outbox) : IHealthCheck
{
    private const double SlowSeconds = 30;

    public async Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        var backlog = await outbox.ReadBacklogAsync(cancellationToken);
        var data = new Dictionary<string, object>
        {
            ["rows"] = backlog.Rows,
            ["oldestSeconds"] = backlog.OldestSeconds,
        };
        return backlog.OverdueSeconds > SlowSeconds
            ? HealthCheckResult.Degraded("Messages have waited in the outbox for too long.", data: data)
            : HealthCheckResult.Healthy(data: data);
    }
}
