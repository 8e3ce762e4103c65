using Ecom.Contracts.Customers;
using Ecom.Profiling.Profiles;
using MassTransit;

namespace Ecom.Profiling.Privacy;

/// <summary>Erases a customer's data. Idempotent: a repeated erasure has no effect.</summary>
internal sealed class CustomerErasedConsumer(ErasureStore erasure, ProfileCache cache) : IConsumer<CustomerErased>
{
    public async Task Consume(ConsumeContext<CustomerErased> context)
    {
        var message = context.Message;
        await erasure.EraseAsync(message, context.CancellationToken);
        await cache.DeleteAsync(message.CustomerId);
    }
}
