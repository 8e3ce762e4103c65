using Ecom.ServiceDefaults.Jobs;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging;
using RabbitMQ.Client;
using RabbitMQ.Client.Exceptions;

namespace Ecom.ServiceDefaults.Messaging;

/// <summary>
/// Looks at the broker independently of MassTransit: whether queues exist, how deep they are, who consumes them.
/// </summary>
public sealed partial class Broker(IConfiguration configuration, ServiceIdentity identity, ILogger<Broker> logger)
    : IAsyncDisposable
{
    private readonly SemaphoreSlim _connecting = new(1, 1);
    private readonly SemaphoreSlim _inspecting = new(1, 1);
    private readonly Outage _tlsFailures = new();
    private IConnection? _connection;
    private IChannel? _inspection;
    private volatile bool _isBlocked;

    /// <summary>State of a queue.</summary>
    /// <returns>Null if it does not exist.</returns>
    /// <exception cref="BrokerUnreachableException">The broker cannot be reached.</exception>
    public async Task<QueueState?> ReadQueueAsync(string queue, CancellationToken cancellation)
    {
        await _inspecting.WaitAsync(cancellation);
        var isSound = false;
        try
        {
            if (_inspection is not { IsOpen: true })
            {
                _inspection = await OpenChannelAsync(cancellation);
            }

            var answer = await _inspection.QueueDeclarePassiveAsync(queue, cancellation);
            isSound = true;
            return new QueueState(queue, answer.MessageCount, answer.ConsumerCount);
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
            // The broker closes a channel that asked for what is not there; one that was cancelled still waits.
            if (!isSound && _inspection is { } broken)
            {
                _inspection = null;
                await broken.DisposeAsync();
            }

            _inspecting.Release();
        }
    }

    /// <summary>Opens a channel of its own with publisher confirms; dispose it after use.</summary>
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
    /// Closes a connection on which the broker gave no answer in time, with all its channels; the next use makes a new
    /// one. Such a connection can stay open for good. One that is blocked by an alarm is kept: a new one would be too.
    /// </summary>
    internal Task AbandonConnectionAsync() => _isBlocked ? Task.CompletedTask : CloseAsync();

    /// <summary>
    /// Declares a quorum queue that keeps a message however often it is given back: the last place of what failed.
    /// One that exists with other arguments stays as it is, since no client can change them.
    /// </summary>
    public async Task DeclareKeepingQueueAsync(string queue, CancellationToken cancellation)
    {
        // Without a limit RabbitMQ 4 takes 20. Not its -1 for "none": RabbitMQ 3 then drops at the first return.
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
            // One of an earlier version: it serves as well as it did.
        }
    }

    /// <summary>Closes the connection.</summary>
    public async ValueTask DisposeAsync()
    {
        await CloseAsync();
        _connecting.Dispose();
        _inspecting.Dispose();
    }

    // Closing throws if the broker does not answer it either.
    private Task CloseAsync() => Interlocked.Exchange(ref _connection, null) is { } connection
        ? Task.WhenAny(connection.DisposeAsync().AsTask())
        : Task.CompletedTask;

    private Task NoteBlocked(bool isBlocked)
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
            var address = MessagingExtensions.BrokerAddress(configuration);
            var factory = new ConnectionFactory
            {
                Uri = address,
                Ssl = BrokerTls.For(address),
                AutomaticRecoveryEnabled = false,
                // Whoever asks for the service's health waits for this.
                RequestedConnectionTimeout = TimeSpan.FromSeconds(3),
                ClientProvidedName = $"{identity.Name} inspection",
            };
            var connection = await factory.CreateConnectionAsync(cancellation);
            _tlsFailures.TryEnd();
            _isBlocked = false;
            connection.ConnectionBlockedAsync += (_, _) => NoteBlocked(true);
            connection.ConnectionUnblockedAsync += (_, _) => NoteBlocked(false);
            return _connection = connection;
        }
        catch (BrokerUnreachableException error) when (BrokerTls.DescribeFailure(error) is { } reason)
        {
            if (_tlsFailures.IsNews(error))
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

/// <summary>A queue as the broker sees it.</summary>
/// <param name="Queue">Its name.</param>
/// <param name="Messages">Messages ready to be delivered.</param>
/// <param name="Consumers">Consumers attached.</param>
public sealed record QueueState(string Queue, uint Messages, uint Consumers);
