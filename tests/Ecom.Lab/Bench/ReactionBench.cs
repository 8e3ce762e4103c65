using System.Diagnostics;
using System.Net;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Nodes;
using Ecom.Cli.Demo;
using Ecom.Cli.Import;

namespace Ecom.Lab.Bench;

/// <summary>
/// Measures the delay from an event's HTTP request to its effect: a purchased product disappears from every placement,
/// a view changes the home page list, and an order changes the customer's prediction.
/// </summary>
/// <remarks>Customers are processed one at a time, each for one kind of event, so that effects do not mix.</remarks>
internal sealed class ReactionBench(SystemClient client, IngestionTarget target)
{
    private const int MaxItems = 50;
    private const int ViewsOfVisit = 3;
    private const string Home = "home";
    private static readonly TimeSpan _poll = TimeSpan.FromMilliseconds(5);
    private static readonly TimeSpan _timeout = TimeSpan.FromSeconds(20);

    private readonly string _run = RandomNumberGenerator.GetHexString(8, lowercase: true);
    private readonly List<string> _missing = [];

    /// <param name="customers">The number of customers for each of purchases, views and predictions.</param>
    /// <param name="report">Called with each stage.</param>
    /// <param name="cancellation">Stops the run.</param>
    public async Task<BenchResult> RunAsync(int customers, Action<string> report, CancellationToken cancellation)
    {
        var shop = await new ServedShop(client, target).PrepareAsync(report, cancellation);
        report("reference: the bare endpoint, for 3 s");
        var bare = await BareEndpoint.MeasureAsync(client.Address("recommendation"), 0, lanes: 1, cancellation);
        using var sender = new EventSender(target);
        using var reader = client.Connect();
        var placements = await PlacementsAsync(cancellation);
        var (bought, viewed) = (new List<double>(), new List<double>());
        foreach (var customer in shop.CustomerIds)
        {
            var isBuyer = bought.Count <= viewed.Count;
            if (bought.Count + viewed.Count + _missing.Count >= 2 * customers)
            {
                break;
            }

            if (await FrontPageAsync(reader, customer, cancellation) is not { Count: > 1 } list)
            {
                continue;
            }

            report($"{bought.Count} purchases and {viewed.Count} views of {customers}");
            var took = isBuyer
                ? await BuyAsync(sender, reader, customer, list, placements, cancellation)
                : await ViewAsync(sender, reader, customer, list, cancellation);
            if (took is { } ms)
            {
                (isBuyer ? bought : viewed).Add(ms);
            }
        }

        var predicted = await PredictAsync(
            sender, reader, [.. shop.CustomerIds.Reverse()], customers, report, cancellation);
        return Result(new Latencies(bought), new Latencies(viewed), new Latencies(predicted), bare);
    }

    private BenchResult Result(Latencies bought, Latencies viewed, Latencies predicted, LoadRun bare) => new()
    {
        Bench = "reaction",
        Metrics = new Dictionary<string, double>
        {
            ["p50Ms"] = bought.At(0.50),
            ["p99Ms"] = bought.At(0.99),
            ["maxMs"] = bought.Max,
            ["clickP50Ms"] = viewed.At(0.50),
            ["clickP99Ms"] = viewed.At(0.99),
            ["clickMaxMs"] = viewed.Max,
            ["predictionP50Ms"] = predicted.At(0.50),
            ["predictionP99Ms"] = predicted.At(0.99),
            ["predictionMaxMs"] = predicted.Max,
            ["purchases"] = bought.Count,
            ["clicks"] = viewed.Count,
            ["predictions"] = predicted.Count,
            ["errors"] = _missing.Count,
        },
        Yardstick = new Dictionary<string, double>
        {
            ["p50Ms"] = bare.LatenciesMs.At(0.50),
            ["p99Ms"] = bare.LatenciesMs.At(0.99),
        },
        Ratio = Math.Round(bought.At(0.99) / bare.LatenciesMs.At(0.99), 1),
        Targets = new Dictionary<string, BenchTarget>
        {
            ["p99Ms"] = new(2_000, 300, AtLeast: false),
            ["clickP99Ms"] = new(2_000, 300, AtLeast: false),
            ["predictionP99Ms"] = new(2_000, 1_000, AtLeast: false),
            ["errors"] = new(0, 0, AtLeast: false),
        },
        Notes =
        [
            .. _missing.Take(5),
            .. bought.Count + viewed.Count == 0 ? ["No customer has a personal list."] : Array.Empty<string>(),
            .. predicted.Count == 0 ? ["No customer is predicted: train purchases."] : Array.Empty<string>(),
        ],
    };

