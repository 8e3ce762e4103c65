using System.Globalization;
using System.Security.Cryptography;
using Ecom.Algorithms.Numerics;
using Ecom.Cli.Demo;
using Ecom.Cli.Import;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Lab.Bench.Faults;

namespace Ecom.Lab.Bench.Fraud;

/// <summary>
/// Benchmarks payment decisions in process, over HTTP, and over the bus at a fixed and at the maximum rate. Also
/// accounts for every payment and counts Redis round trips.
/// </summary>
internal sealed class FraudBench(SystemClient client, IngestionTarget target, InstanceDirectory instance)
{
    private const string Service = "fraud";
    private const int Lanes = 1_024;
    private const int HttpLanes = 128;
    private const int Rules = 30;
    private const int SequentialRequests = 300;
    private const string RoundTrips = "ecom_features_redis_round_trips_total";
    private const int Verified = 2_000;
    private const int CustomersLoaded = 800;
    private static readonly TimeSpan _afterLoad = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan _warmUp = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan _cache = TimeSpan.FromSeconds(1);

    private readonly string _run = RandomNumberGenerator.GetHexString(8, lowercase: true);
    private readonly GivenAddresses _given = GivenAddresses.FromEnvironment(SavedSettings.ReadVariables(instance));
    private readonly IReadOnlyDictionary<string, string> _keys =
        instance.Load<Dictionary<string, string>>("secrets/keys.json") ?? [];

    /// <param name="options">The load.</param>
    /// <param name="report">Called with each stage.</param>
    /// <param name="cancellation">Stops the run.</param>
    public async Task<BenchResult> RunAsync(
        FraudBenchOptions options, Action<string> report, CancellationToken cancellation)
    {
        report("references: a product of matrices; the bare endpoint for 3 s");
        var gigaflops = MatrixBenchmark.MeasureGigaflops(Environment.ProcessorCount);
        var bare = await BareEndpoint.MeasureAsync(client.Address(Service), 0, lanes: 32, cancellation);
        var stream = new PaymentStream(_run, seed: 1);
        report("in process: 200 trees of 16 leaves with reasons and anomaly, 50 rules");
        var (scoring, model) = ScoringBench.Measure(stream, Now, cancellation);

        await AwaitRebuildsAsync(report, cancellation);
        await using var rules = new BenchRules(client, _run);
        using var author = client.Connect();
        author.DefaultRequestHeaders.Remove("X-Api-Key");
        author.DefaultRequestHeaders.Add("X-Api-Key", _keys["fraud-team"]);
        await rules.StartAsync(Rules, author, cancellation);
        if (options.WithModel && !await HasModelAsync(cancellation))
        {
            report("activating the same model, with 30 rules");
            await new TrialModel(instance, Broker, client, TimeProvider.System).ServeAsync(model, cancellation);
        }

        await using var bus = await PaymentBus.OpenAsync(Broker, cancellation);
        report($"history: {options.History:N0} payments of 60 days, over the bus");
        await SendHistoryAsync(bus, stream, options, cancellation);
        using var requests = await RequestsAsync(cancellation);
        report($"requests: warming up, then Redis at {SequentialRequests} of them, one after the other");
        await requests.RunAsync(stream, 'w', options.Rate, _warmUp, cancellation);
        var trips = await RoundTripsAsync(requests, stream, cancellation);
        report($"requests: {options.Rate:N0}/s for {options.Duration.TotalSeconds:0} s");
        var byRequest = await requests.RunAsync(stream, 'a', options.Rate, options.Duration, cancellation);

        report($"bus: {options.Rate:N0}/s for {options.Duration.TotalSeconds:0} s");
        await OnBusAsync(bus, stream, 'x', Lanes, options.Rate, _warmUp, cancellation);
        var open = await OnBusAsync(bus, stream, 'b', Lanes, options.Rate, options.Duration, cancellation);
        report($"bus: {options.InFlight} in flight, at the maximum rate, {options.Duration.TotalSeconds:0} s");
        var meter = new CpuMeter(instance);
        meter.Start();
        var full = await OnBusAsync(bus, stream, 's', options.InFlight, 0, options.Duration, cancellation);
        var spent = meter.Stop(out var others);
        var afterLoad = options.AfterLoad ? await AfterLoadAsync(bus, stream, options, report, cancellation) : null;

        report("counting decisions, and re-evaluating some");
        await new Backlog(client).DrainAsync(report, cancellation);
        var rows = await DecisionRows.ReadAsync(InstanceDatabase.GetConnectionString(instance), _run, cancellation);
        var changed = await CountChangedAsync(cancellation);
        return new FraudOutcome
        {
            Gigaflops = gigaflops,
            Bare = bare,
            Scoring = scoring,
            ByRequest = byRequest,
            Open = open,
            Full = full,
            AfterLoad = afterLoad,
            Trips = trips,
            Spent = spent,
            OtherSeconds = others,
            Payments = bus.Published + requests.Responses,
            Rows = rows,
            Missing = bus.Missing,
            Doubled = bus.Doubled,
            Changed = changed,
            HasModel = await HasModelAsync(cancellation),
        }.ToResult();
    }

