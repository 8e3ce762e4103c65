using Ecom.Contracts.Models;
using MassTransit;

namespace Ecom.Messaging.Pages;

/// <summary>Tells a service with a projection where a history begins and ends.</summary>
internal sealed class HistoryStateConsumer(ArrivingHistoryStore history) : IConsumer<HistoryStateChanged>
{
    public Task Consume(ConsumeContext<HistoryStateChanged> context) =>
        history.SaveAsync(context.Message, context.CancellationToken);
}
