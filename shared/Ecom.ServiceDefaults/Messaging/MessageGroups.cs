using System.Diagnostics;
using Ecom.ServiceDefaults.Telemetry;
using Npgsql;
using StackExchange.Redis;

namespace Ecom.ServiceDefaults.Messaging;

/// <summary>
/// Writes a consumer's messages in batches (group commit). Messages that arrive while a transaction runs are written
/// together as soon as it ends. A single message is written immediately.
/// </summary>
/// <remarks>
/// <para>
/// A failed batch is retried message by message, so that only the bad message fails. The class is thread-safe. Create
/// it once per service and mark its consumers with <see cref="GatheredAttribute"/>.
/// </para>
/// <para>
/// Messages that share a key are written in arrival order, each in a separate batch, without blocking other messages.
/// </para>
/// <para>
/// A row that many messages change is written once per batch. While messages keep arriving, each batch may therefore
/// linger briefly, trading a little latency for less database load.
/// </para>
/// </remarks>
/// <typeparam name="T">A message with its inbox entry, as the writer needs it.</typeparam>
public sealed class MessageGroups<T>
{
    // Three quarters of the default number of messages that a queue delivers concurrently.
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

    /// <param name="mostMessages">The maximum number of messages per transaction, at least 1.</param>
    /// <param name="write">Writes a batch atomically. It may be called again with messages from a failed batch.</param>
    /// <param name="keysOf">Returns a message's ordering keys. If null, messages share no keys.</param>
    /// <param name="atOnce">The number of batches written concurrently, at least 1. The default is 1.</param>
    /// <param name="longestGathering">
    /// How long to wait for a batch to fill after a batch of several messages. The default is 0.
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

    /// <summary>The number of waiting messages that ends lingering immediately. The default is a full batch.</summary>
    public int Enough { get; init; }

    /// <summary>
    /// Selects messages that may be deferred for four times as long as the last batch took, up to a second, which frees
    /// a busy machine for more urgent work. Any other message, or a backlog, ends the pause. By default no message is
    /// deferred.
    /// </summary>
    public Func<T, bool> CanWait { get; init; } = _ => false;

    /// <summary>The clock that times the pause.</summary>
    public TimeProvider Clock { get; init; } = TimeProvider.System;

    /// <summary>Completes when the message is written, or throws the exception of its write.</summary>
    /// <param name="message">The message.</param>
    /// <param name="cancellation">Cancels the wait. The message may still be written.</param>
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

    // Takes the oldest messages that share no key with a batch in flight or with an older blocked message. If there are
    // none, this writer stops, and the next message or finished batch checks again.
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

    // If the server is unavailable or hangs, each message would wait for its own timeout, so the rest fail after two in
    // a row. A single timeout may be caused by the message.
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

    // Every exception is captured in the task, because one thrown here would end the loop permanently.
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
