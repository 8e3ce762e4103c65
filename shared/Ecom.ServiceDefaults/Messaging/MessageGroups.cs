using System.Diagnostics;
using Ecom.ServiceDefaults.Telemetry;
using Npgsql;
using StackExchange.Redis;

namespace Ecom.ServiceDefaults.Messaging;

/// <summary>
/// Writes the messages of a consumer together (group commit): while one transaction runs, the next messages gather, and
/// are written in one as soon as it is done. A lone message is written at once.
/// </summary>
/// <remarks>
/// <para>
/// A group that fails is written message by message, so that one that cannot be written fails alone. Thread-safe. Make
/// it once for a service; mark its consumers with <see cref="GatheredAttribute"/>.
/// </para>
/// <para>
/// Messages that share a key are written one after the other, in the order in which they came, each in another group:
/// meanwhile the others go on.
/// </para>
/// <para>
/// Rows that many messages change are written once for a group. So while messages keep coming, each group may gather a
/// little longer: that costs them a moment, and the database less.
/// </para>
/// </remarks>
/// <typeparam name="T">A message with its inbox entry, as the writer needs it.</typeparam>
public sealed class MessageGroups<T>
{
    // Three quarters of what a queue hands out at once by default.
    private const int Backlog = 48;
    private const int RestPerWork = 4;
    private static readonly TimeSpan _longestRest = TimeSpan.FromSeconds(1);

    private readonly int _mostMessages;
    private readonly int _atOnce;
    private readonly TimeSpan _longestGathering;
    private readonly Func<IReadOnlyList<T>, CancellationToken, Task> _write;
    private readonly Func<T, IReadOnlyList<long>> _keysOf;
    private readonly Lock _lock = new();
    private readonly LinkedList<Waiting> _waiting = [];
    private readonly HashSet<long> _held = [];
    private int _writing;
    private TaskCompletionSource? _gathered;
    private TaskCompletionSource? _rested;

    /// <param name="mostMessages">Messages that one transaction may hold, at least 1.</param>
    /// <param name="write">
    /// Writes a group, all or nothing. It may be called again with messages of a group that failed.
    /// </param>
    /// <param name="keysOf">The keys of a message; null: no two share any.</param>
    /// <param name="atOnce">Groups that are written at once, at least 1. Default 1.</param>
    /// <param name="longestGathering">
    /// How long a group gathers that follows one of several messages, unless it is full before. Default 0.
    /// </param>
    public MessageGroups(
        int mostMessages,
        Func<IReadOnlyList<T>, CancellationToken, Task> write,
        Func<T, IReadOnlyList<long>>? keysOf = null,
        int atOnce = 1,
        TimeSpan longestGathering = default)
    {
        (_mostMessages, _write, _keysOf) = (mostMessages, write, keysOf ?? (_ => []));
        (_atOnce, _longestGathering, Enough) = (atOnce, longestGathering, mostMessages);
    }

    /// <summary>Messages that end the gathering at once. Default: a full group.</summary>
    public int Enough { get; init; }

    /// <summary>
    /// Which messages may gather for four times as long as the last group took, up to a second. That leaves a busy
    /// machine to more urgent work. Any other message ends this rest, and so does a backlog. Default: none.
    /// </summary>
    public Func<T, bool> CanWait { get; init; } = _ => false;

    /// <summary>Times the rest.</summary>
    public TimeProvider Clock { get; init; } = TimeProvider.System;

    /// <summary>Returns when the message is written; throws what its writing threw.</summary>
    /// <param name="message">The message.</param>
    /// <param name="cancellation">Stops waiting. The message may be written all the same.</param>
    public Task WriteAsync(T message, CancellationToken cancellation)
    {
        var waiting = new Waiting(message, _keysOf(message), CanWait(message), Activity.Current);
        bool begins;
        lock (_lock)
        {
            _waiting.AddLast(waiting);
            if (_waiting.Count >= Enough)
            {
                _gathered?.TrySetResult();
            }

            if (!waiting.CanWait || _waiting.Count >= Backlog)
            {
                _rested?.TrySetResult();
            }

            begins = _writing < _atOnce;
            _writing += begins ? 1 : 0;
        }

        if (begins)
        {
            _ = Task.Run(DrainAsync, CancellationToken.None);
        }

        return waiting.Written.Task.WaitAsync(cancellation);
    }

