using System.Threading.Channels;

namespace Ecom.Client;

/// <summary>
/// Collects events in memory and sends them in batches in the background, so that a page never waits for the platform.
/// </summary>
/// <remarks>
/// Buffered events are lost if the process crashes, so send orders and payments with
/// <see cref="IngestionClient.SendAsync"/>. Disposing the buffer sends the remaining events.
/// </remarks>
public sealed class EventBuffer : IAsyncDisposable
{
    private readonly IngestionClient _client;
    private readonly TimeSpan _maxWait;
    private readonly int _batchSize;
    private readonly Action<IReadOnlyList<EventVerdict>>? _onResults;
    private readonly Action<IReadOnlyList<ShopEvent>, EcomRequestException>? _onFailure;
    private readonly Channel<ShopEvent> _queue;
    private readonly Task _sending;

    /// <summary>Starts sending.</summary>
    /// <param name="client">Sends the batches.</param>
    /// <param name="batch">The batch size, 1 to 500. A full batch is sent immediately. The default is 100.</param>
    /// <param name="longestWait">The maximum time to wait for a batch to fill. The default is one second.</param>
    /// <param name="capacity">
    /// The maximum number of buffered events; <see cref="TryAdd"/> rejects more. The default is 10,000.
    /// </param>
    /// <param name="onVerdicts">Called with the results of each batch that was sent.</param>
    /// <param name="onFailure">Called with each batch for which all attempts failed. Its events are dropped.</param>
    public EventBuffer(
        IngestionClient client,
        int batch = 100,
        TimeSpan? longestWait = null,
        int capacity = 10_000,
        Action<IReadOnlyList<EventVerdict>>? onVerdicts = null,
        Action<IReadOnlyList<ShopEvent>, EcomRequestException>? onFailure = null)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(batch, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(batch, IngestionClient.MaxBatchSize);
        _client = client;
        _batchSize = batch;
        _maxWait = longestWait ?? TimeSpan.FromSeconds(1);
        _onResults = onVerdicts;
        _onFailure = onFailure;
        _queue = Channel.CreateBounded<ShopEvent>(new BoundedChannelOptions(capacity) { SingleReader = true });
        _sending = Task.Run(SendAsync);
    }

    /// <summary>Adds an event without waiting.</summary>
    /// <returns>False if the event was not added because the buffer is full or disposed.</returns>
    public bool TryAdd(ShopEvent shopEvent) => _queue.Writer.TryWrite(shopEvent);

    /// <summary>Sends the remaining events and stops.</summary>
    public async ValueTask DisposeAsync()
    {
        _queue.Writer.TryComplete();
        await _sending;
    }

    private async Task SendAsync()
    {
        var events = new List<ShopEvent>(_batchSize);
        while (await _queue.Reader.WaitToReadAsync())
        {
            await FillBatchAsync(events);
            try
            {
                var results = await _client.SendBatchAsync(events);
                _onResults?.Invoke(results);
            }
            catch (EcomRequestException error)
            {
                _onFailure?.Invoke([.. events], error);
            }

            events.Clear();
        }
    }

    private async Task FillBatchAsync(List<ShopEvent> events)
    {
        using var timeout = new CancellationTokenSource(_maxWait);
        while (events.Count < _batchSize)
        {
            if (_queue.Reader.TryRead(out var next))
            {
                events.Add(next);
                continue;
            }

            try
            {
                if (!await _queue.Reader.WaitToReadAsync(timeout.Token))
                {
                    return;
                }
            }
            catch (OperationCanceledException)
            {
                return;
            }
        }
    }
}
