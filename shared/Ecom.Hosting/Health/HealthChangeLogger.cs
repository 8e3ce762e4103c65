using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Logging;

namespace Ecom.Hosting.Health;

/// <summary>Logs each change of a health check's status once, regardless of how often health is requested.</summary>
internal sealed partial class HealthChangeLogger(ILogger<HealthChangeLogger> logger)
{
    private readonly Dictionary<string, (HealthStatus Status, bool IsCertificate)> _known = [];

    public void LogChanges(HealthReport report)
    {
        foreach (var (name, check) in report.Entries)
        {
            // A server that returns from an outage with a bad certificate keeps its status, but needs another fix.
            var state = (check.Status, check.Description?.Contains("certificate", StringComparison.Ordinal) == true);
            if (_known.GetValueOrDefault(name, (HealthStatus.Healthy, false)) == state)
            {
                continue;
            }

            _known[name] = state;
            if (check.Status == HealthStatus.Healthy)
            {
                LogHealthy(name);
            }
            else
            {
                LogStatusChanged(name, check.Status, check.Description ?? check.Exception?.Message);
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Check {Check} is {Status}: {Reason}")]
    private partial void LogStatusChanged(string check, HealthStatus status, string? reason);

    [LoggerMessage(Level = LogLevel.Information, Message = "Check {Check} is healthy again")]
    private partial void LogHealthy(string check);
}
