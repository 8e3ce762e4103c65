using Ecom.Contracts.Customers;
using MassTransit;

namespace Ecom.Analytics.Privacy;

/// <summary>Erases a customer's data. Idempotent: a repeated erasure has no effect.</summary>
internal sealed class CustomerErasedConsumer(ErasureStore erasure) : IConsumer<CustomerErased>
{
    public Task Consume(ConsumeContext<CustomerErased> context) =>
        erasure.EraseAsync(context.Message, context.CancellationToken);
}
