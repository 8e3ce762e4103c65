using System.Diagnostics;
using Ecom.Hosting.Telemetry;
using Ecom.Messaging.Pages;
using Npgsql;
using StackExchange.Redis;

namespace Ecom.Messaging;

/// <summary>
/// Writes a consumer's messages in batches (group commit). Messages that arrive while a transaction runs are written
/// together as soon as it ends. A single message is written immediately.
/// </summary>
/// <remarks>
/// <para>
/// A failed batch is retried message by message, so that only the bad message fails. The class is thread-safe. Create
/// it once per service, and call it from the <see cref="IProjection"/>.
/// </para>
/// <para>
/// Messages that share a key are written in arrival order, each in a separate batch, without blocking other messages.
/// </para>
/// <para>
/// A row that many messages change is written once per batch. While messages keep arriving, each batch may therefore
/// linger briefly, trading a little latency for less database load. A page of history is one batch, and never waits for
/// more, because the next page arrives only when this one is written.
/// </para>
/// </remarks>
/// <typeparam name="T">A message with its inbox entry, as the writer needs it.</typeparam>
public sealed class MessageBatcher<T>
{
    /// <summary>Three quarters of the default number of messages that a queue delivers concurrently.</summary>
    public const int Backlog = 48;

    private const int PauseFactor = 4;
    private static readonly TimeSpan _maxPause = TimeSpan.FromSeconds(1);

    private readonly int _maxMessages;
    private readonly int _concurrency;
    private readonly TimeSpan _linger;
    private readonly Func<IReadOnlyList<T>, CancellationToken, Task> _write;
    private readonly Func<T, IReadOnlyList<long>> _getKeys;
    private readonly Lock _lock = new();
    private readonly LinkedList<Waiting> _waiting = [];
    private readonly HashSet<long> _held = [];
    private int _writing;
    private TaskCompletionSource? _filled;
    private TaskCompletionSource? _resumed;

    /// <param name="maxMessages">The maximum number of messages per transaction, at least 1.</param>
    /// <param name="write">Writes a batch atomically. It may be called again with messages from a failed batch.</param>
    /// <param name="getKeys">Returns a message's ordering keys. If null, messages share no keys.</param>
    /// <param name="concurrency">The number of batches written concurrently, at least 1. The default is 1.</param>
    /// <param name="linger">
    /// How long to wait for a batch to fill after a batch of several messages. The default is 0.
    /// </param>
    public MessageBatcher(
        int maxMessages,
        Func<IReadOnlyList<T>, CancellationToken, Task> write,
        Func<T, IReadOnlyList<long>>? getKeys = null,
        int concurrency = 1,
        TimeSpan linger = default)
    {
        (_maxMessages, _write, _getKeys) = (maxMessages, write, getKeys ?? (_ => []));
        (_concurrency, _linger, FlushThreshold) = (concurrency, linger, maxMessages);
    }

    /// <summary>The number of waiting messages that ends lingering immediately. The default is a full batch.</summary>
    public int FlushThreshold { get; init; }

    /// <summary>
    /// The number of waiting messages that a batch needs to start while another is written. With the default of 1, a
    /// second writer takes the messages as they trickle in, so batches stay small even under full load.
    /// </summary>
    public int ConcurrencyThreshold { get; init; } = 1;

    /// <summary>Whether to linger after every batch, so that even a slow stream is written in batches.</summary>
    public bool AlwaysLingers { get; init; }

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
        var page = PageReader.HistoryPage.Value;
        var isHistory = page is not null;
        var waiting = new Waiting(
            message, _getKeys(message), !isHistory && CanWait(message), isHistory, Activity.Current);
        bool begins;
        lock (_lock)
        {
            _waiting.AddLast(waiting);
            if (isHistory || _waiting.Count >= FlushThreshold)
            {
                _filled?.TrySetResult();
            }

            if (!waiting.CanWait || _waiting.Count >= Backlog)
            {
                _resumed?.TrySetResult();
            }

            begins = _writing == 0 || (_writing < _concurrency && _waiting.Count >= ConcurrencyThreshold);
            _writing += begins ? 1 : 0;
        }