    private async Task<LoadRun> AfterLoadAsync(
        PaymentBus bus,
        PaymentStream stream,
        FraudBenchOptions options,
        Action<string> report,
        CancellationToken cancellation)
    {
        report($"bus: a shop's history is loaded, then {options.Rate:N0}/s for a minute");
        await new ShopBench(client, target, instance).LoadAsync(CustomersLoaded, cancellation);
        return await OnBusAsync(bus, stream, 'l', Lanes, options.Rate, _afterLoad, cancellation);
    }

    private async Task<bool> HasModelAsync(CancellationToken cancellation) =>
        (await client.GetAsync(Service, "/v1/models", cancellation))!["champion"] is not null;

    private string Broker => _given.RabbitMq ?? new RabbitMqServer(instance, management: false).Address.AbsoluteUri;

    private static DateTimeOffset Now => TimeProvider.System.GetUtcNow();

    private static Task<LoadRun> OnBusAsync(
        PaymentBus bus,
        PaymentStream stream,
        char part,
        int lanes,
        double perSecond,
        TimeSpan duration,
        CancellationToken cancellation) =>
        new OpenLoop(lanes).RunAsync(
            perSecond,
            duration,
            (_, number, stopped) => bus.DecideAsync(stream.Next(part, number, Now), stopped),
            cancellation);

    // Send in chunks, because fraud processes a history only when the stream pauses.
    private static async Task SendHistoryAsync(
        PaymentBus bus, PaymentStream stream, FraudBenchOptions options, CancellationToken cancellation)
    {
        foreach (var part in Enumerable.Range(0, options.History).Chunk(2_000))
        {
            await Task.WhenAll(part.Select(number => bus.DecideAsync(stream.Past(number, Now), cancellation)));
        }
    }

    // After a Redis restart, two services may still be rebuilding their state.
    private async Task AwaitRebuildsAsync(Action<string> report, CancellationToken cancellation)
    {
        foreach (var service in Rebuild.Comparable)
        {
            await new ServiceGenerations(client, service).WaitUntilIdleAsync(report, cancellation);
        }
    }

    // Sends payments one at a time and reads the service's own round-trip counter.
    private async Task<double> RoundTripsAsync(
        AssessRequests requests, PaymentStream stream, CancellationToken cancellation)
    {
        await new Backlog(client).DrainAsync(_ => { }, cancellation);
        using var http = client.Connect();
        var before = await CountAsync();
        for (var number = 0; number < SequentialRequests; number++)
        {
            await requests.SendAsync(0, stream.Next('r', number, Now), cancellation);
        }

        return Math.Round((await CountAsync() - before) / SequentialRequests, 2);

        async Task<double> CountAsync()
        {
            // The exporter caches its response briefly.
            await Task.Delay(_cache, cancellation);
            var metrics = await http.GetStringAsync(client.Address(Service, "/metrics"), cancellation);
            return metrics.Split('\n')
                .Where(line => line.StartsWith(RoundTrips, StringComparison.Ordinal))
                .Sum(line => double.Parse(
                    line[(line.LastIndexOf('}') + 1)..].Trim().Split(' ')[0], CultureInfo.InvariantCulture));
        }
    }

    private Task<AssessRequests> RequestsAsync(CancellationToken cancellation) =>
        AssessRequests.OpenAsync(client.Address(Service), _keys["checkout"], HttpLanes, cancellation);

    private async Task<long> CountChangedAsync(CancellationToken cancellation)
    {
        var (after, last) = PaymentStream.GetIdRange(_run);
        var changed = 0L;
        for (var seen = 0; seen < Verified;)
        {
            var page = await client.GetAsync(
                Service, $"/v1/decisions/verification?limit=500&cursor={Uri.EscapeDataString(after)}", cancellation);
            var items = page!["items"]!.AsArray()
                .Where(item => string.CompareOrdinal(item!["paymentId"]!.GetValue<string>(), last) < 0).ToArray();
            changed += items.Count(item => item!["same"]?.GetValue<bool>() != true);
            seen += items.Length;
            after = page["next"]!.GetValue<string>();
            if (items.Length == 0)
            {
                break;
            }
        }

        return changed;
    }
}
