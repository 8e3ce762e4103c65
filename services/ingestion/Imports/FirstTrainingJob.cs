using Ecom.Import.Sending;
using Ecom.Messaging;
using Ecom.Storage.Jobs;

namespace Ecom.Ingestion.Imports;

/// <summary>
/// Announces an imported history once the services have processed it, so that the first models learn from all of it.
/// </summary>
internal sealed class FirstTrainingJob(
    FirstTrainingStore requests,
    Outbox outbox,
    IHttpClientFactory clients,
    IConfiguration configuration,
    TimeProvider clock,
    Leases leases,
    ILogger<FirstTrainingJob> logger) : LeasedJob("first-training", TimeSpan.FromSeconds(2), leases, logger)
{
    // A message is briefly uncounted while it moves, so one empty reading is not enough.
    private const int QuietReadings = 3;

    // The backlog of a busy shop is never empty, and a service may be switched off.
    private static readonly TimeSpan _stallTimeout = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan _pause = TimeSpan.FromMilliseconds(500);
    private static readonly string[] _services = ["FeatureStore", "Training", "Forecasting", "Profiling", "Fraud"];

    public override IReadOnlyList<string> Tables => ["training_requests", "imports"];

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        if (await requests.FindAsync(cancellation) is not { } requestedAt)
        {
            return;
        }

        var (lowest, lowestAt) = (long.MaxValue, clock.GetTimestamp());
        for (var quiet = 0; quiet < QuietReadings && clock.GetElapsedTime(lowestAt) < _stallTimeout;)
        {
            await Task.Delay(_pause, cancellation);

            // The queues grow for as long as the history leaves the outbox.
            var unsent = await outbox.ReadBacklogAsync(cancellation);
            var isSending = unsent.Rows > 0 && clock.GetUtcNow().AddSeconds(-unsent.OldestSeconds - 1) <= requestedAt;
            var left = isSending ? long.MaxValue
                : (await Task.WhenAll(_services.Select(service => CountWaitingAsync(service, cancellation)))).Sum();
            quiet = left == 0 ? quiet + 1 : 0;
            (lowest, lowestAt) = isSending || left < lowest ? (left, clock.GetTimestamp()) : (lowest, lowestAt);
        }

        await requests.PublishAsync(requestedAt, cancellation);
    }

    // The backlog of an unavailable service is unknown, so it does not count as empty.
    private async Task<long> CountWaitingAsync(string service, CancellationToken cancellation)
    {
        if (configuration[$"Services:{service}"] is not { } address)
        {
            return 0;
        }

        using var http = clients.CreateClient();
        var readiness = new Uri($"{address.TrimEnd('/')}/health/ready");
        return ServiceBacklog.CountQueued(await ServiceBacklog.ReadAsync(http, readiness, cancellation));
    }
}
