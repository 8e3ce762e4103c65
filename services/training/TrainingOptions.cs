using System.ComponentModel.DataAnnotations;
using Ecom.Hosting.Settings;

namespace Ecom.Training;

/// <summary>The <c>Training</c> configuration section, which is validated at startup.</summary>
internal sealed class TrainingOptions
{
    public const string Section = "Training";

    /// <summary>The relative drop from which a metric counts as degraded.</summary>
    public const double QualityTolerance = 0.2;

    /// <summary>
    /// Whether a version that passes the promotion gate becomes champion without a person's approval.
    /// </summary>
    public bool AutoPromote { get; init; } = true;

    /// <summary>
    /// The number of threads in a training process. It never changes the result. The default is half of the cores.
    /// </summary>
    [Range(1, 256)]
    public int Threads { get; init; } = Math.Max(1, Environment.ProcessorCount / 2);

    /// <summary>
    /// Whether a training process yields to other processes. It then gets about a tenth of its share of a busy
    /// processor.
    /// </summary>
    public bool LowPriority { get; init; } = true;

    /// <summary>
    /// A run that takes longer is stopped and fails. A <c>vae</c> run needs up to three fits of half an hour for a
    /// million interactions.
    /// </summary>
    [DurationRange("00:00:01", "2.00:00:00")]
    public TimeSpan RunTimeout { get; init; } = TimeSpan.FromHours(4);

    /// <summary>
    /// The memory limit of a training process, in MiB. A run that is predicted to need more is rejected. The memory of
    /// the machine or container is also a limit.
    /// </summary>
    [Range(64, 1_048_576)]
    public int MemoryLimitMegabytes { get; init; } = 2_048;

    /// <summary>The smaller of the configured limit and the memory of the machine or container, in MiB.</summary>
    public int MemoryLimit => (int)Math.Min(MemoryLimitMegabytes, MachineMegabytes);

    /// <summary>
    /// How many models a replica trains concurrently, if their limits fit into half of the machine's memory.
    /// </summary>
    [Range(1, 16)]
    public int MaxConcurrentRuns { get; init; } = 2;

    /// <summary>
    /// The number of concurrent runs that fit in half the memory of the machine or container, and at least one.
    /// </summary>
    public int RunsThatFit => (int)Math.Clamp(MachineMegabytes / 2 / MemoryLimitMegabytes, 1, MaxConcurrentRuns);

    /// <summary>
    /// The folder that contains libtorch, for <c>vae</c> and <c>ncf</c>. Without it, <c>torch</c> next to the program
    /// is used, or the library is downloaded into the checkout.
    /// </summary>
    public string? TorchPath { get; init; }

    /// <summary>How often the service checks for queued runs.</summary>
    [DurationRange("00:00:00.050", "00:05:00")]
    public TimeSpan PollInterval { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>The time after which another replica takes over a crashed replica's run.</summary>
    [DurationRange("00:00:01", "00:10:00")]
    public TimeSpan LeaseDuration { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>How much a challenger's metric must exceed the champion's.</summary>
    [Range(0.0, 1.0)]
    public double MinimumGain { get; init; }

    /// <summary>The minimum time between runs of a model that drift or poor quality triggers.</summary>
    [DurationRange("00:00:00", "30.00:00:00")]
    public TimeSpan RetrainPause { get; init; } = TimeSpan.FromHours(1);

    /// <summary>For each model, the age at which it is retrained. <c>00:00:00</c> means never.</summary>
    public IReadOnlyDictionary<string, TimeSpan> RetrainAfter { get; init; } = new Dictionary<string, TimeSpan>
    {
        ["recommendation"] = TimeSpan.FromDays(1),
        ["segments"] = TimeSpan.FromDays(7),
        ["purchases"] = TimeSpan.FromDays(7),
        ["ratings"] = TimeSpan.FromDays(7),
        ["fraud"] = TimeSpan.FromDays(1),
    };

    /// <summary>For each model, the number of new rows at which it is retrained.</summary>
    public IReadOnlyDictionary<string, int> RetrainAtNewRows { get; init; } = new Dictionary<string, int>();

    /// <summary>Whether the first recommendation model is trained once live events suffice.</summary>
    public bool TrainFirstModel { get; init; } = true;

    /// <summary>How often the service checks whether a model needs retraining or a drift check.</summary>
    [DurationRange("00:00:00.050", "1.00:00:00")]
    public TimeSpan RetrainCheckInterval { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>Whether a failed data check stops its run.</summary>
    public bool EnforceDataChecks { get; init; } = true;

    /// <summary>The time between a model's drift checks. <c>00:00:00</c> means never.</summary>
    [DurationRange("00:00:00", "30.00:00:00")]
    public TimeSpan DriftCheckInterval { get; init; } = TimeSpan.FromHours(6);

    /// <summary>
    /// For each metric, the worst acceptable live value. Other metrics are compared with their own past.
    /// </summary>
    public IReadOnlyDictionary<string, double> QualityFloors { get; init; } = new Dictionary<string, double>();

    private static long MachineMegabytes => GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / 1_048_576;
}

/// <summary>Section <c>Storage</c> of the configuration.</summary>
internal sealed class StorageOptions
{
    public const string Section = "Storage";

    /// <summary>The folder in which a replica caches model files. Replicas need not share it.</summary>
    [Required]
    public required string Path { get; init; }
}
