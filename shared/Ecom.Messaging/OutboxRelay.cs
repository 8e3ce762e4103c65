using System.Diagnostics.Metrics;
using System.Globalization;
using System.Numerics;
using System.Threading.Channels;
using Ecom.Messaging.Pages;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Npgsql;
using Polly;

namespace Ecom.Messaging;

/// <summary>
/// Publishes the outbox. It claims, publishes with confirms and deletes rows in one transaction, so a crash causes
/// duplicates rather than losses. Writers and the outbox monitor trigger it.
/// </summary>
/// <remarks>
/// Each worker has its own channel and one unconfirmed batch. Workers and replicas skip each other's rows. One worker
/// waits for live rows and starts others while more than one batch is pending. Bulk rows have one worker of their
/// own, and replicas take turns with them, so that the history keeps its order.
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
    /// <summary>Claims the first unlocked rows in a range of positions, regardless of the table's size.</summary>
    /// <remarks>The rows are deleted immediately and reappear if the transaction does not commit.</remarks>
    internal const string Claim = """
        with claimed as (
            delete from outbox
            where ctid = any(array(
                select ctid from outbox where position between $2 and $3
                order by position limit $1 for update skip locked))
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

    private const string TakeTurn = "pg_advisory_xact_lock(hashtext('history ' || current_schema()))";
    private const string HasBulk = $"select coalesce(max(position), 0) >= {Outbox.BulkOffset} from outbox";
    private static readonly long _firstBulk = long.Parse(Outbox.BulkOffset, CultureInfo.InvariantCulture);
    private static readonly Meter _meter = new("Ecom.Messaging");
    private static readonly Counter<long> _published =
        _meter.CreateCounter<long>("ecom.outbox.published", "{message}", "Messages published from the outbox.");

    private readonly BatchLimit _limit = new();

    private readonly Channel<bool> _bulkSeen = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        Task.WhenAll(RepeatAsync(RelayLiveAsync, stoppingToken), RepeatAsync(RelayBulkAsync, stoppingToken));

    private async Task RepeatAsync(Func<CancellationToken, Task> relay, CancellationToken stoppingToken)
    {
        var retry = new ResiliencePipelineBuilder().AddRetry(new()
        {
            ShouldHandle = sent => new(sent.Outcome.Exception is not null && !stoppingToken.IsCancellationRequested),
            MaxRetryAttempts = int.MaxValue,
            BackoffType = DelayBackoffType.Linear,
            Delay = TimeSpan.FromSeconds(1),
            MaxDelay = TimeSpan.FromSeconds(5),
            OnRetry = failed =>
            {
                // A broker that comes back may have lost its queues.
                gate.Close();
                if (BitOperations.IsPow2(failed.AttemptNumber + 1))
                {
                    LogFailed(failed.AttemptNumber + 1, failed.Outcome.Exception!.Message);
                }

                return default;
            },
        }).Build();
        while (!stoppingToken.IsCancellationRequested)
        {
            await retry.ExecuteAsync(async token => await relay(token), stoppingToken).AsTask()
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    // The channels are reused until the gate has to check again. While the broker confirms one batch, the next is
    // already being published.
    private async Task RelayLiveAsync(CancellationToken cancellation)
    {
        await gate.WaitAsync(cancellation);
        await using var first = new OutboxPublisher(await broker.OpenChannelAsync(cancellation));
        await using var second = new OutboxPublisher(await broker.OpenChannelAsync(cancellation));
        var (publisher, other) = (first, second);
        var unconfirmed = Task.CompletedTask;
        try
        {
            while (gate.IsOpen)
            {
                var before = unconfirmed;
                var batch = await BeginBatchAsync(publisher, isBulk: false, cancellation);
                unconfirmed = batch.Confirmed;
                (publisher, other) = (other, publisher);
                await before;
                if (batch.IsFull)
                {
                    await unconfirmed;
                    await DrainAsync(isBulk: false, cancellation);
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

    private async Task RelayBulkAsync(CancellationToken cancellation)
    {
        await _bulkSeen.Reader.ReadAsync(cancellation);
        await gate.WaitAsync(cancellation);
        await DrainAsync(isBulk: true, cancellation);
    }

    private Task DrainAsync(bool isBulk, CancellationToken cancellation) =>
        Task.WhenAll(Enumerable.Range(1, isBulk ? 1 : options.Value.RelayWorkers).Select(async _ =>
        {
            await using var publisher = new OutboxPublisher(await broker.OpenChannelAsync(cancellation));
            for (var isFull = true; gate.IsOpen && isFull;)
            {
                (var rows, isFull, var confirmed) = await BeginBatchAsync(publisher, isBulk, cancellation);
                await confirmed;
                if (isBulk && rows.Count > 0)
                {
                    outbox.NoteBulkRelayed();
                }
            }
        }));

    private async Task<Batch> BeginBatchAsync(OutboxPublisher publisher, bool isBulk, CancellationToken cancellation)
    {
        var limit = isBulk ? _limit.Rows * Page.MaxItems / BatchLimit.MaxRows : _limit.Rows;

        // Disposing the connection rolls back an uncommitted transaction.
        var connection = await database.OpenTransactionAsync(cancellation);
        try
        {
            var rows = await ClaimAsync(connection, isBulk, limit, cancellation);
            if (rows.Count > 0)
            {
                return new Batch(rows, rows.Count == limit, EndBatchAsync(publisher, rows, connection, cancellation));
            }
        }
        catch
        {
            await connection.DisposeAsync();
            throw;
        }

        await connection.DisposeAsync();
        return new Batch([], IsFull: false, Task.CompletedTask);
    }

    private async Task EndBatchAsync(
        OutboxPublisher publisher,
        IReadOnlyList<OutboxRow> rows,
        NpgsqlConnection claimed,
        CancellationToken cancellation)
    {
        await using var connection = claimed;
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        timeout.CancelAfter(BatchLimit.Timeout);
        var startedAt = clock.GetTimestamp();
        try
        {
            await publisher.PublishAsync(rows, clock.GetUtcNow(), timeout.Token);
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            _limit.Shrink(rows.Count);
            await broker.AbandonConnectionAsync();
            throw new TimeoutException(
                $"The broker did not confirm {rows.Count} messages in {BatchLimit.Timeout.TotalSeconds:0} seconds.");
        }

        _limit.Grow(clock.GetElapsedTime(startedAt));
        await connection.CommitAsync(cancellation);
        _published.Add(rows.Count);
    }

    // It also starts the bulk worker if it has rows to publish.
    private async Task<IReadOnlyList<OutboxRow>> ClaimAsync(
        NpgsqlConnection connection, bool isBulk, int limit, CancellationToken cancellation)
    {
        await using var batch = new NpgsqlBatch(connection);
        batch.Add(isBulk ? $"{ClaimSettings}, {TakeTurn}" : ClaimSettings);
        batch.Add(
            Claim,
            new NpgsqlParameter<int> { TypedValue = limit },
            new NpgsqlParameter<long> { TypedValue = isBulk ? _firstBulk : 0 },
            new NpgsqlParameter<long> { TypedValue = isBulk ? long.MaxValue : _firstBulk - 1 });
        if (!isBulk)
        {
            batch.Add(HasBulk);
        }

        var rows = new List<OutboxRow>();
        await using var reader = await batch.ExecuteReaderAsync(cancellation);
        await reader.NextResultAsync(cancellation);
        while (await reader.ReadAsync(cancellation))
        {
            rows.Add(new OutboxRow(
                reader.GetGuid(0),
                reader.GetString(1),
                reader.GetFieldValue<byte[]>(2),
                reader.IsDBNull(3) ? null : reader.GetString(3))
            {
                IsBulk = isBulk,
            });
        }

        var hasBulk = isBulk
            ? rows.Count == limit
            : await reader.NextResultAsync(cancellation)
                && await reader.ReadAsync(cancellation) && reader.GetBoolean(0);
        if (hasBulk)
        {
            _bulkSeen.Writer.TryWrite(true);
        }

        return rows;
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Publishing failed ({Failures} in a row), trying again: {Reason}")]
    private partial void LogFailed(int failures, string reason);

    // Its task completes when the rows are confirmed and deleted.
    private sealed record Batch(IReadOnlyList<OutboxRow> Rows, bool IsFull, Task Confirmed);
}
