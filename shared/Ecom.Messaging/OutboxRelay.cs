using System.Diagnostics.Metrics;
using System.Numerics;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Messaging;

/// <summary>
/// Publishes the outbox. It claims, publishes with confirms and deletes rows in one transaction, so a crash causes
/// duplicates rather than losses. Writers and the outbox monitor trigger it.
/// </summary>
/// <remarks>
/// Each worker has its own channel and at most <see cref="BatchSize"/> unconfirmed messages. Workers and replicas skip
/// each other's rows. One worker waits for rows and starts the others while more than one batch is pending.
/// </remarks>
internal sealed partial class OutboxRelay(
    NpgsqlDataSource database,
    Outbox outbox,
    Broker broker,
    SubscriberGate gate,
    IOptions<MessagingOptions> options,
    TimeProvider clock,
    ILogger<OutboxRelay> logger) : BackgroundService
{
    /// <summary>Claims the first rows that are not locked, regardless of the table's size.</summary>
    /// <remarks>The rows are deleted immediately and reappear if the transaction does not commit.</remarks>
    internal const string Claim = """
        with claimed as (
            delete from outbox
            where ctid = any(array(select ctid from outbox order by position limit $1 for update skip locked))
            returning position, message_id, message_type, body, trace_parent)
        select message_id, message_type, body, trace_parent from claimed order by position
        """;

    /// <summary>The settings for the transaction of <see cref="Claim"/>.</summary>
    /// <remarks>
    /// The deletion need not be flushed to disk: if a server crash restores rows, they are published again. Sequential
    /// scans are avoided because the statement is planned while the table is empty, and that plan would be cached. One
    /// generic plan serves every batch, because planning took as long as executing.
    /// </remarks>
    internal const string ClaimSettings = $"select set_config('synchronous_commit', 'off', true), {Planner.OnePlan}";

    private const int BatchSize = 256;
    private static readonly TimeSpan _publishTimeout = TimeSpan.FromSeconds(20);
    private static readonly Meter _meter = new("Ecom.Messaging");
    private static readonly Counter<long> _published =
        _meter.CreateCounter<long>("ecom.outbox.published", "{message}", "Messages published from the outbox.");

    private readonly HashSet<string> _bundled = [.. options.Value.Bundled.Select(Envelopes.GetExchange)];

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var failures = 0;
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                await gate.WaitAsync(stoppingToken);
                await RelayWhileOpenAsync(stoppingToken);
                failures = 0;
            }
            catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
            {
                return;
            }
            catch (Exception error)
            {
                failures++;

                // A broker that comes back may have lost its queues.
                gate.Close();
                if (BitOperations.IsPow2(failures))
                {
                    LogFailed(failures, error.Message);
                }

                await Task.Delay(TimeSpan.FromSeconds(Math.Min(failures, 5)), stoppingToken);
            }
        }
    }

    // The channels are reused until the gate has to check again. While the broker confirms one batch, the next is
    // already being published.
    private async Task RelayWhileOpenAsync(CancellationToken cancellation)
    {
        await using var first = new OutboxPublisher(await broker.OpenChannelAsync(cancellation));
        await using var second = new OutboxPublisher(await broker.OpenChannelAsync(cancellation));
        var (publisher, other) = (first, second);
        var unconfirmed = Task.CompletedTask;
        try
        {
            while (gate.IsOpen)
            {
                var before = unconfirmed;
                (var rows, unconfirmed) = await BeginBatchAsync(publisher, cancellation);
                (publisher, other) = (other, publisher);
                await before;
                if (rows == BatchSize)
                {
                    await unconfirmed;
                    await Task.WhenAll(Enumerable.Range(1, options.Value.RelayWorkers)
                        .Select(_ => DrainBacklogAsync(cancellation)));
                }

                await outbox.WaitForRowsAsync(cancellation);
            }
        }
        finally
        {
            await unconfirmed.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        await unconfirmed;
    }

    // Runs a worker until the backlog is drained.
    private async Task DrainBacklogAsync(CancellationToken cancellation)
    {
        await using var publisher = new OutboxPublisher(await broker.OpenChannelAsync(cancellation));
        for (var rows = BatchSize; gate.IsOpen && rows == BatchSize;)
        {
            (rows, var confirmed) = await BeginBatchAsync(publisher, cancellation);
            await confirmed;
        }
    }

    // Claims rows and returns their count and a task that completes when they are confirmed and deleted.
    private async Task<(int Rows, Task Confirmed)> BeginBatchAsync(
        OutboxPublisher publisher, CancellationToken cancellation)
    {
        // Disposing the connection rolls back an uncommitted transaction.
        var connection = await database.OpenConnectionAsync(cancellation);
        try
        {
            var transaction = await connection.BeginTransactionAsync(cancellation);
            var rows = await ClaimAsync(connection, cancellation);
            if (rows.Count > 0)
            {
                return (rows.Count, EndBatchAsync(publisher, rows, transaction, cancellation));
            }
        }
        catch
        {
            await connection.DisposeAsync();
            throw;
        }

        await connection.DisposeAsync();
        return (0, Task.CompletedTask);
    }

    private async Task EndBatchAsync(
        OutboxPublisher publisher,
        IReadOnlyList<OutboxRow> rows,
        NpgsqlTransaction transaction,
        CancellationToken cancellation)
    {
        await using var connection = transaction.Connection!;
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        timeout.CancelAfter(_publishTimeout);
        try
        {
            await publisher.PublishAsync(rows, _bundled, clock.GetUtcNow(), timeout.Token);
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            await broker.AbandonConnectionAsync();
            throw new TimeoutException($"The broker confirmed nothing in {_publishTimeout.TotalSeconds:0} seconds.");
        }

        await transaction.CommitAsync(cancellation);
        _published.Add(rows.Count);
    }

    private static async Task<IReadOnlyList<OutboxRow>> ClaimAsync(
        NpgsqlConnection connection, CancellationToken cancellation)
    {
        await using var batch = new NpgsqlBatch(connection);
        batch.Add(ClaimSettings);
        batch.Add(Claim, new NpgsqlParameter<int> { TypedValue = BatchSize });
        var rows = new List<OutboxRow>();
        await using var reader = await batch.ExecuteReaderAsync(cancellation);
        await reader.NextResultAsync(cancellation);
        while (await reader.ReadAsync(cancellation))
        {
            rows.Add(new OutboxRow(
                reader.GetGuid(0),
                reader.GetString(1),
                reader.GetFieldValue<byte[]>(2),
                reader.IsDBNull(3) ? null : reader.GetString(3)));
        }

        return rows;
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Publishing failed ({Failures} in a row), trying again: {Reason}")]
    private partial void LogFailed(int failures, string reason);
}
