using Ecom.Hosting;
using Ecom.Messaging.Pages;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Npgsql;
using RabbitMQ.Client;
using RabbitMQ.Client.Events;
using RabbitMQ.Client.Exceptions;

namespace Ecom.Messaging.Failures;

/// <summary>
/// Drains this service's error queue into the table <c>parked_messages</c>, acknowledging each message after its row
/// is committed.
/// </summary>
internal sealed partial class Parking(
    Broker broker,
    ConsumerQueues consumers,
    FailureQueues queues,
    ParkedMessages parked,
    PageReader pages,
    ServiceIdentity identity,
    TimeProvider clock,
    ILogger<Parking> logger) : BackgroundService
{
    private const ushort Prefetch = 20;
    private static readonly TimeSpan _wait = TimeSpan.FromSeconds(2);

    private string? _reported;

    /// <summary>
    /// Declares the queues before any consumer can need them. If the broker is down, no consumer has a message, and
    /// they are declared when it is back.
    /// </summary>
    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        try
        {
            await (consumers.AreAwaited ? queues.DeclareAsync(cancellationToken) : Task.CompletedTask);
        }
        catch (BrokerUnreachableException error)
        {
            LogOnce(error.Message);
        }

        await base.StartAsync(cancellationToken);
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) => consumers.Names.Count == 0
        ? Task.CompletedTask
        : RepeatAsync(stoppingToken);

    // Logs a reason once, regardless of how often the operation is retried.
    private void LogOnce(string reason)
    {
        if (_reported != reason)
        {
            _reported = reason;
            LogFailed(reason);
        }
    }

    private async Task RepeatAsync(CancellationToken stopping)
    {
        while (!stopping.IsCancellationRequested)
        {
            try
            {
                await ParkUntilInterruptedAsync(stopping);
            }
            catch (OperationCanceledException) when (stopping.IsCancellationRequested)
            {
                return;
            }
            catch (Exception error)
            {
                LogOnce(error.Message);
                await Task.Delay(_wait, clock, stopping);
            }
        }
    }

    private async Task ParkUntilInterruptedAsync(CancellationToken stopping)
    {
        // Declared again after each interruption, because the broker may have restarted without its data.
        await queues.DeclareAsync(stopping);
        await using var channel = await broker.OpenChannelAsync(stopping);
        var interrupted = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        channel.ChannelShutdownAsync += (_, shutdown) =>
        {
            interrupted.TrySetException(new InvalidOperationException(shutdown.ReplyText));
            return Task.CompletedTask;
        };
        await channel.BasicQosAsync(prefetchSize: 0, Prefetch, global: false, stopping);
        var consumer = new AsyncEventingBasicConsumer(channel);
        consumer.ReceivedAsync += (_, delivery) => ParkAsync(channel, delivery, stopping);
        consumer.UnregisteredAsync += (_, _) =>
        {
            interrupted.TrySetException(new InvalidOperationException($"Queue {queues.Errors} was deleted."));
            return Task.CompletedTask;
        };
        await channel.BasicConsumeAsync(queues.Errors, autoAck: false, consumer, stopping);
        _reported = null;
        await interrupted.Task.WaitAsync(stopping);
    }

    // While the database is down the message is held, because requeuing it would redeliver it in a tight loop.
    private async Task ParkAsync(IChannel channel, BasicDeliverEventArgs delivery, CancellationToken stopping)
    {
        var message =
            FailedDelivery.Read(identity.Name, delivery.BasicProperties, delivery.Body.ToArray(), clock.GetUtcNow());
        while (channel.IsOpen && !stopping.IsCancellationRequested)
        {
            try
            {
                // A page is split instead of parked, because only one of its messages may be the cause.
                await (Envelopes.ReadPage(delivery.Body) is { } page
                    ? pages.SplitAsync(page.Items, stopping)
                    : parked.AddAsync(message, stopping));
                await channel.BasicAckAsync(delivery.DeliveryTag, multiple: false, stopping);
                return;
            }
            catch (Exception error) when (error is NpgsqlException or RabbitMQClientException or IOException)
            {
                LogNotStored(message.MessageId, message.Queue, error.Message);
                await Task.Delay(_wait, clock, stopping);
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Parking failed, trying again: {Reason}")]
    private partial void LogFailed(string reason);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Message {MessageId} of {Queue} cannot be parked yet; it waits in the error queue: {Reason}")]
    private partial void LogNotStored(string? messageId, string queue, string reason);
}
