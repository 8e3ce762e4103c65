using System.Diagnostics;
using Ecom.Hosting;
using Ecom.Hosting.Jobs;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging;
using RabbitMQ.Client;
using RabbitMQ.Client.Exceptions;

namespace Ecom.Messaging;

/// <summary>
/// Inspects RabbitMQ independently of MassTransit: whether queues exist, their depth and their consumers.
/// </summary>
public sealed partial class Broker(IConfiguration configuration, ServiceIdentity identity, ILogger<Broker> logger)
    : IAsyncDisposable
{
    // RabbitMQ waits this long for a quorum queue, and then reports that it has no messages and no consumers.
    private static readonly TimeSpan _countTimeout = TimeSpan.FromMilliseconds(250);

    private readonly SemaphoreSlim _connecting = new(1, 1);
    private readonly SemaphoreSlim _inspecting = new(1, 1);
    private readonly Outage _tlsFailures = new();
    private IConnection? _connection;
    private ITcpClient? _socket;
    private IChannel? _inspection;
    private volatile bool _isBlocked;

    /// <summary>The virtual host of all queues.</summary>
    public string VirtualHost => MessagingExtensions.GetAddress(configuration).VirtualHost;

    /// <summary>The name of the user that can only consume fraud alerts.</summary>
    public string AlertUser => MessagingExtensions.GetAddress(configuration).AlertUser;

    /// <summary>Reads the state of a queue.</summary>
    /// <returns>Null if it does not exist.</returns>
    /// <exception cref="BrokerUnreachableException">The broker cannot be reached.</exception>
    public async Task<QueueState?> ReadQueueAsync(string queue, CancellationToken cancellation)
    {
        await _inspecting.WaitAsync(cancellation);
        var isChannelUsable = false;
        try
        {
            if (_inspection is not { IsOpen: true })
            {
                _inspection = await OpenChannelAsync(cancellation);
            }

            var started = Stopwatch.GetTimestamp();
            var declared = await _inspection.QueueDeclarePassiveAsync(queue, cancellation);
            isChannelUsable = true;
            return new QueueState(declared.MessageCount, declared.ConsumerCount)
            {
                IsUnknown = declared is { MessageCount: 0, ConsumerCount: 0 }
                    && Stopwatch.GetElapsedTime(started) >= _countTimeout,
            };
        }
        catch (OperationInterruptedException error) when (error.ShutdownReason?.ReplyCode == Constants.NotFound)
        {
            return null;
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            await AbandonConnectionAsync();
            throw;
        }
        finally
        {
            // The broker closes a channel that queried a missing queue, and a cancelled channel is still waiting for
            // its reply.
            if (!isChannelUsable && _inspection is { } broken)
            {
                _inspection = null;
                await broken.DisposeAsync();
            }

            _inspecting.Release();
        }
    }

    /// <summary>Opens a dedicated channel with publisher confirms. The caller must dispose it.</summary>
    public async Task<IChannel> OpenChannelAsync(CancellationToken cancellation)
    {
        var connection = await ConnectAsync(cancellation);
        var options = new CreateChannelOptions(
            publisherConfirmationsEnabled: true, publisherConfirmationTrackingEnabled: true);
        try
        {
            return await connection.CreateChannelAsync(options, cancellation);
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            await AbandonConnectionAsync();
            throw;
        }
    }

    /// <summary>
    /// Closes a connection that timed out, with all its channels, because it could otherwise hang forever. The next use
    /// reconnects. A connection that is blocked by a broker alarm stays open, because a new one would be blocked too.
    /// </summary>
    internal Task AbandonConnectionAsync() => _isBlocked ? Task.CompletedTask : CloseAsync();

    /// <summary>
    /// Declares a quorum queue that retains a message no matter how often it is requeued, as the last stop for failed
    /// messages. An existing queue with other arguments is left unchanged, because clients cannot change them.
    /// </summary>
    public async Task DeclareRetainingQueueAsync(string queue, CancellationToken cancellation)
    {
        // RabbitMQ 4 defaults to 20. Its value for unlimited, -1, makes RabbitMQ 3 drop a message on the first requeue.
        var arguments = new Dictionary<string, object?>
        {
            ["x-queue-type"] = "quorum",
            ["x-delivery-limit"] = int.MaxValue,
        };
        try
        {
            await using var channel = await OpenChannelAsync(cancellation);
            await channel.QueueDeclareAsync(
                queue, durable: true, exclusive: false, autoDelete: false, arguments, cancellationToken: cancellation);
        }
        catch (OperationInterruptedException error)
            when (error.ShutdownReason?.ReplyCode == Constants.PreconditionFailed)
        {
            // The queue was declared by an earlier version and still works.
        }
    }

    /// <summary>Closes the connection.</summary>
    public async ValueTask DisposeAsync()
    {
        await CloseAsync();
        _connecting.Dispose();
        _inspecting.Dispose();
    }

    // If the broker does not respond to the closing either, the client throws and leaves its socket open.
    private async Task CloseAsync()
    {
        var socket = _socket;
        if (Interlocked.Exchange(ref _connection, null) is { } connection)
        {
            await Task.WhenAny(connection.DisposeAsync().AsTask());
            socket?.Dispose();
        }
    }

    private Task SetBlocked(bool isBlocked)
    {
        _isBlocked = isBlocked;
        return Task.CompletedTask;
    }

    private async Task<IConnection> ConnectAsync(CancellationToken cancellation)
    {
        if (_connection is { IsOpen: true } open)
        {
            return open;
        }

        await _connecting.WaitAsync(cancellation);
        try
        {
            if (_connection is { IsOpen: true } opened)
            {
                return opened;
            }

            await CloseAsync();
            var factory = MessagingExtensions.GetAddress(configuration).CreateFactory();
            factory.ClientProvidedName = $"{identity.Name} inspection";
            factory.SocketFactory = family => _socket = ConnectionFactoryBase.DefaultSocketFactory(family);

            // Health requests wait for this timeout.
            factory.RequestedConnectionTimeout = TimeSpan.FromSeconds(3);
            var connection = await factory.CreateConnectionAsync(cancellation);
            _tlsFailures.TryEnd();
            _isBlocked = false;
            connection.ConnectionBlockedAsync += (_, _) => SetBlocked(true);
            connection.ConnectionUnblockedAsync += (_, _) => SetBlocked(false);
            return _connection = connection;
        }
        catch (BrokerUnreachableException error) when (ServerCertificate.DescribeFailure(error) is { } reason)
        {
            if (_tlsFailures.ShouldLog(error))
            {
                LogTlsFailed(reason);
            }

            throw;
        }
        finally
        {
            _connecting.Release();
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "Cannot connect to RabbitMQ with TLS: {Reason}")]
    private partial void LogTlsFailed(string reason);
}

/// <summary>The state of a queue as reported by the broker.</summary>
/// <param name="Messages">Messages ready to be delivered.</param>
/// <param name="Consumers">Consumers attached.</param>
public sealed record QueueState(uint Messages, uint Consumers)
{
    /// <summary>Whether the counts may be zero only because the queue was too busy to respond.</summary>
    public bool IsUnknown { get; init; }
}
