using System.Net.Http.Json;
using Ecom.Cli.Import;
using Ecom.Lab.Bench.Faults;

namespace Ecom.Lab.Bench;

/// <summary>
/// Gives one system a history and finds what things cost there. What is asked costs processor time of all processes; a
/// job costs how long it takes.
/// </summary>
internal sealed class GrowthProbe
{
    private const int Lanes = 16;
    private const int MostCustomers = 2_000;
    private const int CustomersMeasured = 50;
    private const double EventsOfCustomer = 90;
    private const string Customers = "select customer_id from profiling.profiles order by md5(customer_id) limit 500";

    // About a thousand places, evenly spread over the log, in no order.
    private const string Cursors = """
        select transaction_id::text || '-' || position from ingestion.events
        where position % (select max(position) / 1000 + 1 from ingestion.events) = 0
        order by md5(position::text)
        """;

    private readonly TrialSystem _trial;
    private readonly ShopBench _shop;
    private readonly CostMeter _meter;
    private double _history;
    private string[] _customers = [];
    private string[] _cursors = [];
    private JobTimes _jobs = new(new Dictionary<string, (double, double)>());

    public GrowthProbe(TrialSystem trial)
    {
        _trial = trial;
        var target = new IngestionTarget(trial.Client.Address("ingestion"), trial.SenderKey);
        _shop = new ShopBench(trial.Client, target, trial.Instance);
        _meter = new CostMeter(trial.Instance, Lanes);
    }

    /// <summary>What can be asked. Events come first, so that the jobs have work while the rest is measured.</summary>
    public static IReadOnlyList<string> Rows { get; } =
        ["event", "features", "profile", "recommendations", "decision", "logPage"];

    /// <summary>What each row was found to cost.</summary>
    public Dictionary<string, double> Microseconds { get; } = [];

    /// <summary>Sends a shop's mix until there are that many events.</summary>
    public async Task FillAsync(double wanted, Action<string> report, CancellationToken cancellation)
    {
        while (_history < wanted)
        {
            report($"{_history:N0} of {wanted:N0} events of history");
            var customers = (int)Math.Clamp((wanted - _history) / EventsOfCustomer, CustomersMeasured, MostCustomers);
            _history += (await _shop.RunAsync(customers, _ => { }, cancellation)).Metrics["events"];
        }
    }

    /// <summary>Chooses what to ask for and waits for the system to come to rest. Jobs count from then on.</summary>
    public async Task BeginAsync(CancellationToken cancellation)
    {
        _cursors = await ListAsync(Cursors, cancellation);
        _customers = await ListAsync(Customers, cancellation);
        await new CpuMeter(_trial.Instance).IdleAsync(cancellation);
        _jobs = await JobTimes.ReadAsync(_trial.Client, cancellation);
    }

    /// <summary>Microseconds for one of <see cref="Rows"/>, from a few seconds of it.</summary>
    public async Task<double> CostAsync(string row, CancellationToken cancellation)
    {
        using var http = _trial.Client.Connect();
        Task<double> Read(string service, Func<long, string> path, double perSecond) => _meter.CostOfAsync(
            perSecond,
            (number, stopped) => http.GetAsync(_trial.Client.Address(service, path(number)), stopped),
            cancellation);

        return row switch
        {
            "event" => (await _shop.RunAsync(CustomersMeasured, _ => { }, cancellation))
                .Metrics["cpuMicrosecondsPerEvent"],
            "features" => await Read("feature-store", n => $"/v1/features/customer/{Customer(n)}", 500),
            "profile" => await Read("profiling", n => $"/v1/customers/{Customer(n)}/profile", 500),
            "recommendations" => await Read(
                "recommendation", n => $"/v1/recommendations?customerId={Customer(n)}", 500),
            "decision" => await _meter.CostOfAsync(
                perSecond: 100,
                (n, stopped) => http.PostAsJsonAsync(_trial.Client.Address("fraud", "/v1/assess"), Payment(n), stopped),
                cancellation),
            "logPage" => await Read("ingestion", n => $"/v1/log?limit=100&after={_cursors[n % _cursors.Length]}", 100),
            _ => throw new ArgumentOutOfRangeException(nameof(row), row, "Not one of the rows."),
        };
    }

    /// <summary>All costs since <see cref="BeginAsync"/>.</summary>
    public async Task<GrowthCosts> EndAsync(CancellationToken cancellation)
    {
        var jobs = (await JobTimes.ReadAsync(_trial.Client, cancellation)).MeansSince(_jobs);
        var bare = await BareEndpoint.MeasureAsync(
            _trial.Client.Address("ingestion"), perSecond: 0, Lanes, cancellation);
        return new GrowthCosts(_history, bare.Sent / bare.Seconds, Microseconds, jobs);
    }

    private string Customer(long number) => _customers[number % _customers.Length];

    private object Payment(long number) => new
    {
        paymentId = $"growth-{Guid.CreateVersion7()}",
        customerId = Customer(number),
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
