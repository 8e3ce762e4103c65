using Ecom.Contracts.Orders;
using Ecom.Forecasting.Sales;
using Ecom.Messaging;
using Ecom.Storage.Jobs;

namespace Ecom.Forecasting.Migrations;

/// <summary>Reads from ingestion's log the refunds that earlier releases did not store.</summary>
internal sealed class ReturnFillJob(
    ReturnStore returns,
    IServiceProvider services,
    IConfiguration configuration,
    Leases leases,
    ILogger<ReturnFillJob> logger) : LeasedJob("return-fill", TimeSpan.FromSeconds(10), leases, logger)
{
    private const string Query = $"limit=10000&kinds={nameof(OrderRefunded)},{nameof(OrderChanged)}";

    public override IReadOnlyList<string> Tables => ["return_state"];

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        if (configuration["Services:Ingestion"] is null || await returns.FindFillAsync(cancellation) is not { } fill)
        {
            return;
        }

        var log = services.GetRequiredService<MessageLog>();
        await foreach (var page in log.ReadEventsAsync(fill.Cursor, cancellation, Query))
        {
            await returns.SaveAllAsync([.. page.Messages.Select(Parse).OfType<OrderReturns>()], cancellation);
            await returns.SaveFillAsync(page.Next, page.CaughtUp, cancellation);
        }
    }

    private static OrderReturns? Parse(LogMessage message) => message.Name switch
    {
        nameof(OrderRefunded) => OrderReturns.From(message.As<OrderRefunded>()),
        nameof(OrderChanged) => OrderReturns.From(message.As<OrderChanged>()),
        _ => null,
    };
}
