using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.RawLog;
using Ecom.Messaging;
using Ecom.Storage.Erasure;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Ingestion.Orders;

/// <summary>Logs and publishes changes that no new event causes, such as undoing an import.</summary>
internal sealed class CorrectionWriter(
    NpgsqlDataSource database,
    Outbox outbox,
    OutboxMonitor backlog,
    EventPartitionStore partitions,
    OpenHistoryStore history,
    IOptions<IngestionOptions> options,
    TimeProvider clock)
{
    private const int MaxLiveChanges = 10;

    /// <summary>Stores locked histories, and returns the events that report their changes.</summary>
    public static async Task<List<ReadEvent>> SaveAsync(
        NpgsqlConnection connection,
        Dictionary<string, OrderHistory> histories,
        ReadEvent cause,
        CancellationToken cancellation)
    {
        var messages = new OrderMessages(cause);
        foreach (var order in histories.Values)
        {
            messages.Publish(order);
        }

        await OrderStore.SaveAsync(connection, new OrderBook(histories), cancellation);
        return messages.Events;
    }

    /// <summary>Makes a change and publishes its events in one transaction.</summary>
    /// <param name="client">The sender in the log.</param>
    /// <param name="change">Receives an event without a message, which stands for the cause.</param>
    /// <param name="cancellation">Cancels the transaction.</param>
    public async Task WriteAsync(
        string client, Func<NpgsqlConnection, ReadEvent, Task<List<ReadEvent>>> change, CancellationToken cancellation)
    {
        // Half of the backlog is left to live events.
        while (backlog.Rows * 2 >= options.Value.MaxBacklog)
        {
            await Task.Delay(TimeSpan.FromSeconds(1), cancellation);
        }

        var now = EventClock.ToMicrosecond(clock.GetUtcNow());
        var cause = ReadEvent.Create(Guid.CreateVersion7(now), client, kind: "", now) with { Backfill = true };
        await partitions.EnsureAsync(DateOnly.FromDateTime(now.UtcDateTime), cancellation);
        await using var connection = await database.OpenTransactionAsync(cancellation);
        await ErasureLock.ShareAsync(connection, cancellation);
        var events = await change(connection, cause);
        await LogWriter.AppendAsync(
            connection, events.ConvertAll(one => new LogEntry(one, one.Message!, one.EventId, null)), cancellation);
        var isBulk = events.Count > MaxLiveChanges;
        if (isBulk)
        {
            await history.ExtendAsync(orders: 0, cancellation);
        }

        await outbox.AddAsync(
            connection,
            events.ConvertAll(one => new OutboxMessage(one.EventId, one.Message!) { IsBulk = isBulk }),
            cancellation);
        await connection.CommitAsync(cancellation);
    }
}
