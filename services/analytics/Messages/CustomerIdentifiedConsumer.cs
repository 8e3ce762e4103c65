using Ecom.Contracts.Customers;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Analytics.Messages;

/// <summary>Stores a sign-in, or merges two customers.</summary>
[Batched]
internal sealed class CustomerIdentifiedConsumer(SalesWriter sales) : IConsumer<CustomerIdentified>
{
    public Task Consume(ConsumeContext<CustomerIdentified> context) =>
        sales.RecordAsync(context.Message, context.CancellationToken);
}
