namespace Ecom.Lab.Bench.Faults;

/// <summary>The check that shows that the system serves again after a fault.</summary>
internal enum RecoveryCheck
{
    /// <summary>An event is accepted.</summary>
    Accepts,

    /// <summary>A new event becomes a feature.</summary>
    Features,

    /// <summary>The killed service is ready and responds.</summary>
    Answers,

    /// <summary>Feature reads and fraud decisions use Redis again, even if its data is incomplete.</summary>
    Reads,
}

/// <summary>A process that is killed with SIGKILL and restarted.</summary>
/// <param name="Name">Its name on the command line.</param>
/// <param name="Process">Name of its process.</param>
/// <param name="RecoveryCheck">The check for recovery.</param>
internal sealed record Fault(string Name, string Process, RecoveryCheck RecoveryCheck)
{
    public const string Redis = "redis";

    /// <summary>In the order in which they happen.</summary>
    public static readonly IReadOnlyList<Fault> All =
    [
        new("broker", "rabbitmq", RecoveryCheck.Features),
        new("ingestion", "ingestion", RecoveryCheck.Accepts),
        new("feature-store", "feature-store", RecoveryCheck.Features),
        new("fraud", "fraud", RecoveryCheck.Answers) { Path = null },
        new("profiling", "profiling", RecoveryCheck.Answers) { Path = "/v1/customers/c-1/profile" },
        new("recommendation", "recommendation", RecoveryCheck.Answers) { Path = "/v1/recommendations?customerId=c-1" },
        new("forecasting", "forecasting", RecoveryCheck.Answers) { Path = "/v1/forecast-runs" },
        new("analytics", "analytics", RecoveryCheck.Answers) { Path = "/v1/stats" },
        new("training", "training", RecoveryCheck.Answers) { Path = "/v1/models" },
        new("console", "console", RecoveryCheck.Answers) { Path = "/health/live" },
        new("postgres", "postgres", RecoveryCheck.Accepts),
        new(Redis, "redis", RecoveryCheck.Reads),
    ];

    /// <summary>The path to probe; null to request a fraud decision.</summary>
    public string? Path { get; init; }

    /// <summary>Whether its data is deleted too.</summary>
    public bool LosesData => Name == Redis;
}

/// <summary>The outcome of a fault.</summary>
internal sealed record FaultOutcome
{
    public required string Fault { get; init; }

    /// <summary>The seconds from the kill until the recovery check passed; the timeout if it never did.</summary>
    public required double Seconds { get; init; }

    /// <summary>The seconds from the kill until every service was ready and nothing was degraded.</summary>
    public required double RecoveredSeconds { get; init; }

    /// <summary>The reason why recovery failed; null if it succeeded.</summary>
    public string? Failure { get; init; }

    /// <summary>
    /// Returns one outcome per fault, with the median times of its rounds and the first failure of any round.
    /// </summary>
    public static IReadOnlyList<FaultOutcome> GetMedians(IEnumerable<FaultOutcome> outcomes) =>
    [
        .. outcomes.GroupBy(outcome => outcome.Fault).Select(rounds => new FaultOutcome
        {
            Fault = rounds.Key,
            Seconds = Median.Compute(rounds.Select(round => round.Seconds)),
            RecoveredSeconds = Median.Compute(rounds.Select(round => round.RecoveredSeconds)),
            Failure = rounds.Select(round => round.Failure).FirstOrDefault(failure => failure is not null),
        }),
    ];
}
