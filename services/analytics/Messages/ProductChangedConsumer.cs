using Ecom.Contracts.Catalogue;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Analytics.Messages;

/// <summary>Stores a product and the changes of its price, cost and availability.</summary>
[Batched]
internal sealed class ProductChangedConsumer(SalesWriter sales) : IConsumer<ProductChanged>
{
    public Task Consume(ConsumeContext<ProductChanged> context) =>
        sales.RecordAsync(context.Message, context.CancellationToken);
}
