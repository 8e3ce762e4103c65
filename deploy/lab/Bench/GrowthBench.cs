using System.Net.Http.Json;
using System.Security.Cryptography;
using Ecom.Cli.Import;
using Ecom.Cli.Infrastructure;
using Ecom.Cli.Services;
using Ecom.Lab.Bench.Faults;

namespace Ecom.Lab.Bench;

/// <summary>
/// What an event, a read, a decision and each job cost with a short history and with a long one, in a system made for
/// it and deleted afterwards. What is asked costs processor time of all processes, less what they take when nothing
/// happens; a job costs how long it takes.
/// </summary>
internal sealed class GrowthBench
{
    private const int Lanes = 16;
    private const int MostCustomers = 2_000;
    private const int CustomersMeasured = 50;
    private const int ShopsMeasured = 5;
    private const double EventsOfCustomer = 90;
    private const string Customers = "select customer_id from profiling.profiles order by md5(customer_id) limit 500";

    // About a thousand places, evenly spread over the log, in no order.
    private const string Cursors = """
        select transaction_id::text || '-' || position from ingestion.events
        where position % (select max(position) / 1000 + 1 from ingestion.events) = 0
        order by md5(position::text)
        """;

    private readonly TrialSystem _trial;
    private readonly IngestionTarget _target;
    private readonly ShopBench _shop;
    private readonly CostMeter _meter;
    private readonly string _run = RandomNumberGenerator.GetHexString(8, lowercase: true);

    private GrowthBench(TrialSystem trial)
    {
        _trial = trial;
        _target = new IngestionTarget(trial.Client.Address("ingestion"), trial.SenderKey);
        _shop = new ShopBench(trial.Client, _target, trial.Instance);
        _meter = new CostMeter(trial.Instance, Lanes);
    }

    /// <param name="events">Events of the short history.</param>
    /// <param name="times">How many times as long the long one is.</param>
    /// <param name="report">Called with each stage.</param>
    /// <param name="cancellation">Deletes the system.</param>
    /// <returns>Costs with the short history, and with the long one.</returns>
    public static async Task<IReadOnlyList<BenchResult>> RunAsync(
        int events, int times, Action<string> report, CancellationToken cancellation)
    {
        // Code is optimised after a few calls: else the short history would pay for it, and hide what grows.
        var options = new FaultOptions
        {
            Folder = Repository.FaultInstance,
            Variables = new Dictionary<string, string> { ["DOTNET_TC_CallCountThreshold"] = "8" },
        };
        try
        {
            report($"starting a system of its own in {options.Folder}");
            using var trial = await TrialSystem.StartAsync(options, _ => { }, cancellation);
            var bench = new GrowthBench(trial);
            var before = await bench.FillAsync(0, events, report, cancellation);
            var few = await bench.MeasureAsync(report, cancellation);
            var sent = await bench.FillAsync(before + few.Events, (double)events * times, report, cancellation);
            var many = await bench.MeasureAsync(report, cancellation);
            var jobs = many.NoticedJobs();
            return [few.ToResult(before, few, jobs), many.ToResult(sent, few, jobs)];
        }
        finally
        {
            report("removing the system");
            await EcomSystem.RemoveAsync(options.Folder, CancellationToken.None);
        }
    }

    // A shop's mix, until there is as much history as that.
    private async Task<double> FillAsync(
        double sent, double wanted, Action<string> report, CancellationToken cancellation)
    {
        while (sent < wanted)
        {
            report($"{sent:N0} of {wanted:N0} events of history");
            var customers = (int)Math.Clamp((wanted - sent) / EventsOfCustomer, CustomersMeasured, MostCustomers);
            sent += (await _shop.RunAsync(customers, _ => { }, cancellation)).Metrics["events"];
        }

        return sent;
    }

    private async Task<GrowthCosts> MeasureAsync(Action<string> report, CancellationToken cancellation)
    {
        report("measuring");
        var jobs = await JobTimes.ReadAsync(_trial.Client, cancellation);
        var bare = await BareEndpoint.MeasureAsync(_target.Address, perSecond: 0, Lanes, cancellation);
        var shops = new List<IReadOnlyDictionary<string, double>>();
        while (shops.Count < ShopsMeasured)
        {
            shops.Add((await _shop.RunAsync(CustomersMeasured, _ => { }, cancellation)).Metrics);
        }

        var cursors = await ListAsync(Cursors, cancellation);
        var customers = await ListAsync(Customers, cancellation);

        // Waits until most of what the events caused is done.
        await new CpuMeter(_trial.Instance).IdleAsync(cancellation);
        using var http = _trial.Client.Connect();

        string Customer(long number) => customers[number % customers.Length];
        Task<double> Read(string service, Func<long, string> path, double perSecond) => _meter.CostOfAsync(
            perSecond,
            (number, stopped) => http.GetAsync(_trial.Client.Address(service, path(number)), stopped),
            cancellation);

        var asked = new Dictionary<string, double>
        {
            ["event"] = shops.Select(shop => shop["cpuMicrosecondsPerEvent"]).Order().ElementAt(ShopsMeasured / 2),
            ["features"] = await Read("feature-store", n => $"/v1/features/customer/{Customer(n)}", 500),
            ["profile"] = await Read("profiling", n => $"/v1/customers/{Customer(n)}/profile", 500),
            ["recommendations"] = await Read(
                "recommendation", n => $"/v1/recommendations?customerId={Customer(n)}", 500),
            ["decision"] = await _meter.CostOfAsync(
                perSecond: 100,
                (number, stopped) => http.PostAsJsonAsync(
                    _trial.Client.Address("fraud", "/v1/assess"), PaymentOf(Customer(number)), stopped),
                cancellation),
            ["logPage"] = await Read("ingestion", n => $"/v1/log?limit=100&after={cursors[n % cursors.Length]}", 100),
        };
        return new GrowthCosts(
            shops.Sum(shop => shop["events"]),
            bare.Sent / bare.Seconds,
            asked,
            (await JobTimes.ReadAsync(_trial.Client, cancellation)).MeansSince(jobs));
    }

    private object PaymentOf(string customer) => new
    {
        paymentId = $"growth-{_run}-{Guid.CreateVersion7()}",
        customerId = customer,
        amount = 1_999,
        currency = "GBP",
    };

    private async Task<string[]> ListAsync(string sql, CancellationToken cancellation)
    {
        await using var connection = await _trial.OpenDatabaseAsync(cancellation);
        await using var command = connection.CreateCommand();
        command.CommandText = sql;
        command.CommandTimeout = 0;
        await using var rows = await command.ExecuteReaderAsync(cancellation);
        var values = new List<string>();
        while (await rows.ReadAsync(cancellation))
        {
            values.Add(Uri.EscapeDataString(rows.GetString(0)));
        }

        return [.. values];
    }
}
