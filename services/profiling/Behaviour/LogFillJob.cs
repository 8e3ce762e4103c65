using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Orders;
using Ecom.Messaging;
using Ecom.Storage.Jobs;

namespace Ecom.Profiling.Behaviour;

/// <summary>Reads from ingestion's log what earlier releases did not store, a page at a time.</summary>
internal sealed class LogFillJob(
    LogFillStore store,
    ProductStore products,
    IServiceProvider services,
    IConfiguration configuration,
    TimeProvider clock,
    Leases leases,
    ILogger<LogFillJob> logger) : LeasedJob("log-fill", TimeSpan.FromSeconds(2), leases, logger)
{
    // During a rolling upgrade, replicas of the earlier release still consume events without storing them.
    private static readonly TimeSpan _secondPassDelay = TimeSpan.FromHours(1);

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        while (configuration["Services:Ingestion"] is not null
            && await store.ReadDueAsync(clock.GetUtcNow(), cancellation) is { } fill)
        {
            var log = services.GetRequiredService<MessageLog>();
            var page = await (fill.Stage is LogFill.Products or LogFill.OnlyProducts
                ? log.ReadProductsAsync(fill.Cursor, cancellation)
                : log.ReadAsync(fill.Cursor, cancellation));
            foreach (var message in page.Messages.Where(
                one => one.Name == nameof(ProductChanged) && fill.Stage != LogFill.Events))
            {
                await products.SaveAsync(message.As<ProductChanged>(), cancellation);
            }

            var next = (page.CaughtUp, fill.Stage) switch
            {
                (false, _) => fill with { Cursor = page.Next },
                (_, LogFill.Products) => new LogFill(LogFill.Events, null, null),
                (_, LogFill.Events) =>
                    new LogFill(LogFill.Rest, page.Next, (clock.GetUtcNow() + _secondPassDelay).UtcDateTime),
                _ => null,
            };
            if (next == fill)
            {
                // An open transaction holds back the rest of the log.
                return;
            }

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
