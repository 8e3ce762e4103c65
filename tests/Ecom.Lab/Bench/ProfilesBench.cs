using System.Text.Json.Nodes;
using Ecom.Cli.Demo;

namespace Ecom.Lab.Bench;

/// <summary>Benchmarks reads of profiles with predictions, with a different customer for each request.</summary>
internal sealed class ProfilesBench(SystemClient client)
{
    private const int Lanes = 64;
    private const int Customers = 10_000;
    private const int Page = 5_000;
    private static readonly TimeSpan _warmUp = TimeSpan.FromSeconds(4);
    private long _errors;

    /// <param name="perSecond">Profiles a second.</param>
    /// <param name="duration">How long they are read.</param>
    /// <param name="report">Called with each stage.</param>
    /// <param name="cancellation">Stops the run.</param>
    public async Task<BenchResult> RunAsync(
        double perSecond, TimeSpan duration, Action<string> report, CancellationToken cancellation)
    {
        var customers = await PredictedAsync(cancellation);
        report("reference: the bare endpoint at the same rate for 3 s");
        var bare = await BareEndpoint.MeasureAsync(client.Address("profiling"), perSecond, Lanes, cancellation);
        report($"{perSecond:N0} profiles/s of {customers.Count:N0} customers for {duration.TotalSeconds:0} s");
        using var http = client.Connect();

        // Warm up the code first.
        await new OpenLoop(Lanes).RunAsync(perSecond, _warmUp, SendAsync, cancellation);
        _errors = 0;
        var load = await new OpenLoop(Lanes).RunAsync(perSecond, duration, SendAsync, cancellation);
        return ToResult(perSecond, customers.Count, bare, load);

        async Task SendAsync(int lane, long number, CancellationToken stopped)
        {
            using var response = await http.GetAsync(customers[(int)(number % customers.Count)], stopped);
            await response.Content.ReadAsByteArrayAsync(stopped);
            if (!response.IsSuccessStatusCode)
            {
                Interlocked.Increment(ref _errors);
            }
        }
    }

    private BenchResult ToResult(double perSecond, int customers, LoadRun bare, LoadRun load) => new()
    {
        Bench = "profiles",
        Metrics = new Dictionary<string, double>
        {
            ["requestsPerSecond"] = perSecond,
            ["customers"] = customers,
            ["errors"] = Interlocked.Read(ref _errors),
            ["p50Ms"] = load.LatenciesMs.At(0.50),
            ["p99Ms"] = load.LatenciesMs.At(0.99),
        },
        Yardstick = new Dictionary<string, double>
        {
            ["p50Ms"] = bare.LatenciesMs.At(0.50),
            ["p99Ms"] = bare.LatenciesMs.At(0.99),
        },
        Ratio = Math.Round(load.LatenciesMs.At(0.99) / bare.LatenciesMs.At(0.99), 2),
        Targets = new Dictionary<string, BenchTarget>
        {
            ["p99Ms"] = new(10, 5, AtLeast: false),
            ["errors"] = new(0, 0, AtLeast: false),
        },
        Notes = load.FellBehind is { } behind ? [behind] : [],
    };

    // Returns the profile URLs of customers with predictions.
    private async Task<IReadOnlyList<Uri>> PredictedAsync(CancellationToken cancellation)
    {
        var found = new List<Uri>();
        for (var skip = 0; skip < Customers; skip += Page)
        {
            var rows = await client.GetAsync(
                "profiling", $"/v1/predictions?limit={Page}&cursor={skip}", cancellation) as JsonArray ?? [];
            found.AddRange(rows.Select(row => client.Address(
                "profiling", $"/v1/customers/{Uri.EscapeDataString(row!["customerId"]!.GetValue<string>())}/profile")));
            if (rows.Count < Page)
            {
                break;
            }
        }

        return found.Count > 0 ? found : throw new SetupException("No customer is predicted: run ./ecom demo.");
    }
}
