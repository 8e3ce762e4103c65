using Ecom.Contracts.Forecasts;
using Ecom.Forecasting.Endpoints;
using Ecom.Forecasting.Storage;
using Ecom.ServiceDefaults.Messaging;
using MassTransit;

namespace Ecom.Forecasting.Consumers;

/// <summary>Stores competitors' prices. It is idempotent, because the last observation of a day wins.</summary>
internal sealed class MarketPriceObservedConsumer(MarketPriceStore market) : IConsumer<MarketPriceObserved>
{
    public Task Consume(ConsumeContext<MarketPriceObserved> context) =>
        MarketEndpoints.ProblemOf(context.Message) is var (field, problem)
            ? throw new UnusableMessageException($"{field}: {problem}")
            : market.AddAsync([context.Message], context.CancellationToken);
}
