using System.Threading.Channels;
using Ecom.Console.Traces;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using OpenTelemetry;

namespace Ecom.Console.Otlp;

/// <summary>
/// Writes decoded telemetry to the database in batches. The queues are bounded: while the database is unavailable,
/// further items are dropped and counted, so the exporting services never wait.
/// </summary>
internal sealed partial class TelemetryWriter(
    SpanStore store, IOptions<ConsoleOptions> options, TimeProvider clock, ILogger<TelemetryWriter> logger)
    : BackgroundService
{
    // The number of spans that one statement writes.
    private const int BatchSize = 2_000;

    private static readonly TimeSpan _retryDelay = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan _futureTolerance = TimeSpan.FromHours(1);

    private readonly Channel<SpanRecord> _spans = Channel.CreateBounded<SpanRecord>(
        new BoundedChannelOptions(options.Value.QueueLength) { SingleReader = true });

    private readonly Channel<LogRecord> _logs = Channel.CreateBounded<LogRecord>(
        new BoundedChannelOptions(options.Value.QueueLength) { SingleReader = true });

    /// <summary>Queues spans for writing, without waiting.</summary>
    /// <returns>
    /// The number of spans dropped because they were too old, were dated in the future, or did not fit in the queue.
    /// </returns>
    public int Enqueue(IReadOnlyList<SpanRecord> spans)
    {
        var now = clock.GetUtcNow();
        var oldest = OldestRetained().ToDateTime(TimeOnly.MinValue, DateTimeKind.Utc);
        int tooOld = 0, inFuture = 0, queueFull = 0;
        foreach (var span in spans)
        {
            if (span.StartedAt < oldest)
            {
                tooOld++;
            }
            else if (span.StartedAt > now + _futureTolerance)
            {
                inFuture++;
            }
            else if (_spans.Writer.TryWrite(span))
            {
                Telemetry.SpansWaiting.Add(1);
            }
            else
            {
                queueFull++;
            }
        }

        CountDropped(tooOld, "too_old");
        CountDropped(inFuture, "in_future");
        CountDropped(queueFull, "queue_full");
        return tooOld + inFuture + queueFull;
    }

    /// <summary>Queues log records for writing, without waiting.</summary>
    /// <returns>The number of records dropped because the queue was full.</returns>
    public int Enqueue(IReadOnlyList<LogRecord> logs)
    {
        var dropped = logs.Count(log => !_logs.Writer.TryWrite(log));
        if (dropped > 0)
        {
            Telemetry.LogsDropped.Add(dropped, Telemetry.Reason("queue_full"));
        }

        return dropped;
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        // Spans for these statements would come back as more telemetry to write, endlessly.
        using var untraced = SuppressInstrumentationScope.Begin();
        return Task.WhenAll(
            DrainAsync(_spans.Reader, WriteSpansAsync, stoppingToken),
            DrainAsync(_logs.Reader, WriteLogsAsync, stoppingToken));
    }

    private async Task DrainAsync<T>(
        ChannelReader<T> reader, Func<List<T>, CancellationToken, Task> write, CancellationToken stopping)
    {
        var batch = new List<T>(BatchSize);
        while (!stopping.IsCancellationRequested)
        {
            try
            {
                if (batch.Count == 0)
                {
                    await reader.WaitToReadAsync(stopping);
                    await Task.Delay(options.Value.FlushInterval, clock, stopping);
                }

                while (batch.Count < BatchSize && reader.TryRead(out var item))
                {
                    batch.Add(item);
                }

                await write(batch, stopping);
                batch.Clear();
            }
            catch (OperationCanceledException) when (stopping.IsCancellationRequested)
            {
                return;
            }
            catch (Exception error)
            {
                await RecoverAsync(error, batch, stopping);
            }
        }
    }

    // Retry only if the database is unavailable. A batch that it rejects would otherwise block all later ones.
    private async Task RecoverAsync<T>(Exception error, List<T> batch, CancellationToken stopping)
    {
        if (PostgresFailure.IsTransient(error))
        {
            LogWaiting(error.Message);
            await Task.Delay(_retryDelay, clock, stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return;
        }

        LogRejected(error, batch.Count);
        if (batch is List<SpanRecord>)
        {
            Telemetry.SpansWaiting.Add(-batch.Count);
            CountDropped(batch.Count, "invalid");
        }

        batch.Clear();
    }

    private async Task WriteSpansAsync(List<SpanRecord> batch, CancellationToken cancellation)
    {
        Telemetry.SpansStored.Add(await store.AddAsync(batch, cancellation));
        Telemetry.SpansWaiting.Add(-batch.Count);
    }

    private async Task WriteLogsAsync(List<LogRecord> batch, CancellationToken cancellation)
    {
        await store.AddAsync(batch, cancellation);
        Telemetry.LogsStored.Add(batch.Count);
    }

    private DateOnly OldestRetained() => Pruning.OldestRetained(clock, options.Value);

    private static void CountDropped(int count, string reason)
    {
        if (count > 0)
        {
            Telemetry.SpansDropped.Add(count, Telemetry.Reason(reason));
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "PostgreSQL is down, telemetry waits: {Reason}")]
    private partial void LogWaiting(string reason);

    [LoggerMessage(Level = LogLevel.Error, Message = "PostgreSQL rejected telemetry, dropping {Count} records")]
    private partial void LogRejected(Exception error, int count);
}
