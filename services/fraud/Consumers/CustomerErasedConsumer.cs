using Ecom.Contracts.Customers;
using Ecom.Fraud.Storage;
using MassTransit;

namespace Ecom.Fraud.Consumers;

/// <summary>Erases a customer's data. Idempotent: a repeated erasure has no effect.</summary>
internal sealed class CustomerErasedConsumer(Erasure erasure) : IConsumer<CustomerErased>
{
    public Task Consume(ConsumeContext<CustomerErased> context) =>
        erasure.EraseAsync(context.Message, context.CancellationToken);
}
