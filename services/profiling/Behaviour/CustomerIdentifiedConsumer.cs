using Ecom.Contracts.Customers;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Profiling.Behaviour;

/// <summary>Stores the account's country and age, and links the browser to the customer.</summary>
[Batched(InBundles = true)]
internal sealed class CustomerIdentifiedConsumer(CustomerHistoryWriter history) : IConsumer<CustomerIdentified>
{
    public Task Consume(ConsumeContext<CustomerIdentified> context) =>
        history.RecordAsync(InboxEntry.From(context), context.Message, context.CancellationToken);
}