    private async Task DrainAsync()
    {
        while (TakeGroup() is { Count: > 0 } group)
        {
            var began = Clock.GetTimestamp();
            await WriteGroupAsync(group);
            lock (_lock)
            {
                _held.ExceptWith(group.SelectMany(waiting => waiting.Keys));
            }

            if (group.Count > 1 && _longestGathering > TimeSpan.Zero)
            {
                await Task.WhenAll(GatherAsync(), RestAsync(RestPerWork * Clock.GetElapsedTime(began)));
            }
        }
    }

    private async Task GatherAsync()
    {
        Task gathered;
        lock (_lock)
        {
            if (_waiting.Count == 0 || _waiting.Count >= Enough)
            {
                return;
            }

            _gathered = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            gathered = _gathered.Task;
        }

        await gathered.WaitAsync(_longestGathering).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task RestAsync(TimeSpan wanted)
    {
        Task rested;
        lock (_lock)
        {
            if (_waiting.Count is 0 or >= Backlog || !_waiting.All(waiting => waiting.CanWait))
            {
                return;
            }

            _rested = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            rested = _rested.Task;
        }

        await rested.WaitAsync(wanted < _longestRest ? wanted : _longestRest, Clock)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    // The oldest that share no key with a group that is being written, nor with an older one that has to wait. If there
    // is none, this was the last group: whoever comes next, or ends a group, looks again.
    private List<Waiting> TakeGroup()
    {
        lock (_lock)
        {
            var group = new List<Waiting>();
            var passed = new HashSet<long>();
            for (var node = _waiting.First; node is not null && group.Count < _mostMessages;)
            {
                var (waiting, next) = (node.Value, node.Next);
                if (waiting.Keys.Any(key => _held.Contains(key) || passed.Contains(key)))
                {
                    passed.UnionWith(waiting.Keys);
                }
                else
                {
                    _held.UnionWith(waiting.Keys);
                    _waiting.Remove(node);
                    group.Add(waiting);
                }

                node = next;
            }

            _writing -= group.Count == 0 ? 1 : 0;
            return group;
        }
    }

    private async Task WriteGroupAsync(IReadOnlyList<Waiting> group)
    {
        var writing = RunAsync(group);
        await writing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!writing.IsCompletedSuccessfully && group.Count > 1)
        {
            await WriteApartAsync(group);
            return;
        }

        foreach (var waiting in group)
        {
            waiting.Written.TrySetFromTask(writing);
        }
    }

    // A server that is away or hangs would let each wait for its own timeout. One timeout may be the message's fault.
    private async Task WriteApartAsync(IReadOnlyList<Waiting> group)
    {
        var unanswered = 0;
        foreach (var (at, waiting) in group.Index())
        {
            if (unanswered == 2)
            {
                waiting.Written.TrySetFromTask(group[at - 1].Written.Task);
                continue;
            }

            await WriteGroupAsync([waiting]);
            var isUnanswered = waiting.Written.Task.Exception?.InnerException
                is TimeoutException or RedisConnectionException or (NpgsqlException and not PostgresException);
            unanswered = isUnanswered ? unanswered + 1 : 0;
        }
    }

    // As a task, whatever is thrown: an exception here would end the loop for good.
    private async Task RunAsync(IReadOnlyList<Waiting> group)
    {
        using var span = GroupSpan.Start(group, waiting => waiting.Trace);
        try
        {
            await _write([.. group.Select(waiting => waiting.Message)], CancellationToken.None);
        }
        catch (Exception error)
        {
            span.Fail(error);
            throw;
        }
    }

    private sealed record Waiting(T Message, IReadOnlyList<long> Keys, bool CanWait, Activity? Trace)
    {
        public TaskCompletionSource Written { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
