using System.Diagnostics;
using System.Threading.Channels;
using Ecom.Hosting.Telemetry;
using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.Products;
using Ecom.Storage.Postgres;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Ingestion.Events;

/// <summary>
/// Writes the events of all requests in this process with group commit. Requests that arrive during a transaction are
/// written together as soon as it ends. A request gets its response only after its commit.
/// </summary>
internal sealed partial class EventWriter(
    EventGroupWriter writer, PostgresWatch postgres, IOptions<IngestionOptions> options, ILogger<EventWriter> logger)
    : BackgroundService
{
    // The maximum number of events in one database transaction.
    private const int MaxGroupEvents = 4_000;

    private const int MaxAttempts = 3;

    private readonly Channel<Submission> _waiting = Channel.CreateBounded<Submission>(
        new BoundedChannelOptions(options.Value.MaxWaitingRequests) { SingleReader = true });

    /// <summary>Writes events, together with other requests' events.</summary>
    /// <returns>The outcome of each event in order, or null if too many requests are already queued.</returns>
    /// <exception cref="NpgsqlException">None of the request's events were written.</exception>
    public async Task<IReadOnlyList<EventOutcome>?> WriteAsync(
        IReadOnlyList<ReadEvent> events, CancellationToken cancellation)
    {
        if (events.Count == 0)
        {
            return [];
        }

        var submission = new Submission(ProductFeeds.Mark(events), Activity.Current);
        return _waiting.Writer.TryWrite(submission)
            ? await submission.Written.Task.WaitAsync(cancellation)
            : null;
    }

    /// <summary>Writes an event whose sender cannot wait for a silent database.</summary>
    /// <inheritdoc cref="WriteAsync" path="/returns"/>
    /// <exception cref="SilentPostgresException">The event is dropped, unless its transaction has begun.</exception>
    public async Task<IReadOnlyList<EventOutcome>?> WriteOneAsync(ReadEvent read)
    {
        var submission = new Submission([read], Activity.Current);
        try
        {
            return _waiting.Writer.TryWrite(submission) ? await postgres.WaitAsync(submission.Written.Task) : null;
        }
        finally
        {
            submission.Written.TrySetCanceled();
        }
    }

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        // Queued requests are still written. Later ones are rejected as if the queue were full.
        _waiting.Writer.TryComplete();
        if (ExecuteTask is { } running)
        {
            await running.WaitAsync(cancellationToken);
        }

        await base.StopAsync(cancellationToken);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var group = new List<Submission>();
        while (await _waiting.Reader.WaitToReadAsync(CancellationToken.None))
        {
            group.Clear();
            var events = 0;
            while (events < MaxGroupEvents && _waiting.Reader.TryRead(out var next))
            {
                if (!next.Written.Task.IsCanceled)
                {
                    group.Add(next);
                    events += next.Events.Count;
                }
            }

            if (group.Count > 0)
            {
                await WriteGroupAsync(group, events);
            }
        }
    }

    private async Task WriteGroupAsync(IReadOnlyList<Submission> group, int events)
    {
        using var span = GroupSpan.Start(group, submission => submission.Trace);
        var watch = Stopwatch.StartNew();
        try
        {
            await WriteTogetherAsync(group);
            IngestionTelemetry.GroupWritten(group.Count, events, watch.Elapsed);
        }
        catch (PostgresException error) when (group.Count > 1 && PostgresFailure.Describe(error) is null)
        {
            // Something in the batch cannot be written. Writing each request separately fails only the one at fault.
            span.Fail(error);
            LogWritingSeparately(error, group.Count);
            foreach (var submission in group)
            {
                await WriteGroupAsync([submission], submission.Events.Count);
            }
        }
        catch (Exception error)
        {
            span.Fail(error);
            LogFailed(error, group.Count, events);
            foreach (var submission in group)
            {
                submission.Written.TrySetException(error);
            }
        }
    }

    private async Task WriteTogetherAsync(IReadOnlyList<Submission> group)
    {
        IReadOnlyList<ReadEvent> events = group.Count == 1 ? group[0].Events : [.. group.SelectMany(s => s.Events)];
        var outcomes = await WriteWithRetryAsync(events);
        var start = 0;
        foreach (var submission in group)
        {
            var own = outcomes.Skip(start).Take(submission.Events.Count).ToArray();
            start += own.Length;
            submission.Written.TrySetResult(own);
        }
    }

    // Deadlocks and serialization failures between replicas are retried immediately. An unavailable database fails the
    // request.
    private async Task<IReadOnlyList<EventOutcome>> WriteWithRetryAsync(IReadOnlyList<ReadEvent> events)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                return await writer.WriteAsync(events, CancellationToken.None);
            }
            catch (PostgresException error) when (error.IsTransient && attempt < MaxAttempts)
            {
                LogRetried(attempt, error.SqlState);
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Requests} requests failed together, writing them one by one")]
    private partial void LogWritingSeparately(Exception error, int requests);

    [LoggerMessage(Level = LogLevel.Error, Message = "{Requests} requests with {Events} events were not written")]
    private partial void LogFailed(Exception error, int requests, int events);

    [LoggerMessage(Level = LogLevel.Information, Message = "Attempt {Attempt} failed with {SqlState}, trying again")]
    private partial void LogRetried(int attempt, string sqlState);

    private sealed record Submission(IReadOnlyList<ReadEvent> Events, Activity? Trace)
    {
        public TaskCompletionSource<IReadOnlyList<EventOutcome>> Written { get; } =
            new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
