using System.ComponentModel.DataAnnotations;
using System.Text.RegularExpressions;
using Ecom.Api;
using Ecom.Hosting.Settings;
using Ecom.Ingestion.Connectors;
using Ecom.Ingestion.Vocabulary;

namespace Ecom.Ingestion;

/// <summary>The <c>Ingestion</c> configuration section, validated at startup.</summary>
internal sealed partial class IngestionOptions
{
    public const string Section = "Ingestion";

    /// <summary>The maximum size of one event, in bytes of JSON.</summary>
    public const int MaxEventBytes = 128 * 1024;

    /// <summary>The maximum size of a request body, in bytes.</summary>
    public const int MaxBatchBytes = 1024 * 1024;

    /// <summary>
    /// The maximum number of events or products in a request. Tracking libraries may send five times as many.
    /// </summary>
    public const int MaxBatchEvents = 500;

    /// <summary>The maximum number of lines in an order or refund. More could overflow its sums.</summary>
    public const int MaxOrderLines = 2_000;

    private const int MaxTraits = 50;

    /// <summary>Overrides <c>Proxy:PublicUrl</c> for ingestion.</summary>
    public string? PublicUrl { get; init; }

    /// <summary>The settings of all connectors.</summary>
    public ConnectorOptions Connectors { get; init; } = new();

    /// <summary>The maximum nesting depth of an event.</summary>
    [Range(4, 64)]
    public int MaxDepth { get; init; } = 16;

    /// <summary>Overrides <c>Shop:BaseCurrency</c> for this service. The default is the shop's.</summary>
    [RegularExpression("^[A-Z]{3}$")]
    public string? BaseCurrency { get; init; }

    /// <summary>Overrides <c>Shop:Rates</c> for this service. The default is the shop's.</summary>
    public IReadOnlyList<CurrencyRate> Rates { get; init; } = [];

    /// <summary>The number of messages that may wait for RabbitMQ before new events get 503.</summary>
    [Range(1, 100_000_000)]
    public int MaxBacklog { get; init; } = 200_000;

    /// <summary>
    /// The number of custom event names that are counted separately. Further names are accepted and counted together.
    /// </summary>
    [Range(1, 10_000)]
    public int MaxEventNames { get; init; } = 500;

    /// <summary>The number of requests that may wait to be written before further ones get 503.</summary>
    [Range(1, 100_000)]
    public int MaxWaitingRequests { get; init; } = 1_000;

    /// <summary>
    /// The maximum total bytes of request bodies in flight. Further requests get 503. The parsed events need several
    /// times as much memory.
    /// </summary>
    [Range(1_024, long.MaxValue)]
    public long MaxBytesInFlight { get; init; } = 64 * 1024 * 1024;

    /// <summary>The time in which a request body must arrive. Slower requests get 408.</summary>
    [DurationRange("00:00:01", "00:10:00")]
    public TimeSpan BodyTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// The maximum number of open connections, each buffering at most 64 KB. Further connections are closed.
    /// </summary>
    [Range(1, 1_000_000)]
    public int MaxConnections { get; init; } = 4_000;

    /// <summary>The maximum total size of an import's files.</summary>
    [Range(1_024, long.MaxValue)]
    public long MaxImportBytes { get; init; } = 10_000_000_000;

    /// <summary>How many hours the files of an unfinished import are kept.</summary>
    [Range(1, 720)]
    public int KeepUploadsHours { get; init; } = 24;

    /// <summary>How many days an import's result and rejected rows are kept.</summary>
    [Range(1, 36_500)]
    public int KeepImportsDays { get; init; } = 30;

    /// <summary>The pause that ends a history which is sent through the API. Its profiles and lists follow.</summary>
    [DurationRange("00:00:00", "01:00:00")]
    public TimeSpan ImportPause { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>How many days ahead the log's partitions are created.</summary>
    [Range(1, 30)]
    public int PartitionDaysAhead { get; init; } = 3;

    /// <summary>
    /// The days that the raw log is retained, or 0 for no limit. It must be at
    /// least <c>KeepKeysDays</c> and <c>KeepRejectionsDays</c>.
    /// </summary>
    [Range(0, 36_500)]
    public int KeepLogDays { get; init; } = 400;

    /// <summary>
    /// How many days message ids are kept, except those of imports. An event that is sent again later counts as new.
    /// </summary>
    [Range(1, 36_500)]
    public int KeepKeysDays { get; init; } = 30;

    /// <summary>How many days rejected events are kept. Open orders, refunds and payments stay.</summary>
    [Range(1, 36_500)]
    public int KeepRejectionsDays { get; init; } = 90;

    /// <summary>
    /// Up to 50 traits of your own to store from <c>identify</c> events, such as <c>loyalty_level</c>.
    /// </summary>
    public IReadOnlyList<string> Traits { get; init; } = [];

    /// <summary>How long a new key waits before customers are merged because of it.</summary>
    [DurationRange("00:00:00", "365.00:00:00")]
    public TimeSpan MatchDelay { get; init; } = TimeSpan.FromSeconds(3);

    /// <summary>
    /// Whether <see cref="Traits"/> lists only traits that may be stored and that conditions can refer to.
    /// </summary>
    public bool HasValidTraits => Traits.Count <= MaxTraits
        && Traits.All(name => TraitName().IsMatch(name) && TraitReader.MayKeep(name));

    /// <summary>Whether the log is retained at least as long as the data that refers to it.</summary>
    public bool HasValidRetention => KeepLogDays == 0 || KeepLogDays >= Math.Max(KeepKeysDays, KeepRejectionsDays);

    [GeneratedRegex(@"^[A-Za-z_][A-Za-z0-9_]{0,49}\z")]
    private static partial Regex TraitName();
}
