using Ecom.Hosting;
using Ecom.Messaging.Failures;
using Ecom.Messaging.Pages;
using MassTransit;
using MassTransit.RabbitMqTransport;
using RabbitMQ.Client;

namespace Ecom.Messaging;

/// <summary>
/// Declares both of a service's queues with all their bindings before either is consumed. A publisher that has seen a
/// consumer on the live queue therefore knows that nothing will be dropped.
/// </summary>
internal sealed class Topology(ServiceIdentity identity, Subscriptions subscriptions) : IFilter<ChannelContext>
{
    public async Task Send(ChannelContext context, IPipe<ChannelContext> next)
    {
        await DeclareAsync(context.Channel, context.CancellationToken);
        await next.Send(context);
    }

    public void Probe(ProbeContext context) => context.CreateFilterScope("topology");

    public async Task DeclareAsync(IChannel channel, CancellationToken cancellation)
    {
        foreach (var isHistory in (bool[])[true, false])
        {
            var queue = isHistory ? QueueNames.GetHistory(identity.Name) : QueueNames.GetLive(identity.Name);
            var arguments = FailureQueues.GetArguments(identity.Name);

            // One replica at a time applies the history, which keeps its pages in order.
            arguments["x-single-active-consumer"] = isHistory;
            await channel.QueueDeclareAsync(
                queue, durable: true, exclusive: false, autoDelete: false, arguments, cancellationToken: cancellation);
            await FailureQueues.BindAsync(channel, queue, cancellation);
            var pages = await PageRoutes.DeclareAsync(channel, isHistory, cancellation);
            foreach (var exchange in subscriptions.Exchanges.Where(PageRoutes.IsPaged))
            {
                await channel.QueueBindAsync(
                    queue, pages, string.Empty, PageRoutes.GetHeaders([exchange]), cancellationToken: cancellation);
            }
        }

        foreach (var exchange in subscriptions.Exchanges)
        {
            await BindAsync(channel, exchange, cancellation);
        }
    }

    private async Task BindAsync(IChannel channel, string exchange, CancellationToken cancellation)
    {
        await channel.ExchangeDeclareAsync(
            exchange, ExchangeType.Fanout, durable: true, cancellationToken: cancellation);
        var source = exchange;
        if (PageRoutes.IsPaged(exchange))
        {
            source = PageRoutes.GetUnpaged(exchange);
            await channel.ExchangeDeclareAsync(
                source, ExchangeType.Direct, durable: true, cancellationToken: cancellation);
            await channel.ExchangeBindAsync(source, exchange, string.Empty, cancellationToken: cancellation);
        }

        await channel.QueueBindAsync(
            QueueNames.GetLive(identity.Name), source, string.Empty, cancellationToken: cancellation);
    }
}
