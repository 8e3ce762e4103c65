using System.Collections.Concurrent;
using System.Diagnostics;
using System.Threading.Channels;
using Ecom.Hosting.Telemetry;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Visitors;
using Microsoft.Extensions.Options;

namespace Ecom.Recommendation.Refresh;

/// <summary>
/// Rebuilds the lists of active visitors from their full history and the served model, without training.
/// </summary>
/// <remarks>
/// A queued visitor's list is built once, regardless of the number of events. If replicas build the same list
/// concurrently, the one based on newer data wins. The queue length is limited, and so is CPU use under load (a third
/// of a core). Beyond those limits, a list is built at the latest on the visitor's next request or with the next
/// generation. Purchases, hidden products and carts are written by <see cref="ApplyAsync"/> before the message is
/// acknowledged.
/// </remarks>
internal sealed partial class ListUpdater(
    VisitorStore visitors,
    ListStore lists,
    ListBuilder builder,
    StateEncoder encoder,
    RedisErasureStore erasure,
    CurrentModel current,
    IOptions<RecommendationOptions> options,
    TimeProvider clock,
    ILogger<ListUpdater> logger) : BackgroundService
{
    private const int BatchSize = 128;
    private const int ThrottleThreshold = 2 * BatchSize;
    private static readonly TimeSpan _retryDelay = TimeSpan.FromSeconds(1);

    // A visitor without any history is looked up again after this time.
    private static readonly TimeSpan _unknownLifetime = TimeSpan.FromMinutes(5);

    private readonly WaitingVisitors _waiting = new();
    private readonly Channel<bool> _wake = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });

    private volatile bool _isBuilding;

    /// <summary>Whether the lists of all queued visitors have been written.</summary>
    public bool IsIdle => _waiting.Count == 0 && !_isBuilding;

    /// <summary>Queues visitors for a list update and returns immediately.</summary>
    public void Enqueue(IEnumerable<string> visitors)
    {
        _waiting.Add(visitors);
        _wake.Writer.TryWrite(true);
    }

    /// <summary>Writes the visitors' purchases, hidden products and carts, and queues them for a list update.</summary>
    public async Task ApplyAsync(IReadOnlyCollection<string> visitors, CancellationToken cancellation)
    {
        await WriteStatesAsync(visitors, cancellation);
        Enqueue(visitors);
    }

    /// <summary>
    /// Writes the visitors' purchases, hidden products, carts and segments. Lists are updated on their next request.
    /// </summary>
    public async Task WriteStatesAsync(IReadOnlyCollection<string> visitorIds, CancellationToken cancellation)
    {
        if (visitorIds.Count > 0)
        {
            await WriteStatesAsync(await visitors.ReadAsync(visitorIds, SeenSince, cancellation), cancellation);
        }
    }

    /// <summary>Writes the states of histories that were just read.</summary>
    public async Task WriteStatesAsync(VisitorHistories read, CancellationToken cancellation)
    {
        await lists.WriteStatesAsync(read.Visitors.Select(history => encoder.Encode(history, read.Sequence)));
        await erasure.EraseAgainAsync(read, cancellation);
    }

    /// <summary>Builds the visitors' lists and writes their purchases, hidden products, carts and segments.</summary>
    public async Task BuildAsync(IReadOnlyCollection<string> requested, CancellationToken cancellation)
    {
        using var span = Telemetry.Source.StartActivity("react to visitors");
        try
        {
            var read = await visitors.ReadAsync(requested, SeenSince, cancellation);
            var known = read.Visitors.Select(history => history.Visitor).ToHashSet(StringComparer.Ordinal);
            var states = read.Visitors.Select(history => encoder.Encode(history, read.Sequence));
            var unknown = requested.Where(visitor => !known.Contains(visitor)).ToArray();
            await lists.WriteStatesAsync(states.Concat(unknown.Select(visitor => new VisitorValue(
                visitor, read.Sequence, StateEncoder.EncodeEmpty(read.Sequence), _unknownLifetime))));

            // A customer's browsers can be in different groups of a rollout, and either version may remain.
            foreach (var served in new[] { current.Served, current.Candidate?.Model }.OfType<ServedModel>())
            {
                // A browser that was merged into a customer has no history left, so its list must be cleared too.
                var built = read.Visitors.Select(history => new VisitorValue(
                    history.Visitor, read.Sequence, builder.Build(history, read.Sequence, served.Model)));
                await lists.WriteListsAsync(served.Generation.Number, built.Concat(unknown.Select(visitor =>
                    new VisitorValue(
                        visitor, read.Sequence, CompactList.Encode(read.Sequence, []), _unknownLifetime))));
            }

            await erasure.EraseAgainAsync(read, cancellation);
        }
        catch (Exception error) when (!cancellation.IsCancellationRequested)
        {
            span.Fail(error);
            throw;
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await foreach (var _ in _wake.Reader.ReadAllAsync(stoppingToken))
        {
            _isBuilding = true;
            while (_waiting.Take(BatchSize) is { Count: > 0 } taken)
            {
                var started = Stopwatch.GetTimestamp();
                try
                {
                    await BuildAsync(taken.Keys, stoppingToken);
                    Report(taken.Values);
                }
                catch (Exception error) when (!stoppingToken.IsCancellationRequested)
                {
                    // Requeue them with the visitors that arrive in the meantime.
                    LogFailed(taken.Count, error.Message);
                    Enqueue(taken.Keys);
                    await Task.Delay(_retryDelay, stoppingToken);
                }

                if (_waiting.Count > ThrottleThreshold)
                {
                    await Task.Delay(2 * Stopwatch.GetElapsedTime(started), stoppingToken);
                }
            }

            _isBuilding = false;
        }
    }

    private DateTimeOffset SeenSince => clock.GetUtcNow() - options.Value.SessionLifetime;

    private static void Report(IEnumerable<long> waitedSince)
    {
        foreach (var since in waitedSince)
        {
            Telemetry.ReactionDuration.Record(Stopwatch.GetElapsedTime(since).TotalSeconds);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Lists of {Count} visitors are postponed: {Reason}")]
    private partial void LogFailed(int count, string reason);
}

/// <summary>
/// A bounded, thread-safe set of the visitors who are waiting for a new list, with the time they were added.
/// </summary>
internal sealed class WaitingVisitors
{
    private const int MaxWaiting = 50_000;

    private readonly ConcurrentDictionary<string, long> _waiting = new(StringComparer.Ordinal);

    public int Count => _waiting.Count;

    /// <summary>Adds visitors unless they are already waiting or the set is full.</summary>
    public void Add(IEnumerable<string> visitors)
    {
        var now = Stopwatch.GetTimestamp();
        foreach (var visitor in visitors)
        {
            if (_waiting.Count >= MaxWaiting)
            {
                Telemetry.ReactionsDropped.Add(1);
                continue;
            }

            _waiting.TryAdd(visitor, now);
        }
    }

    /// <summary>Removes some visitors and returns them with the timestamp at which each was added.</summary>
    public Dictionary<string, long> Take(int max)
    {
        var taken = new Dictionary<string, long>(max, StringComparer.Ordinal);
        foreach (var (visitor, _) in _waiting)
        {
            if (_waiting.TryRemove(visitor, out var since))
            {
                taken[visitor] = since;
            }

            if (taken.Count == max)
            {
                break;
            }
        }

        return taken;
    }
}
