using System.Diagnostics;
using System.Security.Cryptography;
using System.Text.Json;
using Ecom.Cli.Demo;
using Ecom.Cli.Import;
using Ecom.Cli.Infrastructure;

namespace Ecom.Lab.Bench;

/// <summary>
/// Measures the cost of loading a catalogue and of a stock feed, and how long a product that sells out during the feed
/// is still recommended.
/// </summary>
internal sealed class ProductsBench(SystemClient client, IngestionTarget target, InstanceDirectory instance)
{
    private const int SellOuts = 8;
    private static readonly TimeSpan _pollInterval = TimeSpan.FromMilliseconds(200);
    private static readonly string[] _sizes = ["S", "M", "L", "XL"];

    private readonly string _prefix = $"bench-{RandomNumberGenerator.GetHexString(6, lowercase: true)}";
    private readonly ShopSender _sender =
        new(IngestionGateway.Connect(target.Address, target.Key, TimeProvider.System));

    public async Task<BenchResult> RunAsync(
        int products, int feed, Action<string> report, CancellationToken cancellation)
    {
        await SendAsync(Enumerable.Range(0, SellOuts).Select(DescribeBestseller), cancellation);
        await new Backlog(client).DrainAsync(report, cancellation);

        report($"loading {products:N0} products");
        using var work = new ReferenceWork();
        var (loadSeconds, load) = await MeasureAsync(
            () => SendAsync(Enumerable.Range(0, products).Select(Describe), cancellation), report, cancellation);
        var reference = await work.StopAsync();

        feed = Math.Min(feed, products);
        report($"sending the stock of {feed:N0} products");
        var delays = new List<Task<double>>();
        var (feedSeconds, fed) = await MeasureAsync(SendFeedAsync, report, cancellation);
        var perProduct = load.Values.Sum() * 1e6 / products;
        return new BenchResult
        {
            Bench = "products",
            Metrics = new Dictionary<string, double>
            {
                ["products"] = products,
                ["loadSeconds"] = Math.Round(loadSeconds, 1),
                ["cpuMicrosecondsPerProduct"] = Math.Round(perProduct, 1),
                ["feedSeconds"] = Math.Round(feedSeconds, 1),
                ["cpuMicrosecondsPerStock"] = Math.Round(fed.Values.Sum() * 1e6 / feed, 1),
                ["soldOutMaxSeconds"] = Math.Round((await Task.WhenAll(delays)).Max(), 1),
            },
            Yardstick = new Dictionary<string, double> { [ReferenceWork.Metric] = Math.Round(reference, 1) },
            Ratio = Math.Round(perProduct / reference, 3),
            Processes = load.ToDictionary(
                one => one.Key,
                IReadOnlyDictionary<string, double> (one) => new Dictionary<string, double>
                {
                    ["cpuMicrosecondsPerProduct"] = Math.Round(one.Value * 1e6 / products, 1),
                    ["cpuMicrosecondsPerStock"] = Math.Round(fed.GetValueOrDefault(one.Key) * 1e6 / feed, 1),
                }),
            Targets = new Dictionary<string, BenchTarget> { ["soldOutMaxSeconds"] = new(5, 2, AtLeast: false) },
        };

        // A bestseller sells out after each part of the feed.
        async Task SendFeedAsync()
        {
            foreach (var part in Enumerable.Range(0, feed).Chunk((feed + SellOuts - 1) / SellOuts))
            {
                await SendAsync(part.Select(number => new { product_id = GetId(number), stock = 7 }), cancellation);
                delays.Add(SellOutAsync(GetBestsellerId(delays.Count), cancellation));
            }
        }
    }

    private async Task<(double Seconds, IReadOnlyDictionary<string, double> Cpu)> MeasureAsync(
        Func<Task> send, Action<string> report, CancellationToken cancellation)
    {
        var meter = new CpuMeter(instance);
        meter.Start();
        var watch = Stopwatch.StartNew();
        await send();
        await new Backlog(client).DrainAsync(report, cancellation);
        return (watch.Elapsed.TotalSeconds, meter.Stop(out _));
    }

    private async Task SendAsync(IEnumerable<object> products, CancellationToken cancellation)
    {
        var tally = await _sender.SendProductsAsync(
            products.Select(one => (ReadOnlyMemory<byte>)JsonSerializer.SerializeToUtf8Bytes(one)), cancellation);
        if (tally.RejectedEvents.Count > 0)
        {
            throw new SetupException($"Ingestion rejected products: {string.Join(", ", tally.RejectedEvents.Keys)}.");
        }
    }

    // Returns the seconds from the request until recommendation treats the product as unavailable.
    private async Task<double> SellOutAsync(string id, CancellationToken cancellation)
    {
        var watch = Stopwatch.StartNew();
        await SendAsync([new { product_id = id, stock = 0 }], cancellation);
        while (true)
        {
            var ranking = await client.PostAsync(
                "recommendation", "/v1/recommendations/rank", new { productIds = new[] { id } }, cancellation);
            if ((string?)ranking?["items"]?[0]?["unranked"] == "unavailable")
            {
                return watch.Elapsed.TotalSeconds;
            }

            await Task.Delay(_pollInterval, cancellation);
        }
    }

    private object DescribeBestseller(int number) =>
        new { product_id = GetBestsellerId(number), name = $"Bestseller {number}", price = 20, stock = 5 };

    private object Describe(int number)
    {
        var (style, size) = (number / _sizes.Length, _sizes[number % _sizes.Length]);
        return new
        {
            product_id = GetId(number),
            name = $"Linen shirt {style}, {size}",
            group = $"{_prefix}-style-{style}",
            group_name = $"Linen shirt {style}",
            options = new { size },
            brand = $"Brand {style % 200}",
            category = $"Clothing / Range {style % 20} / Line {style % 300}",
            description = $"A light shirt of washed linen with a soft collar and long sleeves. Style {style}.",
            url = $"https://shop.example/products/{GetId(number)}",
            image_url = $"https://images.shop.example/{GetId(number)}.jpg",
            attributes = new { material = "linen", origin = "Portugal" },
            price = 20 + (style % 80),
            cost = 8 + (style % 10),
            stock = 10 + (number % 50),
        };
    }

    private string GetId(int number) => $"{_prefix}-{number}";

    private string GetBestsellerId(int number) => $"{_prefix}-bestseller-{number}";
}
