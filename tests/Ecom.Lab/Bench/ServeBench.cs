using System.Globalization;
using System.Text.Json;
using Ecom.Cli.Demo;
using Ecom.Cli.Import;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Cli.Simulator;

namespace Ecom.Lab.Bench;

/// <summary>
/// Benchmarks recommendations for many customers with all features enabled. First runs a closed loop, alternating with
/// a bare endpoint that does one Redis GET of the same size, and then an open loop at a fixed rate. Finally, it ranks
/// lists of products and reads the service's memory.
/// </summary>
internal sealed class ServeBench(SystemClient client, IngestionTarget target, InstanceDirectory instance, int variants)
{
    private const int Lanes = 32;
    private const int DistinctRequests = 5_000;
    private const int ColdRequests = 1_000;
    private const int RankedProducts = 500;
    private const int RankingsPerSecond = 100;
    private static readonly TimeSpan _warmUp = TimeSpan.FromSeconds(6);

    /// <param name="perSecond">Rate of the open loop.</param>
    /// <param name="duration">The total duration of each measurement.</param>
    /// <param name="turns">The number of alternations between the service and the reference.</param>
    /// <param name="report">Called with each stage.</param>
    /// <param name="cancellation">Stops the run.</param>
    public async Task<BenchResult> RunAsync(
        double perSecond, TimeSpan duration, int turns, Action<string> report, CancellationToken cancellation)
    {
        var shop = await new ServedShop(client, target) { Variants = variants }.PrepareAsync(report, cancellation);
        report("rules of each effect and an experiment");
        await using var rules = new ServedRules(client);
        await rules.StartAsync(shop, TimeProvider.System, cancellation);
        var address = client.Address("recommendation");
        var requests = Requests(address, shop, target.Key);
        using var service = await HttpLanes.OpenAsync(address, Lanes, requests, cancellation);
        var first = await MeasureColdAsync(service, cancellation);
        report($"warming up: {requests.Length:N0} different requests");
        await service.RunAsync(0, _warmUp, cancellation);
        var bytes = service.MeanBytes;

        using var reference = await BareRedisEndpoint.StartAsync(GetRedisConfiguration(), bytes, cancellation);
        using var bare = await HttpLanes.OpenAsync(
            reference.Address,
            Lanes,
            [HttpLane.Request(reference.Address, BareRedisEndpoint.Path, key: null)],
            cancellation);
        await bare.RunAsync(0, _warmUp, cancellation);
        report($"closed loop, {Lanes} in flight, {turns} turns with the bare endpoint, responses of {bytes:N0} bytes");
        var (served, plain) = (new List<LoadRun>(), new List<LoadRun>());
        for (var turn = 0; turn < turns; turn++)
        {
            served.Add(await service.RunAsync(0, duration / turns, cancellation));
            plain.Add(await bare.RunAsync(0, duration / turns, cancellation));
        }

        report($"open loop, {perSecond:N0} requests/s");
        var open = await service.RunAsync(perSecond, duration, cancellation);
        report("the bare endpoint at the same rate");
        var openBare = await bare.RunAsync(perSecond, duration / 2, cancellation);
        var result = Result(bytes, served, plain, first, open, openBare);

        var ids = new ServedCatalogue(shop, variants).GetIds();
        report($"ranking lists, {RankingsPerSecond} requests/s");
        using var ranking = await HttpLanes.OpenAsync(address, Lanes, RankRequests(address, shop, ids), cancellation);
        await ranking.RunAsync(0, _warmUp, cancellation);
        var ranked = await ranking.RunAsync(RankingsPerSecond, duration, cancellation);
        return result with
        {
            Metrics = new Dictionary<string, double>(result.Metrics)
            {
                ["rankedProducts"] = Math.Min(RankedProducts, ids.Length),
                ["rankP50Ms"] = ranked.LatenciesMs.At(0.50),
                ["rankP99Ms"] = ranked.LatenciesMs.At(0.99),
                ["variants"] = variants,
                ["residentMiB"] = ReadMebibytes("VmRSS:"),
                ["peakResidentMiB"] = ReadMebibytes("VmHWM:"),
            },
        };
    }