        if (begins)
        {
            _ = DrainAsync(page ?? Task.CompletedTask);
        }

        return waiting.Written.Task.WaitAsync(cancellation);
    }

    private async Task DrainAsync(Task page)
    {
        await page.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        while (TakeBatch() is { Count: > 0 } batch)
        {
            var startedAt = Clock.GetTimestamp();
            await WriteBatchAsync(batch);
            lock (_lock)
            {
                _held.ExceptWith(batch.SelectMany(waiting => waiting.Keys));
            }

            if ((batch.Count > 1 || AlwaysLingers) && _linger > TimeSpan.Zero)
            {
                await Task.WhenAll(LingerAsync(), PauseAsync(PauseFactor * Clock.GetElapsedTime(startedAt)));
            }
        }
    }

    private async Task LingerAsync()
    {
        Task filled;
        lock (_lock)
        {
            if ((_waiting.Count == 0 && !AlwaysLingers) || _waiting.Count >= FlushThreshold
                || _waiting.Any(waiting => waiting.IsHistory))
            {
                return;
            }

            _filled = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            filled = _filled.Task;
        }

        await filled.WaitAsync(_linger).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task PauseAsync(TimeSpan wanted)
    {
        Task resumed;
        lock (_lock)
        {
            if (_waiting.Count is 0 or >= Backlog || !_waiting.All(waiting => waiting.CanWait))
            {
                return;
            }

            _resumed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            resumed = _resumed.Task;
        }

        await resumed.WaitAsync(wanted < _maxPause ? wanted : _maxPause, Clock)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    // Takes the oldest messages that share no key with a batch in flight or with an older blocked message. If there are
    // none, this writer stops, and the next message or finished batch checks again.
    private List<Waiting> TakeBatch()
    {
        lock (_lock)
        {
            var batch = new List<Waiting>();
            var passed = new HashSet<long>();
            var first = _writing == 1 || _waiting.Count >= ConcurrencyThreshold ? _waiting.First : null;
            for (var node = first; node is not null && batch.Count < _maxMessages;)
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
                    batch.Add(waiting);
                }

                node = next;
            }

            _writing -= batch.Count == 0 ? 1 : 0;
            return batch;
        }
    }

    private async Task WriteBatchAsync(IReadOnlyList<Waiting> batch)
    {
        var writing = RunAsync(batch);
        await writing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!writing.IsCompletedSuccessfully && batch.Count > 1)
        {
            await WriteEachAsync(batch);
            return;
        }

        foreach (var waiting in batch)
        {
            waiting.Written.TrySetFromTask(writing);
        }
    }

    // If the server is unavailable or hangs, each message would wait for its own timeout, so the rest fail after two in
    // a row. A single timeout may be caused by the message.
    private async Task WriteEachAsync(IReadOnlyList<Waiting> batch)
    {
        var timeouts = 0;
        foreach (var (at, waiting) in batch.Index())
        {
            if (timeouts == 2)
            {
                waiting.Written.TrySetFromTask(batch[at - 1].Written.Task);
                continue;
            }

            await WriteBatchAsync([waiting]);
            var isTimeout = waiting.Written.Task.Exception?.InnerException
                is TimeoutException or RedisConnectionException or (NpgsqlException and not PostgresException);
            timeouts = isTimeout ? timeouts + 1 : 0;
        }
    }

    // Every exception is captured in the task, because one thrown here would end the loop permanently.
    private async Task RunAsync(IReadOnlyList<Waiting> batch)
    {
        using var span = GroupSpan.Start(batch, waiting => waiting.Trace);
        try
        {
            await _write([.. batch.Select(waiting => waiting.Message)], CancellationToken.None);
        }
        catch (Exception error)
        {
            span.Fail(error);
            throw;
        }
    }

    private sealed record Waiting(T Message, IReadOnlyList<long> Keys, bool CanWait, bool IsHistory, Activity? Trace)
    {
        public TaskCompletionSource Written { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
