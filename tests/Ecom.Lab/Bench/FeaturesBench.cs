using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Text.Json;
using Ecom.Cli.Demo;
using Ecom.Cli.Import;
using Ecom.Import.Sending;

namespace Ecom.Lab.Bench;

/// <summary>
/// Benchmarks online reads of entities with a year of history: one customer, the six entities of a payment (51
/// features), and 100 customers per request. Latencies come from the service's own metrics.
/// </summary>
internal sealed class FeaturesBench(SystemClient client, IngestionTarget target)
{
    private const int Customers = 100;
    private const int Lanes = 64;
    private const int BatchSize = 100;
    private const string OneRoute = "/v1/features/{entity}/{id}";
    private const string ManyRoute = "/v1/features/read";
    private static readonly TimeSpan _cache = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan _warmUp = TimeSpan.FromSeconds(4);
    private static readonly MediaTypeHeaderValue _json = new("application/json");
    private long _errors;
    private readonly BenchHistory _history = new(RandomNumberGenerator.GetHexString(8, lowercase: true));

    /// <param name="perSecond">
    /// Reads per second for the first two kinds. The 100-customer read uses a fiftieth of this rate.
    /// </param>
    /// <param name="duration">How long each kind is read.</param>
    /// <param name="report">Called with each stage.</param>
    /// <param name="cancellation">Stops the run.</param>
    public async Task<BenchResult> RunAsync(
        double perSecond, TimeSpan duration, Action<string> report, CancellationToken cancellation)
    {
        report($"loading a year of history of {Customers} customers");
        var gateway = IngestionGateway.Connect(target.Address, target.Key, TimeProvider.System);
        foreach (var batch in _history.Events(Customers, TimeProvider.System.GetUtcNow()).Chunk(BatchSize))
        {
            var results = await gateway.SendEventsAsync(batch, cancellation);
            if (results.FirstOrDefault(result => result.Status != ItemResult.Accepted) is { } rejected)
            {
                throw new SetupException($"Ingestion rejected an event of the benchmark: {rejected.Reason}");
            }
        }

        await new Backlog(client).DrainAsync(report, cancellation);
        report("reference: the bare endpoint at the same rate for 3 s");
        var bare = await BareEndpoint.MeasureAsync(client.Address("feature-store"), perSecond, Lanes, cancellation);

        using var http = client.Connect();
        report($"one customer, {perSecond:N0} reads/s for {duration.TotalSeconds:0} s");
        var one = await MeasureAsync(http, OneRoute, perSecond, duration, One, cancellation);
        report("customer, session, device, IP, card and product of a payment in one read");
        var payment = await MeasureAsync(
            http, ManyRoute, perSecond, duration, number => Many(_history.GetPaymentEntities(Pick(number))), cancellation);
        report($"{Customers} customers in one read");
        var all = Enumerable.Range(0, Customers).Select(_history.Customer).ToArray();
        var many = await MeasureAsync(http, ManyRoute, perSecond / 50, duration, _ => Many(all), cancellation);
        return FeaturesOutcome.ToResult(perSecond, bare, one, payment, many, Interlocked.Read(ref _errors));
    }

    private static int Pick(long number) => (int)(number * 7 % Customers);

    private HttpRequestMessage One(long number) => new(
        HttpMethod.Get, client.Address("feature-store", $"/v1/features/customer/{_history.Customer(Pick(number)).Id}"));

    private HttpRequestMessage Many(IReadOnlyList<EntityReference> entities) =>
        new(HttpMethod.Post, client.Address("feature-store", ManyRoute))
        {
            Content = new ByteArrayContent(JsonSerializer.SerializeToUtf8Bytes(
                new { entities }, JsonSerializerOptions.Web))
            {
                Headers = { ContentType = _json },
            },
        };

    private async Task<FeaturesOutcome.Measured> MeasureAsync(
        HttpClient http,
        string route,
        double perSecond,
        TimeSpan duration,
        Func<long, HttpRequestMessage> request,
        CancellationToken cancellation)
    {
        // Warm up the code and the caches first.
        await new OpenLoop(Lanes).RunAsync(perSecond, _warmUp, SendAsync, cancellation);
        var features = await SendAsync(0, 0, cancellation);
        var before = await ReadHistogramAsync(http, route, cancellation);
        var load = await new OpenLoop(Lanes).RunAsync(perSecond, duration, SendAsync, cancellation);
        var after = await ReadHistogramAsync(http, route, cancellation);
        return new FeaturesOutcome.Measured(load, after.Since(before), features);

        async Task<int> SendAsync(int lane, long number, CancellationToken stopped)
        {
            using var message = request(number);
            using var response = await http.SendAsync(message, stopped);
            var text = await response.Content.ReadAsByteArrayAsync(stopped);
            if (!response.IsSuccessStatusCode)
            {
                // An overloaded service rejects requests, which is also a result.
                Interlocked.Increment(ref _errors);
                return 0;
            }

            return text.AsSpan().Count("\"isDefault\":"u8);
        }
    }

    private async Task<DurationHistogram> ReadHistogramAsync(
        HttpClient http, string route, CancellationToken cancellation)
    {
        // The exporter caches its response briefly.
        await Task.Delay(_cache, cancellation);
        var text = await http.GetStringAsync(client.Address("feature-store", "/metrics"), cancellation);
        return DurationHistogram.Parse(text, route);
    }
}
