using Ecom.Hosting.Health;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Logging;

namespace Ecom.UnitTests.Hosting;

public sealed class HealthChangeLoggerTests : ILogger<HealthChangeLogger>
{
    private readonly List<string> _lines = [];

    [Fact]
    public void A_state_is_reported_once_however_often_it_is_seen()
    {
        var changes = new HealthChangeLogger(this);
        HealthStatus[] seen =
        [
            HealthStatus.Healthy, HealthStatus.Degraded, HealthStatus.Degraded, HealthStatus.Degraded,
            HealthStatus.Healthy, HealthStatus.Healthy,
        ];
        foreach (var status in seen)
        {
            var entry = new HealthReportEntry(status, "Messages wait.", TimeSpan.Zero, exception: null, data: null);
            var entries = new Dictionary<string, HealthReportEntry> { ["outbox"] = entry };
            changes.LogChanges(new HealthReport(entries, TimeSpan.Zero));
        }

        Assert.Equal(["Check outbox is Degraded: Messages wait.", "Check outbox is healthy again"], _lines);
    }

    IDisposable? ILogger.BeginScope<TState>(TState state) => null;

    bool ILogger.IsEnabled(LogLevel logLevel) => true;

    void ILogger.Log<TState>(
        LogLevel logLevel,
        EventId eventId,
        TState state,
        Exception? exception,
        Func<TState, Exception?, string> formatter) => _lines.Add(formatter(state, exception));
}
