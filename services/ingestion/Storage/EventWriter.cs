using System.Diagnostics;
using System.Threading.Channels;
using Ecom.Ingestion.Envelopes;
using Ecom.ServiceDefaults.Storage;
using Ecom.ServiceDefaults.Telemetry;
using Microsoft.Extensions.Options;
using Npgsql;

namespace Ecom.Ingestion.Storage;

/// <summary>
/// Writes the events of all requests in this process with group commit. Requests that arrive during a transaction are
/// written together as soon as it ends. A request gets its response only after its commit.
/// </summary>
internal sealed partial class EventWriter : BackgroundService
{
    private const int Attempts = 3;

    private readonly GroupTransaction _group;
    private readonly int _mostEvents;
    private readonly ILogger<EventWriter> _logger;
    private readonly Channel<Submission> _waiting;

    public EventWriter(GroupTransaction group, IOptions<IngestionOptions> options, ILogger<EventWriter> logger)
    {
        _group = group;
        _mostEvents = options.Value.MaxGroupEvents;
        _logger = logger;
        _waiting = Channel.CreateBounded<Submission>(
            new BoundedChannelOptions(options.Value.MaxWaitingRequests) { SingleReader = true });
    }

    /// <summary>Writes events, together with other requests' events.</summary>
    /// <returns>The outcome of each event in order, or null if too many requests are already queued.</returns>
    /// <exception cref="NpgsqlException">None of the request's events were written.</exception>
    public async Task<IReadOnlyList<Verdict>?> WriteAsync(
        IReadOnlyList<ReadEvent> events, CancellationToken cancellation)
    {
        if (events.Count == 0)
        {
            return [];
        }

        var submission = new Submission(events, Activity.Current);
        return _waiting.Writer.TryWrite(submission)
            ? await submission.Written.Task.WaitAsync(cancellation)
            : null;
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
            while (events < _mostEvents && _waiting.Reader.TryRead(out var next))
            {
                group.Add(next);
                events += next.Events.Count;
            }

            await WriteGroupAsync(group, events);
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
        catch (PostgresException error) when (group.Count > 1 && PostgresFault.Describe(error) is null)
        {
            // Something in the batch cannot be written. Writing each request separately fails only the one at fault.
            span.Fail(error);
            LogWrittenApart(error, group.Count);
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
        var verdicts = await WriteWithRetryAsync(events);
        var start = 0;
        foreach (var submission in group)
        {
            var own = verdicts.Skip(start).Take(submission.Events.Count).ToArray();
            start += own.Length;
            submission.Written.TrySetResult(own);
        }
    }

    // Deadlocks and serialization failures between replicas are retried immediately. An unavailable database fails the
    // request.
    private async Task<IReadOnlyList<Verdict>> WriteWithRetryAsync(IReadOnlyList<ReadEvent> events)
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                return await _group.WriteAsync(events, CancellationToken.None);
            }
            catch (PostgresException error) when (error.IsTransient && attempt < Attempts)
            {
                LogRetried(attempt, error.SqlState);
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Requests} requests failed together, writing them one by one")]
    private partial void LogWrittenApart(Exception error, int requests);

    [LoggerMessage(Level = LogLevel.Error, Message = "{Requests} requests with {Events} events were not written")]
    private partial void LogFailed(Exception error, int requests, int events);

    [LoggerMessage(Level = LogLevel.Information, Message = "Attempt {Attempt} failed with {SqlState}, trying again")]
    private partial void LogRetried(int attempt, string sqlState);

    private sealed record Submission(IReadOnlyList<ReadEvent> Events, Activity? Trace)
    {
        public TaskCompletionSource<IReadOnlyList<Verdict>> Written { get; } =
            new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
