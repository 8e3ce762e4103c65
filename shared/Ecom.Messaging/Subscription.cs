using System.Text.Json;
using Ecom.Messaging.Pages;
using MassTransit;
using MassTransit.Context;
using MassTransit.Serialization;
using Microsoft.Extensions.DependencyInjection;

namespace Ecom.Messaging;

/// <summary>A service's consumers, by the exchange of the message that each one takes.</summary>
internal sealed class Subscriptions(IEnumerable<Type> consumers)
{
    private readonly Dictionary<string, Type[]> _types = (
        from consumer in consumers
        from type in consumer.GetInterfaces()
        where type.IsGenericType && type.GetGenericTypeDefinition() == typeof(IConsumer<>)
        select (Type[])[consumer, type.GenericTypeArguments[0]]).ToDictionary(types => Envelopes.GetExchange(types[1]));

    public IEnumerable<Type> Consumers => consumers;

    public IEnumerable<string> Exchanges => _types.Keys;

    /// <summary>Returns the consumers' names in the inbox.</summary>
    public IEnumerable<string> GetNames(string service) =>
        _types.Values.Select(types => QueueNames.GetConsumer(service, types[1].Name));

    /// <summary>Creates the subscriptions of one queue, which then has concurrency limits of its own.</summary>
    public Dictionary<string, Subscription> Create() => _types.ToDictionary(
        one => one.Key,
        one => (Subscription)Activator.CreateInstance(typeof(Subscription<,>).MakeGenericType(one.Value))!);
}

/// <summary>Passes messages to one consumer in the order of their arrival, whether alone or in a page.</summary>
internal abstract class Subscription
{
    /// <summary>Lets the messages that arrive alone share the limit of those in pages.</summary>
    public abstract void AddTo(IReceiveEndpointConfigurator queue);

    public abstract Task ConsumeAsync(ConsumeContext page, PageItem item, IServiceProvider scope);
}

internal sealed class Subscription<TConsumer, T> : Subscription, IFilter<ConsumeContext<T>>, IDisposable
    where TConsumer : class, IConsumer<T>
    where T : class
{
    // A consumer that writes each message alone would only wait for its database connections.
    private const int Concurrency = 8;

    private readonly SemaphoreSlim _slots =
        new(typeof(TConsumer).IsAssignableTo(typeof(IProjection)) ? Page.MaxItems : Concurrency);

    public override void AddTo(IReceiveEndpointConfigurator queue) => queue.UseFilter(this);

    public override Task ConsumeAsync(ConsumeContext page, PageItem item, IServiceProvider scope) => RunAsync(
        () => scope.GetRequiredService<TConsumer>().Consume(new MessageConsumeContext<T>(
            new ItemContext(page, item.MessageId),
            item.Message.Deserialize<T>(SystemTextJsonMessageSerializer.Options)!)),
        page.CancellationToken);

    public Task Send(ConsumeContext<T> context, IPipe<ConsumeContext<T>> next) =>
        RunAsync(() => next.Send(context), context.CancellationToken);

    public void Probe(ProbeContext context) => context.CreateFilterScope("concurrency");

    public void Dispose() => _slots.Dispose();

    private async Task RunAsync(Func<Task> consume, CancellationToken cancellation)
    {
        await _slots.WaitAsync(cancellation);
        try
        {
            await consume();
        }
        finally
        {
            _slots.Release();
        }
    }

    private sealed class ItemContext(ConsumeContext page, Guid messageId) : ConsumeContextProxy(page)
    {
        public override Guid? MessageId => messageId;
    }
}
