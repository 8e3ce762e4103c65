using Ecom.Ingestion.Connectors.Deliveries;
using Ecom.Ingestion.Connectors.Holds;
using Ecom.Ingestion.Customers;
using Ecom.Ingestion.DataHealth;
using Ecom.Storage.Jobs;
using Microsoft.Extensions.Options;

namespace Ecom.Ingestion.Retention;

/// <summary>Deletes data that is older than the <c>Keep…Days</c> settings allow.</summary>
internal sealed partial class RetentionJob(
    RetentionStore retention,
    DeliveryLogStore deliveries,
    HoldStore holds,
    SenderStore senders,
    ContactStore contacts,
    IOptions<IngestionOptions> options,
    TimeProvider clock,
    Leases leases,
    ILogger<RetentionJob> logger)
    : LeasedJob("retention", TimeSpan.FromHours(1), leases, logger)
{
    private const int HoursBetweenTables = 2;

    /// <summary>Prunes rejections, then log partitions, then the given key tables.</summary>
    public async Task PruneAsync(IEnumerable<string> keys, CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        var keep = options.Value;
        var rejections = await retention.PruneRejectionsAsync(now.AddDays(-keep.KeepRejectionsDays), cancellation);
        await deliveries.PruneAsync(now.AddDays(-keep.Connectors.KeepDays), cancellation);
        var endOfLog = keep.KeepLogDays == 0 ? (DateTimeOffset?)null : now.AddDays(-keep.KeepLogDays);
        IReadOnlyList<string> days = endOfLog is { } end
            ? await retention.DropDaysAsync(DateOnly.FromDateTime(end.UtcDateTime), cancellation)
            : [];
        var pruned = 0L;
        foreach (var table in keys)
        {
            pruned += await retention.PruneKeysAsync(table, now.AddDays(-keep.KeepKeysDays), cancellation);
        }

        await holds.PruneAsync(cancellation);
        await senders.PruneAsync(cancellation);
        await contacts.PruneAsync(cancellation);
        LogPruned(rejections, days.Count, pruned);
    }

    // Each key table is scanned once a day at its own hour, so that they are not all scanned together.
    protected override Task RunAsync(CancellationToken cancellation)
    {
        var hour = clock.GetUtcNow().Hour;
        return PruneAsync(RetentionStore.MessageKeys.Where((_, i) => i * HoursBetweenTables == hour), cancellation);
    }

    [LoggerMessage(
        Level = LogLevel.Information, Message = "Pruned {Rejections} rejections, {Days} days of the log, {Keys} keys")]
    private partial void LogPruned(long rejections, int days, long keys);
}
