using System.Diagnostics;
using System.Globalization;
using Ecom.Cli.Training;
using Ecom.Lab.Bench.Faults;

namespace Ecom.Lab.Bench;

/// <summary>
/// Loads a history into one system and measures its costs: the CPU time of all processes for requests, and the duration
/// for jobs.
/// </summary>
internal sealed class GrowthProbe(TrialSystem trial)
{
    private const int Lanes = 16;
    private const int CustomersForJobs = 10;
    private const string Customers = "select customer_id from profiling.profiles order by md5(customer_id) limit 500";

    // About a thousand positions, evenly spread over the log and shuffled.
    private const string Cursors = """
        select transaction_id::text || '-' || position from ingestion.events
        where position % (select max(position) / 1000 + 1 from ingestion.events) = 0
        order by md5(position::text)
        """;

    private static readonly TimeSpan _jobInterval = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan _jobTurn = _jobInterval * 3;

    private static readonly TrainingConfig[] _models =
        [new("als"), new("segments"), new("purchases", MustSucceed: false)];

    private readonly ShopBench _shop = new(trial.Client, trial.Target, trial.Instance);
    private readonly CostMeter _meter = new(trial.Instance, Lanes);
    private string[] _customers = [];
    private string[] _cursors = [];

    /// <summary>The operations that can be measured. Events come last, since they add to the history.</summary>
    public static IReadOnlyList<string> Rows { get; } =
        ["features", "profile", "recommendations", "decision", "logPage", "event"];

    /// <summary>Length of the history.</summary>
    public double Events { get; private set; }

    /// <summary>How long the models took to train.</summary>
    public TimeSpan Training { get; private set; }

    /// <summary>How long the first lists, segments, rules and forecasts took.</summary>
    public TimeSpan FirstDecisions { get; private set; }

    /// <summary>
    /// Loads typical shop events up to the given count and activates the same kinds of models in each system.
    /// </summary>
    public async Task PrepareAsync(double events, Action<string> report, CancellationToken cancellation)
    {
        var stored = await ListAsync("select count(*)::text from ingestion.events", cancellation);
        Events = double.Parse(stored[0], CultureInfo.InvariantCulture);
        Events += await _shop.FillAsync(events - Events, report, cancellation);
        var watch = Stopwatch.StartNew();
        var errors = await new TrainingRuns(trial.Client, "bench").RunAsync(_models, report, cancellation);
        Training = watch.Elapsed;
        foreach (var (trainer, error) in errors.Where(run => run.Value is not null))
        {
            report($"measuring without {trainer}: {error}");
        }

        watch.Restart();

        // Promote regardless of the quality gate, because both systems must do the same work.
        if (await trial.Client.GetAsync("training", "/v1/models/recommendation/champion", cancellation) is null)
        {
            await trial.Client.PostAsync(
                "training", "/v1/models/recommendation/promote", new { version = 1, reason = "bench" }, cancellation);
        }

        await new FirstDecisions(trial.Client).PrepareAsync(report, cancellation);
        FirstDecisions = watch.Elapsed;
        await new TrialModel(trial.Instance, trial.Broker, trial.Client, TimeProvider.System).ServeAsync(
            TrialModel.Create(seed: 1, TimeProvider.System.GetUtcNow(), cancellation), cancellation);
    }

    /// <summary>Chooses the entities to request and waits until the system is idle.</summary>
    public async Task BeginAsync(CancellationToken cancellation)
    {
        _cursors = await ListAsync(Cursors, cancellation);
        _customers = await ListAsync(Customers, cancellation);
        await new CpuMeter(trial.Instance).IdleAsync(cancellation);
    }

    /// <summary>Measures the CPU microseconds of one of the <see cref="Rows"/> over a few seconds.</summary>
    public async Task<double> CostAsync(string row, CancellationToken cancellation)
    {
        using var http = trial.Client.Connect();
        Task<double> Read(string service, Func<long, string> path, double perSecond) => _meter.MeasureAsync(
            perSecond,
            (number, stopped) => http.GetAsync(trial.Client.Address(service, path(number)), stopped),
            cancellation);

        return row switch
        {
            "event" => await MeasureEventAsync(cancellation),
            "features" => await Read("feature-store", n => $"/v1/features/customer/{Customer(n)}", 500),
            "profile" => await Read("profiling", n => $"/v1/customers/{Customer(n)}/profile", 500),
            "recommendations" => await Read(
                "recommendation", n => $"/v1/recommendations?customerId={Customer(n)}", 500),
            "decision" => await _meter.MeasureAsync(
                perSecond: 100,
                (n, stopped) => http.PostAsJsonAsync(trial.Client.Address("fraud", "/v1/assess"), Payment(n), stopped),
                cancellation),
            "logPage" => await Read("ingestion", n => $"/v1/log?limit=100&cursor={_cursors[n % _cursors.Length]}", 100),
            _ => throw new ArgumentOutOfRangeException(nameof(row), row, "Not one of the rows."),
        };
    }

    /// <summary>Requests a second of the bare endpoint.</summary>
    public async Task<double> MeasureBareAsync(CancellationToken cancellation)
    {
        var bare = await BareEndpoint.MeasureAsync(
            trial.Client.Address("ingestion"), perSecond: 0, Lanes, cancellation);
        return bare.Sent / bare.Seconds;
    }

    /// <summary>Restarts the services so that every job polls for work every few seconds.</summary>
    public Task SpeedUpJobsAsync(IReadOnlyDictionary<string, string> variables, CancellationToken cancellation) =>
        trial.RestartWithAsync(
            new Dictionary<string, string>(variables) { ["ECOM_TEST_JOB_SECONDS"] = $"{_jobInterval.Seconds}" },
            cancellation);

    /// <summary>
    /// Loads a small shop for the jobs to process. Returns the mean milliseconds per cycle, by service and job.
    /// </summary>
    public async Task<IReadOnlyDictionary<string, double>> JobsAsync(CancellationToken cancellation)
    {
        var before = await JobTimes.ReadAsync(trial.Client, cancellation);
        var turn = Task.Delay(_jobTurn, cancellation);
        Events += await _shop.LoadAsync(CustomersForJobs, cancellation);
        await turn;
        return (await JobTimes.ReadAsync(trial.Client, cancellation)).MeansSince(before);
    }

    private async Task<double> MeasureEventAsync(CancellationToken cancellation)
    {
        var found = (await _shop.RunAsync(ShopBench.MinCustomers, _ => { }, cancellation)).Metrics;
        Events += found["events"];
        return found["cpuMicrosecondsPerEvent"];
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
        await using var connection = await trial.OpenDatabaseAsync(cancellation);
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
