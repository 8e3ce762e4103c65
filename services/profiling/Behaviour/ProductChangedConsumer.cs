using Ecom.Contracts.Catalogue;
using MassTransit;

namespace Ecom.Profiling.Behaviour;

/// <summary>Stores product details for association rules and interests. Idempotent: the highest version wins.</summary>
internal sealed class ProductChangedConsumer(InterestStore interests) : IConsumer<ProductChanged>
{
    public Task Consume(ConsumeContext<ProductChanged> context) =>
        interests.SaveProductAsync(context.Message, context.CancellationToken);
}
