using System.Data.Common;
using System.Diagnostics;
using Ecom.Ingestion.Connectors.Pulls;
using Ecom.Ingestion.Customers;
using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.Events;
using Ecom.Storage.Jobs;

namespace Ecom.Ingestion.Connectors.Deliveries;

/// <summary>Turns pending deliveries into events and products, taking one batch of each connector in turn.</summary>
internal sealed class DeliveryJob(
    ConnectorStore connectors,
    DeliveryStore deliveries,
    DeliveryMapping mapping,
    AccountStore accounts,
    LocalIntake intake,
    VendorClient vendors,
    Leases leases,
    ILogger<DeliveryJob> logger)
    : LeasedJob("connector-deliveries", TimeSpan.FromSeconds(5), leases, logger)
{
    private const int ItemsPerWrite = 500;

    // Lets a steady stream of webhooks form batches.
    private static readonly TimeSpan _pause = TimeSpan.FromMilliseconds(50);

    // The other connectors wait meanwhile.
    private static readonly TimeSpan _maxFetchTime = TimeSpan.FromSeconds(30);

    public override IReadOnlyList<string> Tables => ["connectors", "connector_deliveries"];

    protected override TimeSpan IdleInterval => TimeSpan.Zero;

    /// <summary>Looks for pending deliveries now.</summary>
    public void Notify() => Wake();

    protected override async Task RunAsync(CancellationToken cancellation)
    {
        foreach (var connector in await connectors.ListAsync(cancellation))
        {
            if (!connector.Settings.Paused
                && await deliveries.ReadPendingAsync(connector.Id, cancellation) is { Count: > 0 } batch)
            {
                await ProcessAsync(connector, batch, cancellation);
                await Task.Delay(_pause, cancellation);
                Wake();
            }
        }
    }

    private async Task ProcessAsync(Connector connector, List<Delivery> batch, CancellationToken cancellation)
    {
        var objects = deliveries.CreateCache(connector.Id);
        foreach (var delivery in batch.Except(await FetchAsync(connector, batch, cancellation)))
        {
            try
            {
                await mapping.MapAsync(connector, delivery, objects, cancellation);
            }
            catch (Exception error) when (error is not (DbException or TimeoutException or OperationCanceledException))
            {
                delivery.Mark(States.Failed, $"The body cannot be read. {error.Message}");
            }
        }

        // Orders refer to products.
        var client = connector.Client;
        await WriteAsync(batch, one => one.Products, json => intake.WriteProductsAsync(client, json, cancellation));
        await WriteAsync(batch, one => one.Events, json => intake.WriteEventsAsync(client, json, cancellation));
        await ReplaceCustomersAsync(connector, batch, cancellation);
        batch.FindAll(one => one.IsErased).ForEach(one => one.MarkErased());
        await deliveries.FinishAsync(batch, objects, cancellation);
    }

    // Events only add details, so those that the shop no longer has are removed after them.
    private async Task ReplaceCustomersAsync(Connector connector, List<Delivery> batch, CancellationToken cancellation)
    {
        ShopAccount[] shown = [.. batch.Select(one => one.Account).OfType<ShopAccount>()];
        await accounts.RecordAsync(connector.Settings.Url, shown, cancellation);
        var reduced = await accounts.ReduceAsync(shown, cancellation);
        foreach (var blanked in reduced.Where(one => one is { IsBlank: true, IsDeleted: false }))
        {
            batch.First(one => one.Account == blanked)
                .Mark(States.Failed, AccountMapping.DescribeTask("blanked", blanked.Id));
        }
    }

    // Fetches the objects that webhooks name, and returns those webhooks. If that fails, their bodies are used.
    private async Task<List<Delivery>> FetchAsync(
        Connector connector, List<Delivery> batch, CancellationToken cancellation)
    {
        var (protocol, fetched) = (connector.Protocol, new List<Delivery>());
        var requests = batch
            .Where(one => one.Source == Sources.Webhook && connector is { CanPull: true, Pull.Error: null })
            .GroupBy(one => protocol.PlanFetch(one.Topic, one.Json)).Where(same => same.Key is not null);
        var watch = Stopwatch.StartNew();
        foreach (var same in requests.TakeWhile(_ => watch.Elapsed < _maxFetchTime))
        {
            try
            {
                var api = new VendorApi(vendors, connector, cancellation);
                var page = await protocol.ReadAsync(api, same.Key!, new PullRange(default, default, IsFull: true));
                await deliveries.AddAsync(connector, Sources.Pull, page.Items, cancellation);
                fetched.AddRange(page.Items is [] ? [] : same);
            }
            catch (Exception error) when (VendorErrors.IsExpected(error))
            {
                same.First().Details.Add(
                    $"Its body was used. {VendorErrors.Describe(connector, same.Key!.List, error)}");
                break;
            }
        }

        fetched.ForEach(webhook => webhook.Details.Add("The current version was fetched."));
        return fetched;
    }

    private static async Task WriteAsync(
        List<Delivery> batch,
        Func<Delivery, List<ReadOnlyMemory<byte>>> getItems,
        Func<ReadOnlyMemory<byte>[], Task<BatchResponse>> write)
    {
        foreach (var items in batch.SelectMany(getItems, (delivery, json) => (delivery, json)).Chunk(ItemsPerWrite))
        {
            var response = await write(Array.ConvertAll(items, item => item.json));
            foreach (var (item, result) in items.Zip(response.Results))
            {
                Report(item.delivery, result);
            }
        }
    }

    private static void Report(Delivery delivery, EventResult result)
    {
        switch (result.Reason)
        {
            case null:
                delivery.IsErased |= result.Ignored?.Any(field => field.Reason == Reasons.Erased) is true;
                delivery.HasCounted = true;
                delivery.Details.AddRange(result.RejectedLines.Select(line => $"A line was rejected: {line.Reason}."));
                break;
            case Reasons.Erased:
                delivery.IsErased = true;
                break;
            case Reasons.NoRate:
                delivery.Mark(States.Failed, "Add an exchange rate for its currency in the settings, then retry.");
                break;
            case Reasons.IdConflict:
                delivery.Mark(States.Failed, $"It was rejected, because {result.Detail}.");
                break;
            case Reasons.OrderUnknown:
                delivery.Details.Add("It is applied when its order arrives.");
                break;
            default:
                delivery.Mark(States.Failed, $"Its event was rejected: {result.Reason} at {result.Path}.");
                break;
        }
    }
}
