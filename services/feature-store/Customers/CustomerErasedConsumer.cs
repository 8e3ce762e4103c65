using Ecom.Contracts.Customers;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.FeatureStore.Customers;

/// <summary>Erases a customer.</summary>
internal sealed class CustomerErasedConsumer(ErasureStore erasure) : IConsumer<CustomerErased>
{
    public Task Consume(ConsumeContext<CustomerErased> context) =>
        erasure.EraseAsync(InboxEntry.From(context), context.Message, context.CancellationToken);
}
