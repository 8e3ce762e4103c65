using System.ComponentModel.DataAnnotations;
using Ecom.Hosting.Settings;

namespace Ecom.Training;

/// <summary>The <c>Training</c> configuration section, which is validated at startup.</summary>
internal sealed class TrainingOptions
{
    public const string Section = "Training";

    /// <summary>Whether a version that passes its gate becomes champion automatically. Default true.</summary>
    public bool AutoPromote { get; init; } = true;

    /// <summary>
    /// Threads of a training process; they never change its result. Default half of the cores, at least 1.
    /// </summary>
    [Range(1, 256)]
    public int Threads { get; init; } = Math.Max(1, Environment.ProcessorCount / 2);

    /// <summary>Whether a training process yields the processor to other processes. Default true.</summary>
    public bool LowPriority { get; init; } = true;

    /// <summary>
    /// The timeout after which a run is killed and fails. Default 4 hours, because a <c>vae</c> run fits twice, each
    /// fit takes up to half an hour on a million interactions, and its champion may need another.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:01", "2.00:00:00")]
    [FormerName("RunLimit")]
    public TimeSpan RunTimeout { get; init; } = TimeSpan.FromHours(4);

    /// <summary>
    /// The memory limit of a training process, in MiB. A run that is predicted to need more is rejected. The memory of
    /// the machine or container is also a limit. Default 2,048.
    /// </summary>
    [Range(64, 1_048_576)]
    public int MemoryLimitMegabytes { get; init; } = 2_048;

    /// <summary>The smaller of the configured limit and the memory of the machine or container, in MiB.</summary>
    public int MemoryLimit => (int)Math.Min(MemoryLimitMegabytes, MachineMegabytes);

    /// <summary>The maximum number of concurrent runs per replica, each for a different model. Default 2.</summary>
    [Range(1, 16)]
    [FormerName("RunsAtOnce")]
    public int MaxConcurrentRuns { get; init; } = 2;

    /// <summary>
    /// The number of concurrent runs that fit in half the memory of the machine or container, and at least one.
    /// </summary>
    public int RunsThatFit => (int)Math.Clamp(MachineMegabytes / 2 / MemoryLimitMegabytes, 1, MaxConcurrentRuns);

    /// <summary>
    /// The folder of the libtorch files for deep models. The default is null, which uses <c>torch</c> next to the
    /// program or else downloads them into the checkout.
    /// </summary>
    public string? TorchPath { get; init; }

    /// <summary>The polling interval for queued runs. Default 1 second.</summary>
    [Range(typeof(TimeSpan), "00:00:00.050", "00:05:00")]
    public TimeSpan PollInterval { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>Time after which a dead replica's run may be taken over. Default 15 seconds.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "00:10:00")]
    public TimeSpan LeaseDuration { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>The maximum number of times that a run is started if its owners crash. Default 3.</summary>
    [Range(1, 100)]
    public int Attempts { get; init; } = 3;

    /// <summary>
    /// The minimum amount by which a challenger's metric must exceed the champion's. The default of 0 accepts any gain.
    /// </summary>
    [Range(0.0, 1.0)]
    public double MinimumGain { get; init; }

    /// <summary>
    /// The minimum time after a model's last run before drift or poor outcomes start another. Default 1 hour.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00", "30.00:00:00")]
    public TimeSpan RetrainPause { get; init; } = TimeSpan.FromHours(1);

    /// <summary>
    /// The time after its last successful training at which a champion is retrained, by model. Zero means never. The
    /// default is 1 day for recommendation and fraud, and 7 days for segments, purchases and ratings.
    /// </summary>
    public IReadOnlyDictionary<string, TimeSpan> RetrainAfter { get; init; } = new Dictionary<string, TimeSpan>
    {
        ["recommendation"] = TimeSpan.FromDays(1),
        ["segments"] = TimeSpan.FromDays(7),
        ["purchases"] = TimeSpan.FromDays(7),
        ["ratings"] = TimeSpan.FromDays(7),
        ["fraud"] = TimeSpan.FromDays(1),
    };

    /// <summary>
    /// The number of new rows since a champion was last trained that triggers retraining, by model. Default none.
    /// </summary>
    public IReadOnlyDictionary<string, int> RetrainAtNewRows { get; init; } = new Dictionary<string, int>();

    /// <summary>Whether the first recommendation model is trained once live events suffice. Default true.</summary>
    public bool TrainFirstModel { get; init; } = true;

    /// <summary>The interval between checks for models to retrain. Default 5 minutes.</summary>
    [Range(typeof(TimeSpan), "00:00:00.050", "1.00:00:00")]
    [FormerName("RetrainCheck")]
    public TimeSpan RetrainCheckInterval { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>Whether a failed data check stops its run. Default true.</summary>
    public bool EnforceDataChecks { get; init; } = true;

    /// <summary>How long scheduled retraining waits after a data check has stopped a run. Default 6 hours.</summary>
    [Range(typeof(TimeSpan), "00:00:00", "30.00:00:00")]
    public TimeSpan DataCheckPause { get; init; } = TimeSpan.FromHours(6);

    /// <summary>The interval between a model's drift checks. Zero means never. Default 6 hours.</summary>
    [Range(typeof(TimeSpan), "00:00:00", "30.00:00:00")]
    public TimeSpan DriftCheckInterval { get; init; } = TimeSpan.FromHours(6);

    /// <summary>The amount by which a stability index must exceed what chance explains. Default 0.1.</summary>
    [Range(0.0, 100.0)]
    public double MinDrift { get; init; } = 0.1;

    /// <summary>
    /// Lowest acceptable live value by metric name (highest, for the metrics of <see cref="LowerIsBetter"/>).
    /// A metric without an entry is compared with its own past. Default none.
    /// </summary>
    public IReadOnlyDictionary<string, double> QualityFloors { get; init; } = new Dictionary<string, double>();

    /// <summary>The relative loss against its own history at which a metric counts as degraded. Default 0.2.</summary>
    [Range(0.0, 1.0)]
    public double QualityTolerance { get; init; } = 0.2;

    /// <summary>The minimum number of outcomes for a measurement to be evaluated. Default 100.</summary>
    [Range(1, int.MaxValue)]
    public int MinimumOutcomes { get; init; } = 100;

    /// <summary>
    /// The error metrics, for which lower is better. Default brier, logLoss, ece, top2%error, mae, rmse, mape, wape.
    /// </summary>
    public IReadOnlyList<string> LowerIsBetter { get; init; } =
        ["brier", "logLoss", "ece", "top2%error", "mae", "rmse", "mape", "wape"];

    private static long MachineMegabytes => GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / 1_048_576;
}

/// <summary>Section <c>Storage</c> of the configuration.</summary>
internal sealed class StorageOptions
{
    public const string Section = "Storage";

    /// <summary>This replica's directory for cached artefacts and work in progress.</summary>
    [Required]
    public required string Path { get; init; }
}
