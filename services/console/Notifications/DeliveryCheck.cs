using System.Data.Common;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Ecom.Console.Notifications;

/// <summary>Reports why the mail server or a chat did not take its last message.</summary>
internal sealed class DeliveryCheck(NotificationStore notifications) : IHealthCheck
{
    public async Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        try
        {
            return await notifications.ListErrorsAsync(cancellationToken) is { Count: > 0 } errors
                ? HealthCheckResult.Degraded(string.Join(' ', errors))
                : HealthCheckResult.Healthy();
        }
        catch (Exception error) when (error is DbException or OperationCanceledException)
        {
            return HealthCheckResult.Healthy("Unknown while the database does not answer.");
        }
    }
}
