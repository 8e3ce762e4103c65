using Ecom.Contracts.Customers;
using Ecom.Profiling.Storage;
using Ecom.ServiceDefaults.Messaging;
using MassTransit;

namespace Ecom.Profiling.Consumers;

/// <summary>Stores the account's country and age, and links the browser to the customer.</summary>
[Gathered(InBundles = true)]
internal sealed class CustomerIdentifiedConsumer(CustomerHistory history) : IConsumer<CustomerIdentified>
{
    public Task Consume(ConsumeContext<CustomerIdentified> context) =>
        history.RecordAsync(InboxEntry.Of(context), context.Message, context.CancellationToken);
}