    private byte[][] RankRequests(Uri address, ImportedShop shop, string[] ids)
    {
        var random = new Random(1);
        return [.. shop.CustomerIds.Take(200).Select(customerId =>
        {
            random.Shuffle(ids);
            var body = JsonSerializer.SerializeToUtf8Bytes(new { customerId, productIds = ids.Take(RankedProducts) });
            return HttpLane.Post(address, "/v1/recommendations/rank", target.Key, body);
        })];
    }

    private double ReadMebibytes(string field) => ProcessTree.Read(instance)["recommendation"]
        .SelectMany(process => File.ReadLines($"/proc/{process}/status"))
        .Where(line => line.StartsWith(field, StringComparison.Ordinal))
        .Sum(line => long.Parse(line[field.Length..^"kB".Length], CultureInfo.InvariantCulture) / 1_024);

    // Sends a thousand requests in one second. The generator is warmed up on another service first, so that it is not
    // the bottleneck.
    private async Task<LoadRun> MeasureColdAsync(HttpLanes service, CancellationToken cancellation)
    {
        var (other, second) = (client.Address("ingestion"), TimeSpan.FromSeconds(1));
        using var bare = await HttpLanes.OpenAsync(
            other, Lanes, [HttpLane.Request(other, "/health/live", key: null)], cancellation);
        await bare.RunAsync(ColdRequests, second, cancellation);
        return await service.RunAsync(ColdRequests, second, cancellation);
    }

    private static BenchResult Result(
        int bytes, List<LoadRun> served, List<LoadRun> plain, LoadRun first, LoadRun open, LoadRun openBare)
    {
        // Compare within each turn, because the machine's speed drifts, and take the median, because some turn is
        // always disturbed.
        var ratios = served.Zip(plain, (ours, its) => ours.PerSecond / its.PerSecond).Order().ToArray();
        return new BenchResult
        {
            Bench = "serve",
            Metrics = new Dictionary<string, double>
            {
                ["requestsPerSecond"] = Math.Round(served.Average(run => run.PerSecond)),
                ["ofBare"] = Math.Round(ratios[ratios.Length / 2], 3),
                ["closedP99Ms"] = served.Max(run => run.LatenciesMs.At(0.99)),
                ["p50Ms"] = open.LatenciesMs.At(0.50),
                ["p99Ms"] = open.LatenciesMs.At(0.99),
                ["firstThousandP99Ms"] = first.LatenciesMs.At(0.99),
                ["maxMs"] = open.LatenciesMs.Max,
                ["answerBytes"] = bytes,
            },
            Yardstick = new Dictionary<string, double>
            {
                ["requestsPerSecond"] = Math.Round(plain.Average(run => run.PerSecond)),
                ["p50Ms"] = openBare.LatenciesMs.At(0.50),
                ["p99Ms"] = openBare.LatenciesMs.At(0.99),
            },
            Ratio = Math.Round(ratios[ratios.Length / 2], 3),
            Targets = new Dictionary<string, BenchTarget>
            {
                ["ofBare"] = new(0.5, 0.7, AtLeast: true),
                ["p99Ms"] = new(8, 3, AtLeast: false),
                ["firstThousandP99Ms"] = new(8, 3, AtLeast: false),
                ["rankP99Ms"] = new(10, 5, AtLeast: false),
                ["peakResidentMiB"] = new(512, 384, AtLeast: false),
            },
            Notes = [.. new[] { open.FellBehind }.OfType<string>()],
        };
    }

    // A typical mix for known customers: mostly home pages, then product pages and carts.
    private static byte[][] Requests(Uri address, ImportedShop shop, string key) =>
        [.. Enumerable.Range(0, DistinctRequests).Select(number =>
        {
            var customer = Uri.EscapeDataString(shop.CustomerIds[number % shop.CustomerIds.Count]);
            var product = Uri.EscapeDataString(shop.Products[number * 7 % shop.Products.Count].ProductId);
            var other = Uri.EscapeDataString(shop.Products[number * 11 % shop.Products.Count].ProductId);
            var query = (number % 20) switch
            {
                < 12 => "placement=home",
                < 17 => $"placement=product&productId={product}",
                _ => $"placement=cart&cart={product}&cart={other}",
            };
            return HttpLane.Request(
                address, $"/v1/recommendations?{query}&customerId={customer}&count=10", key);
        })];

    private string GetRedisConfiguration() =>
        GivenAddresses.FromEnvironment(SavedSettings.ReadVariables(instance)).Redis
            ?? new RedisServer(instance, durable: true).Configuration;
}
