using Ecom.Contracts.Catalogue;
using Ecom.Profiling.Storage;
using MassTransit;

namespace Ecom.Profiling.Consumers;

/// <summary>Stores product details for association rules and interests. Idempotent: the highest version wins.</summary>
internal sealed class ProductChangedConsumer(InterestStore interests) : IConsumer<ProductChanged>
{
    public Task Consume(ConsumeContext<ProductChanged> context) =>
        interests.KeepAsync(context.Message, context.CancellationToken);
}
