using Ecom.Contracts.Forecasts;
using Ecom.Messaging;
using MassTransit;

namespace Ecom.Forecasting.Prices;

/// <summary>Stores competitors' prices. It is idempotent, because the last observation of a day wins.</summary>
internal sealed class MarketPriceObservedConsumer(MarketPriceStore market) : IConsumer<MarketPriceObserved>
{
    public Task Consume(ConsumeContext<MarketPriceObserved> context) =>
        MarketEndpoints.Validate(context.Message) is var (field, problem)
            ? throw new UnusableMessageException($"{field}: {problem}")
            : market.AddAsync([context.Message], context.CancellationToken);
}