    private async Task<double?> BuyAsync(
        EventSender sender,
        HttpClient reader,
        string customer,
        IReadOnlyList<Shown> list,
        IReadOnlyList<string> placements,
        CancellationToken cancellation)
    {
        var (product, anchor) = (list[0].ProductId, list[1].ProductId);
        var showing = new List<string>();
        foreach (var placement in placements)
        {
            if (await ShowsAsync(placement))
            {
                showing.Add(placement);
            }
        }

        var watch = Stopwatch.StartNew();
        await sender.SendAsync("v1/track", CreateOrder(customer, product), 1, cancellation);
        while (watch.Elapsed < _timeout)
        {
            while (showing.Count > 0 && !await ShowsAsync(showing[^1]))
            {
                showing.RemoveAt(showing.Count - 1);
            }

            if (showing.Count == 0)
            {
                return watch.Elapsed.TotalMilliseconds;
            }

            await Task.Delay(_poll, cancellation);
        }

        _missing.Add($"{string.Join(", ", showing)} still show {product} to {customer} who bought it.");
        return null;

        async Task<bool> ShowsAsync(string placement) =>
            (await RecommendAsync(reader, customer, placement, anchor, cancellation))
                .Any(item => item.ProductId == product);
    }

    private async Task<double?> ViewAsync(
        EventSender sender,
        HttpClient reader,
        string customer,
        IReadOnlyList<Shown> list,
        CancellationToken cancellation)
    {
        // Viewing a product that the customer already knows may change nothing, so view several that are not yet a
        // reason for a recommendation.
        var known = list.Select(item => item.Because).ToHashSet();
        string[] products =
        [
            .. list.Where(item => !known.Contains(item.ProductId)).Select(item => item.ProductId)
                .DefaultIfEmpty(list[0].ProductId).Take(ViewsOfVisit),
        ];
        var views = products.Select(product =>
            Event(customer, "Product Viewed", new { product_id = product, price = 9.99, currency = "GBP" }, product));
        var visit = JsonSerializer.SerializeToUtf8Bytes(new { batch = views });
        var watch = Stopwatch.StartNew();
        await sender.SendAsync("v1/batch", visit, products.Length, cancellation);
        while (watch.Elapsed < _timeout)
        {
            if (await FrontPageAsync(reader, customer, cancellation) is { } now && HasChanged(list, now))
            {
                return watch.Elapsed.TotalMilliseconds;
            }

            await Task.Delay(_poll, cancellation);
        }

        _missing.Add($"The list of {customer} is the same after views of {string.Join(", ", products)}.");
        return null;
    }

    // Customers who already have a prediction place another order.
    private async Task<List<double>> PredictAsync(
        EventSender sender,
        HttpClient reader,
        IReadOnlyList<string> candidates,
        int customers,
        Action<string> report,
        CancellationToken cancellation)
    {
        var took = new List<double>();
        foreach (var customer in candidates)
        {
            if (took.Count == customers)
            {
                break;
            }

            if (await PredictedAsync(reader, customer, cancellation) is not { Buys: not null } before)
            {
                continue;
            }

            report($"{took.Count} predictions of {customers}");
            var watch = Stopwatch.StartNew();
            await sender.SendAsync("v1/track", CreateOrder(customer, $"predicted-{_run}"), 1, cancellation);
            while (watch.Elapsed < _timeout
                && !(await PredictedAsync(reader, customer, cancellation) is { } now && now.IsUpdateOf(before)))
            {
                await Task.Delay(_poll, cancellation);
            }

            if (watch.Elapsed >= _timeout)
            {
                _missing.Add($"The prediction of {customer} is the same after an order.");
                break;
            }

            took.Add(watch.Elapsed.TotalMilliseconds);
        }

        return took;
    }

