using Ecom.Ingestion.Connectors.Pulls;
using Ecom.Storage.Customers;
using Ecom.Storage.Jobs;
using Ecom.Storage.Restores;

namespace Ecom.Ingestion.Connectors.Holds;

/// <summary>Asks fraud which orders must be held.</summary>
internal delegate Task<IReadOnlyList<ScreenedOrder>> FindHeldOrders(
    HeldOrderSearch search, CancellationToken cancellation);

/// <summary>Holds and releases orders in the shops until they agree with fraud.</summary>
/// <remarks>Each attempt reads the order and writes only what is missing, so it can be repeated at any point.</remarks>
internal sealed class HoldJob(
    ConnectorStore connectors,
    HoldStore holds,
    FindHeldOrders findHeldOrders,
    VendorClient client,
    TimeProvider clock,
    RestorePauseCheck pause,
    Leases leases,
    ILogger<HoldJob> logger)
    : LeasedJob("order-holds", TimeSpan.FromSeconds(5), leases, logger)
{
    private const int OrdersPerSearch = 2_000;

    // A new process has asked nothing yet, so it catches up after an upgrade or a restore.
    private string? _askedFor;
    private List<ScreenedOrder> _awaited = [];

    public override IReadOnlyList<string> Tables =>
        ["connectors", "connector_deliveries", "hold_signals", "order_holds"];

    protected override TimeSpan IdleInterval => TimeSpan.FromMinutes(1);

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        if (await pause.IsPausedAsync(cancellation))
        {
            return;
        }

        var active = Array.FindAll(
            await connectors.ListAsync(cancellation), one => one is { CanPull: true, Settings.Paused: false });
        string[] holding = [.. active.Where(one => one.Settings.HoldOrders).Select(one => one.Id)];
        var unreleased = active is [] ? [] : await holds.ListUnreleasedAsync(cancellation);
        if (holding is [] && unreleased is [])
        {
            return;
        }

        // The signals are counted before the question, so that one that arrives meanwhile causes another.
        var revisions = string.Join(' ', active.Select(one => (one.Id, one.Revision)));
        var cause = $"{await holds.CountSignalsAsync(cancellation)} {revisions}";
        if (cause != _askedFor)
        {
            List<ScreenedOrder> orders = [];
            foreach (var ids in unreleased.Chunk(OrdersPerSearch).DefaultIfEmpty([]))
            {
                var answer = await findHeldOrders(new(ids), cancellation);
                await holds.RecordAsync(answer, holding, cancellation);
                orders.AddRange(answer);
            }

            (_askedFor, _awaited) = (cause, orders);
        }

        // Fraud can flag a payment before the shop sends its order, and says nothing more when that arrives.
        _awaited = [.. _awaited.Where(one => one.IsHeld).ExceptBy(unreleased, one => one.OrderId)];
        if (_awaited is not [])
        {
            await holds.RecordAsync(_awaited, holding, cancellation);
        }

        foreach (var connector in active)
        {
            foreach (var hold in await holds.ListDueAsync(connector.Id, cancellation))
            {
                var result = await WriteAsync(new VendorApi(client, connector, cancellation), hold);
                await holds.SaveAsync(connector.Id, hold, result, cancellation);
                if (result.HasFailed)
                {
                    break;
                }
            }
        }
    }

    private async Task<HoldResult> WriteAsync(VendorApi api, DueHold hold)
    {
        var connector = api.Connector;
        var isShopify = connector.Protocol.Vendor == Vendor.Shopify;
        try
        {
            return hold is { IsWanted: true, IsLifted: false } && !connector.Settings.HoldOrders
                ? HoldResult.NotYet("The connector no longer holds orders.")
                : await (isShopify ? ShopifyHolds.WriteAsync(new(api), hold) : WooCommerceHolds.WriteAsync(api, hold));
        }
        catch (Exception error) when (VendorErrors.IsExpected(error))
        {
            var (response, now) = ((error as VendorException)?.Response, clock.GetUtcNow());
            var delay = response?.GetRetryAfter(now) ?? PullState.GetDelay(hold.Failures);
            if (response?.Status == StatusCodes.Status429TooManyRequests)
            {
                await holds.ScheduleAsync(connector.Id, now + delay, api.Cancellation);
            }
            else if (response?.Status == StatusCodes.Status403Forbidden)
            {
                client.DiscardToken(connector);
            }

            var ifDenied = isShopify ? ShopifyHolds.Permission : WooCommerceHolds.Permission;
            return HoldResult.Failed(hold, VendorErrors.Describe(connector, "the order", error, ifDenied))
                with { RetryAfter = delay };
        }
    }
}
