using Ecom.Contracts.Fraud;
using MassTransit;

namespace Ecom.Ingestion.Connectors.Holds;

/// <summary>Makes <see cref="HoldJob"/> ask fraud again. Duplicates and message order do not matter.</summary>
internal sealed class HeldOrdersChangedConsumer(HoldStore holds) : IConsumer<HeldOrdersChanged>
{
    public Task Consume(ConsumeContext<HeldOrdersChanged> context) => holds.AddSignalAsync(context.CancellationToken);
}
