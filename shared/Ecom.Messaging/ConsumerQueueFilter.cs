using Ecom.Messaging.Failures;
using MassTransit;
using MassTransit.RabbitMqTransport;
using RabbitMQ.Client;
using RabbitMQ.Client.Exceptions;

namespace Ecom.Messaging;

/// <summary>
/// Declares a consumer's queue whenever it connects. MassTransit's own declaration would fail for a queue that an
/// earlier version created with other arguments.
/// </summary>
internal sealed class ConsumerQueueFilter(string queue) : IFilter<ChannelContext>
{
    public async Task Send(ChannelContext context, IPipe<ChannelContext> next)
    {
        await DeclareAsync(context.ConnectionContext.Connection, context.CancellationToken);
        await FailureQueues.BindAsync(context.Channel, queue, context.CancellationToken);
        await next.Send(context);
    }

    public void Probe(ProbeContext context) => context.CreateFilterScope("consumerQueue");

    // This needs its own channel, because a refusal closes it.
    private async Task DeclareAsync(IConnection connection, CancellationToken cancellation)
    {
        try
        {
            var arguments = FailureQueues.GetArguments(queue);
            await using var channel = await connection.CreateChannelAsync(cancellationToken: cancellation);
            await channel.QueueDeclareAsync(
                queue, durable: true, exclusive: false, autoDelete: false, arguments, cancellationToken: cancellation);
        }
        catch (OperationInterruptedException error)
            when (error.ShutdownReason?.ReplyCode == Constants.PreconditionFailed)
        {
            // The queue keeps its arguments and its messages.
        }
    }
}
