using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Orders;
using Ecom.Messaging;
using Ecom.Profiling.Behaviour;
using Ecom.Storage.Jobs;

namespace Ecom.Profiling.Migrations;

/// <summary>Reads from ingestion's log what earlier releases did not store, a page at a time.</summary>
internal sealed class LogFillJob(
    LogFillStore store,
    ProductStore products,
    IServiceProvider services,
    IConfiguration configuration,
    Leases leases,
    ILogger<LogFillJob> logger) : LeasedJob("log-fill", TimeSpan.FromSeconds(2), leases, logger)
{
    public override IReadOnlyList<string> Tables => ["log_fill"];

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        if (configuration["Services:Ingestion"] is null || await store.FindAsync(cancellation) is not { } fill)
        {
            return;
        }

        var log = services.GetRequiredService<MessageLog>();
        var isCatalogue = fill.Stage is LogFill.Products or LogFill.OnlyProducts;
        var nextStage = fill.Stage == LogFill.Products ? new LogFill(LogFill.Events, null) : null;
        var pages = isCatalogue
            ? log.ReadProductsAsync(fill.Cursor, cancellation)
            : log.ReadEventsAsync(fill.Cursor, cancellation);
        await foreach (var page in pages)
        {
            await Task.WhenAll((isCatalogue ? page.Messages : [])
                .Select(message => products.SaveAsync(message.As<ProductChanged>(), cancellation)));
            var next = page.CaughtUp ? nextStage : fill with { Cursor = page.Next };
            await store.SaveAsync([.. page.Messages.Select(Parse).OfType<object>()], next, cancellation);
        }
    }

    private static object? Parse(LogMessage message) => message.Name switch
    {
        nameof(InteractionsRecorded) => message.As<InteractionsRecorded>(),
        nameof(CustomEventsRecorded) => message.As<CustomEventsRecorded>(),
        nameof(OrderPlaced) => message.As<OrderPlaced>(),
        nameof(OrderRefunded) => message.As<OrderRefunded>(),
        nameof(OrderChanged) => message.As<OrderChanged>(),
        _ => null,
    };
}
