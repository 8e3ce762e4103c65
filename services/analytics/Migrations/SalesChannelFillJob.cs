using Ecom.Contracts.Orders;
using Ecom.Messaging;
using Ecom.Storage.Jobs;

namespace Ecom.Analytics.Migrations;

/// <summary>Reads the sales channels of the orders that an earlier release stored from the event log.</summary>
internal sealed class SalesChannelFillJob(
    SalesChannelFillStore fill, IServiceProvider services, Leases leases, ILogger<SalesChannelFillJob> logger)
    : LeasedJob("sales-channel-fill", TimeSpan.FromSeconds(15), leases, logger)
{
    private const string Query = $"limit=2000&kinds={nameof(OrderPlaced)},{nameof(OrderChanged)}";

    public override IReadOnlyList<string> Tables => ["sales_channel_fill"];

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        if (await fill.ReadAsync(cancellation) is (true, var cursor))
        {
            var log = services.GetRequiredService<MessageLog>();
            await foreach (var page in log.ReadEventsAsync(cursor, cancellation, Query))
            {
                await fill.SaveAsync(page, cancellation);
            }
        }
    }
}
