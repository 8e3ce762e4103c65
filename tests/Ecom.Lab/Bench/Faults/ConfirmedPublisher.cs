using RabbitMQ.Client;
using RabbitMQ.Client.Exceptions;

namespace Ecom.Lab.Bench.Faults;

/// <summary>A message to publish to an exchange.</summary>
internal sealed record BusMessage(Guid MessageId, string Exchange, ReadOnlyMemory<byte> Body);

/// <summary>Publishes to a system's broker and retries until it confirms, even across broker restarts.</summary>
internal sealed class ConfirmedPublisher(TrialSystem trial) : IAsyncDisposable
{
    private const int BatchSize = 64;
    private const string ContentType = "application/vnd.masstransit+json";
    private static readonly TimeSpan _pause = TimeSpan.FromMilliseconds(500);
    private IConnection? _connection;
    private IChannel? _channel;

    // Unconfirmed messages are sent again, because an extra copy is harmless.
    public async Task PublishAsync(IReadOnlyList<BusMessage> messages, CancellationToken cancellation)
    {
        foreach (var chunk in messages.Chunk(BatchSize))
        {
            while (true)
            {
                try
                {
                    var channel = await OpenAsync(cancellation);
                    using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
                    limit.CancelAfter(TimeSpan.FromSeconds(15));
                    await Task.WhenAll(chunk.Select(copy => PublishAsync(channel, copy, limit.Token)));
                    break;
                }
                catch (Exception error) when (IsUnavailable(error, cancellation))
                {
                    await Task.Delay(_pause, cancellation);
                }
            }
        }
    }

    public ValueTask DisposeAsync() => _connection?.DisposeAsync() ?? ValueTask.CompletedTask;

    private static bool IsUnavailable(Exception error, CancellationToken cancellation) =>
        error is BrokerUnreachableException or OperationInterruptedException or PublishException or IOException
            or ObjectDisposedException
        || (error is OperationCanceledException && !cancellation.IsCancellationRequested);

    private static Task PublishAsync(IChannel channel, BusMessage copy, CancellationToken cancellation) =>
        channel.BasicPublishAsync(
            copy.Exchange,
            string.Empty,
            mandatory: false,
            new BasicProperties
            {
                MessageId = copy.MessageId.ToString(),
                ContentType = ContentType,
                Persistent = true,
            },
            copy.Body,
            cancellation).AsTask();

    private async Task<IChannel> OpenAsync(CancellationToken cancellation)
    {
        if (_channel is { IsOpen: true } open)
        {
            return open;
        }

        if (_connection is not null)
        {
            await _connection.DisposeAsync();
            _connection = null;
        }

        var factory = BrokerAddress.Parse(trial.Broker).CreateFactory();
        _connection = await factory.CreateConnectionAsync(cancellation);
        _channel = await _connection.CreateChannelAsync(
            new CreateChannelOptions(publisherConfirmationsEnabled: true, publisherConfirmationTrackingEnabled: true),
            cancellation);
        return _channel;
    }
}
