using MassTransit;

namespace Ecom.Messaging;

/// <summary>
/// Applies the shop's events to a service's tables. It gets all messages of a page at once, and passes them to writers
/// that commit many together. A message that is written alone has a consumer of its own instead.
/// </summary>
public interface IProjection
{
    /// <summary>Completes when the message's effect is committed. A duplicate must change nothing.</summary>
    Task ApplyAsync(InboxEntry entry, object message, CancellationToken cancellation);
}

/// <summary>Subscribes a projection to a message.</summary>
/// <typeparam name="T">A record of Ecom.Contracts.</typeparam>
public interface IProjection<T> : IProjection, IConsumer<T>
    where T : class
{
    Task IConsumer<T>.Consume(ConsumeContext<T> context) =>
        ApplyAsync(InboxEntry.From(context), context.Message, context.CancellationToken);
}
