using Ecom.Contracts.Customers;
using Ecom.Profiling.Storage;
using MassTransit;

namespace Ecom.Profiling.Consumers;

/// <summary>Erases a customer's data. Idempotent: a repeated erasure has no effect.</summary>
internal sealed class CustomerErasedConsumer(Erasure erasure, ProfileCache cache) : IConsumer<CustomerErased>
{
    public async Task Consume(ConsumeContext<CustomerErased> context)
    {
        var message = context.Message;
        await erasure.EraseAsync(message, context.CancellationToken);
        await cache.DeleteAsync(message.CustomerId);
    }
}
