using Ecom.Contracts.Orders;
using Ecom.Forecasting.Sales;
using Ecom.Messaging;
using Ecom.Storage.Jobs;

namespace Ecom.Forecasting.Returns;

/// <summary>Reads from ingestion's log the refunds that earlier releases did not store.</summary>
internal sealed class ReturnFillJob(
    ReturnStore returns,
    IServiceProvider services,
    IConfiguration configuration,
    TimeProvider clock,
    Leases leases,
    ILogger<ReturnFillJob> logger) : LeasedJob("return-fill", TimeSpan.FromSeconds(10), leases, logger)
{
    private const string Query = $"limit=10000&kinds={nameof(OrderRefunded)},{nameof(OrderChanged)}";

    // During a rolling upgrade, replicas of the earlier release still consume changes without storing their refunds.
    private static readonly TimeSpan _secondPassDelay = TimeSpan.FromHours(1);

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        while (configuration["Services:Ingestion"] is not null
            && await returns.FindFillAsync(clock.GetUtcNow(), cancellation) is { } fill)
        {
            var page = await services.GetRequiredService<MessageLog>().ReadAsync(fill.Cursor, cancellation, Query);
            var next = new ReturnFill(page.CaughtUp ? fill.Passes - 1 : fill.Passes, page.Next);
            if (next == fill)
            {
                // An open transaction holds back the rest of the log.
                return;
            }

            await returns.SaveAllAsync([.. page.Messages.Select(Parse).OfType<OrderReturns>()], cancellation);
            await returns.SaveFillAsync(
                next, page.CaughtUp ? clock.GetUtcNow() + _secondPassDelay : null, cancellation);
        }
    }

    private static OrderReturns? Parse(LogMessage message) => message.Name switch
    {
        nameof(OrderRefunded) => OrderReturns.From(message.As<OrderRefunded>()),
        nameof(OrderChanged) => OrderReturns.From(message.As<OrderChanged>()),
        _ => null,
    };
}
