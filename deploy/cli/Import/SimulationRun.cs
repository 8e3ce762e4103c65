using System.Diagnostics;
using Ecom.Cli.Simulator;
using Ecom.Cli.Simulator.Fashion;
using Ecom.Import.Sending;

namespace Ecom.Cli.Import;

/// <summary>Sends simulated events: a history, recent days on top of an existing shop, or a live stream.</summary>
internal sealed class SimulationRun(IngestionGateway gateway, TimeProvider time, string stateFolder)
{
    // The average number of events per simulated visit, including anonymous ones. Used to size the stream.
    private const int EventsPerVisit = 14;
    private static readonly TimeSpan _tick = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan _chunk = TimeSpan.FromMinutes(10);
    private readonly ShopSender _sender = new(gateway);

    /// <summary>
    /// Sends a history that ends yesterday. Repeating it on the same day with the same options sends only duplicates.
    /// </summary>
    /// <param name="options">Size and seed of the shop.</param>
    /// <param name="rate">The maximum events per second; 0 for unlimited.</param>
    /// <param name="progress">Receives the stage, the number of events sent and the total.</param>
    /// <param name="cancellation">Stops after the batches in flight.</param>
    public async Task<ImportReport> LoadHistoryAsync(
        ShopOptions options, double rate, Action<string, int, int> progress, CancellationToken cancellation)
    {
        progress("Generating", 0, 0);
        var end = new DateTimeOffset(time.GetUtcNow().UtcDateTime.Date, TimeSpan.Zero);
        return await SendShopAsync(ShopSimulator.Generate(options, end), rate, progress, cancellation);
    }

    /// <summary>Sends a generated shop, and saves it so that the simulator can continue from it.</summary>
    public async Task<ImportReport> SendShopAsync(
        ShopHistory shop, double rate, Action<string, int, int> progress, CancellationToken cancellation)
    {
        var report = await SendAsync("simulated history", shop.Catalogue, shop.Events, rate, progress, cancellation);
        SavedShop.Save(stateFolder, shop.AsImportedShop());
        return report with { Products = Math.Min(report.Products, shop.Products.Count) };
    }

    /// <summary>Generates the fashion shop up to the end of today. Yesterday and today are live.</summary>
    public FashionHistory GenerateFashion(FashionOptions options) =>
        FashionShop.Generate(options with { LiveDays = 2 }, DateOnly.FromDateTime(time.GetUtcNow().UtcDateTime));

    /// <summary>Sends the selected times of the fashion shop, except those in the future.</summary>
    public async Task<ImportReport> SendFashionAsync(
        FashionHistory shop, Func<DateTimeOffset, bool> isSelected, double rate, Action<string, int, int> progress,
        CancellationToken cancellation)
    {
        var now = time.GetUtcNow();
        ProductUpdate[] updates = [.. shop.ProductUpdates.Where(update => update.At <= now && isSelected(update.At))];
        ShopEvent[] events = [.. shop.Events.Where(e => e.At <= now && isSelected(e.At))];
        var report = await SendAsync(
            "simulated fashion shop", updates.Select(update => update.Json), events, rate, progress, cancellation);
        SavedShop.Save(stateFolder, shop.Shop);

        // A product counts once, however many of its versions were accepted.
        return report with { Products = Math.Min(report.Products, updates.DistinctBy(one => one.ProductId).Count()) };
    }

    /// <summary>Adds stock, visits, payments and fraud for the last days to the last loaded shop.</summary>
    public async Task<ImportReport> RunOnTopAsync(
        OnTopOptions options, double rate, Action<string, int, int> progress, CancellationToken cancellation)
    {
        progress("Generating", 0, 0);
        var live = ShopSimulator.OnTop(LoadedShop(), options, time.GetUtcNow());
        return await SendAsync("simulated on top", live.Catalogue, live.Events, rate, progress, cancellation);
    }

    /// <summary>Streams visits, payments and occasional fraud rings in real time for the given duration.</summary>
    public async Task<ImportReport> StreamAsync(
        int seed, double rate, TimeSpan duration, Action<string, int, int> progress, CancellationToken cancellation)
    {
        var shop = LoadedShop();
        var watch = Stopwatch.StartNew();
        var tally = new Tally();
        var all = (int)(rate * duration.TotalSeconds);
        for (var chunk = 0; tally.Events < all; chunk++)
        {
            var seconds = Math.Min((duration - watch.Elapsed).TotalSeconds, _chunk.TotalSeconds);
            var options = new OnTopOptions
            {
                Seed = seed + chunk,
                Days = 1,
                VisitsPerDay = Math.Max(20, (int)(rate * seconds / EventsPerVisit)),
            };
            var events = ShopSimulator.OnTop(shop, options, time.GetUtcNow()).Events;
            await SendThrottledAsync(
                [.. events.Take(all - tally.Events)],
                e => e.MovedTo(time.GetUtcNow()).Json,
                rate,
                part =>
                {
                    tally.Add(part);
                    progress("Live", tally.Events, all);
                },
                cancellation);
        }

        return Report("simulated live", new Tally(), tally, watch.Elapsed);
    }

    private ImportedShop LoadedShop() =>
        SavedShop.Load(stateFolder) ?? throw new SetupException(
            "No shop has been loaded here yet. Run ./ecom simulate or ./ecom demo first.");

    private async Task<ImportReport> SendAsync(
        string source, IEnumerable<ReadOnlyMemory<byte>> catalogue, IReadOnlyList<ShopEvent> events, double rate,
        Action<string, int, int> progress, CancellationToken cancellation)
    {
        var watch = Stopwatch.StartNew();
        progress("Catalogue", 0, events.Count);
        var products = await _sender.SendProductsAsync(catalogue, cancellation);
        var tally = new Tally();
        if (rate > 0)
        {
            await SendThrottledAsync(events, e => e.Json, rate, Finished, cancellation);
        }
        else
        {
            await _sender.SendEventsAsync(events.Select(e => e.Json), Finished, cancellation);
        }

        return Report(source, products, tally, watch.Elapsed);

        void Finished(Tally part)
        {
            tally.Add(part);
            progress("Events", tally.Events, events.Count);
        }
    }

    // Sends the events that are due at each tick. With a slow server, sending falls behind instead of overloading it.
    private async Task SendThrottledAsync(IReadOnlyList<ShopEvent> events, Func<ShopEvent, ReadOnlyMemory<byte>> write,
        double rate, Action<Tally> finished, CancellationToken cancellation)
    {
        using var timer = new PeriodicTimer(_tick, time);
        var begun = time.GetTimestamp();
        var sent = 0;
        while (sent < events.Count && await timer.WaitForNextTickAsync(cancellation))
        {
            var due = (int)Math.Min(events.Count, time.GetElapsedTime(begun).TotalSeconds * rate);
            while (sent < due)
            {
                var size = Math.Min(due - sent, EventBatches.MaxEvents);
                var batch = events.Skip(sent).Take(size).Select(write).ToArray();
                finished(ShopSender.Count(await gateway.SendEventsAsync(batch, cancellation)));
                sent += batch.Length;
            }
        }
    }

    private static ImportReport Report(string source, Tally products, Tally events, TimeSpan elapsed) =>
        new()
        {
            Source = source,
            Lines = 0,
            DuplicateLinesInFile = 0,
            Products = products.AcceptedEvents,
            RejectedProducts = products.RejectedEvents,
            Tally = events,
            Seconds = elapsed.TotalSeconds,
        };
}