    private async Task<Predicted?> PredictedAsync(
        HttpClient reader, string customer, CancellationToken cancellation)
    {
        using var response = await reader.GetAsync(
            client.Address("profiling", $"/v1/customers/{Uri.EscapeDataString(customer)}/profile"), cancellation);
        return response.StatusCode == HttpStatusCode.OK
            && await response.Content.ReadFromJsonAsync<JsonNode>(cancellation) is { } profile
                ? new Predicted(
                    profile["orders"]!.GetValue<long>(),
                    profile["predictions"]?["buysWithin90Days"]?.GetValue<double>())
                : null;
    }

    // Rotation and exploration change a response without any event, so compare only the model's output for each
    // product.
    private static bool HasChanged(IReadOnlyList<Shown> before, IReadOnlyList<Shown> now)
    {
        var known = before.ToDictionary(item => item.ProductId);
        return now.Any(item => known.TryGetValue(item.ProductId, out var old) && item != old)
            || !now.Any(item => known.ContainsKey(item.ProductId));
    }

    // Returns only the personal recommendations.
    private async Task<IReadOnlyList<Shown>> FrontPageAsync(
        HttpClient reader, string customer, CancellationToken cancellation) =>
        [.. (await RecommendAsync(reader, customer, Home, anchor: null, cancellation)).Where(item => item.IsPersonal)];

    private async Task<List<Shown>> RecommendAsync(
        HttpClient reader, string customer, string placement, string? anchor, CancellationToken cancellation)
    {
        var shown = anchor is null ? string.Empty : $"&productId={Uri.EscapeDataString(anchor)}";
        var response = await reader.GetFromJsonAsync<JsonNode>(
            client.Address(
                "recommendation",
                $"/v1/recommendations?placement={placement}&count={MaxItems}"
                    + $"&customerId={Uri.EscapeDataString(customer)}{shown}"),
            cancellation);
        return [.. (response?["items"] as JsonArray ?? []).Select(item => new Shown(
            item!["productId"]!.GetValue<string>(),
            item["score"]!.GetValue<double>(),
            item["reason"]?["productId"]?.GetValue<string>(),
            item["source"]?.GetValue<string>() == "personal"))];
    }

    // Returns the placements that exclude purchased products.
    private async Task<string[]> PlacementsAsync(CancellationToken cancellation) =>
        [.. ((await client.GetAsync("recommendation", "/v1/placements", cancellation)) as JsonArray ?? [])
            .Where(row => row?["settings"]?["excludeBought"]?.GetValue<bool>() is true)
            .Select(row => row!["name"]!.GetValue<string>())];

    private byte[] CreateOrder(string customer, string product) => JsonSerializer.SerializeToUtf8Bytes(Event(
        customer,
        "Order Completed",
        new
        {
            order_id = $"reaction-{_run}-{customer}-{product}",
            currency = "GBP",
            products = new[] { new { product_id = product, quantity = 1, price = 9.99 } },
        },
        product));

    private object Event(string customer, string name, object properties, string? product = null) => new
    {
        type = "track",
        @event = name,
        messageId = $"reaction-{_run}-{customer}-{product}",
        userId = customer,
        timestamp = ViewBatch.EventTime(TimeProvider.System.GetUtcNow()),
        properties,
    };

    private sealed record Predicted(long Orders, double? Buys)
    {
        // Predictions are also refreshed periodically, so a change counts only together with the new order.
        public bool IsUpdateOf(Predicted before) => Orders > before.Orders && Buys is not null && Buys != before.Buys;
    }

    private sealed record Shown(string ProductId, double Score, string? Because, bool IsPersonal);
}
