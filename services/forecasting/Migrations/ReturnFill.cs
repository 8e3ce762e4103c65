using Ecom.Contracts.Orders;
using Ecom.Forecasting.Sales;
using Ecom.Messaging;
using Ecom.Messaging.Fills;

namespace Ecom.Forecasting.Migrations;

/// <summary>Stores the refunds that earlier releases left out.</summary>
internal sealed class ReturnFill(ReturnStore returns) : IFill
{
    public string Name => "returns";

    public IAsyncEnumerable<LogPage> ReadAsync(MessageLog log, string? cursor, CancellationToken cancellation) =>
        log.ReadEventsAsync(cursor, cancellation, $"limit=10000&kinds={nameof(OrderRefunded)},{nameof(OrderChanged)}");

    public Task FillAsync(object[] messages, CancellationToken cancellation) => returns.SaveAllAsync(
        [
            .. messages.OfType<OrderRefunded>().Select(OrderReturns.From),
            .. messages.OfType<OrderChanged>().Select(OrderReturns.From),
        ],
        cancellation);
}
