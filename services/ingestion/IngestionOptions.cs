using System.ComponentModel.DataAnnotations;
using System.Text.RegularExpressions;
using Ecom.Ingestion.Connectors;
using Ecom.Ingestion.Vocabulary;
using Ecom.Shops;

namespace Ecom.Ingestion;

/// <summary>The <c>Ingestion</c> configuration section, validated at startup.</summary>
internal sealed partial class IngestionOptions
{
    public const string Section = "Ingestion";

    private const int MaxTraits = 50;

    /// <summary>The maximum size of an event's JSON in bytes. The default is 128 KB.</summary>
    [Range(1_024, 16 * 1024 * 1024)]
    public int MaxEventBytes { get; init; } = 128 * 1024;

    /// <summary>The maximum size of a request body in bytes. The default is 1 MB.</summary>
    [Range(1_024, 64 * 1024 * 1024)]
    public int MaxBatchBytes { get; init; } = 1024 * 1024;

    /// <summary>
    /// The maximum number of events or products per request. Libraries may send five times as many. The default is 500.
    /// </summary>
    [Range(1, 10_000)]
    public int MaxBatchEvents { get; init; } = 500;

    /// <summary>
    /// The maximum number of lines in an order or refund. The default is 2,000; more could overflow its sums.
    /// </summary>
    [Range(1, 2_000)]
    public int MaxOrderLines { get; init; } = 2_000;

    /// <summary>Overrides <c>Proxy:PublicUrl</c>, through which it is read.</summary>
    public string? PublicUrl { get; init; }

    /// <summary>The settings of all connectors.</summary>
    public ConnectorOptions Connectors { get; init; } = new();

    /// <summary>The maximum nesting depth of an event. The default is 16.</summary>
    [Range(4, 64)]
    public int MaxDepth { get; init; } = 16;

    /// <summary>The ISO 4217 code of the shop's base currency. The default is <c>Shop:BaseCurrency</c>.</summary>
    [RegularExpression("^[A-Z]{3}$")]
    public string? BaseCurrency { get; init; }

    /// <summary>The exchange rates of other currencies, by date. Defaults to <c>Shop:Rates</c>.</summary>
    public IReadOnlyList<CurrencyRate> Rates { get; init; } = [];

    /// <summary>
    /// The outbox backlog at which new events are rejected with 503. The default is 200,000 messages.
    /// </summary>
    [Range(1, 100_000_000)]
    public int MaxBacklog { get; init; } = 200_000;

    /// <summary>
    /// The number of custom event names that are counted separately. Events with further names are still accepted and
    /// are counted together. The default is 500.
    /// </summary>
    [Range(1, 10_000)]
    public int MaxEventNames { get; init; } = 500;

    /// <summary>The maximum number of events per transaction. The default is 4,000.</summary>
    [Range(1, 100_000)]
    public int MaxGroupEvents { get; init; } = 4_000;

    /// <summary>
    /// The maximum number of requests queued for the writer. Further requests get 503. The default is 1,000.
    /// </summary>
    [Range(1, 100_000)]
    public int MaxWaitingRequests { get; init; } = 1_000;

    /// <summary>
    /// The maximum total bytes of request bodies in flight. Further requests get 503. The default is 64 MB. The parsed
    /// events need several times as much memory.
    /// </summary>
    [Range(1_024, long.MaxValue)]
    public long MaxBytesInFlight { get; init; } = 64 * 1024 * 1024;

    /// <summary>
    /// The time allowed for receiving a request's body, after which the response is 408. The default is 30 seconds.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:01", "00:10:00")]
    public TimeSpan BodyTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// The maximum number of open connections, each buffering at most 64 KB. Further connections are closed. The
    /// default is 4,000.
    /// </summary>
    [Range(1, 1_000_000)]
    public int MaxConnections { get; init; } = 4_000;

    /// <summary>The maximum total size of an import's files in bytes. The default is 10 GB.</summary>
    [Range(1_024, long.MaxValue)]
    public long MaxImportBytes { get; init; } = 10_000_000_000;

    /// <summary>The hours after which the files of an unfinished import are deleted. The default is 24.</summary>
    [Range(1, 720)]
    public int KeepUploadsHours { get; init; } = 24;

    /// <summary>The days that an import's result and rejected rows are retained. The default is 30.</summary>
    [Range(1, 36_500)]
    public int KeepImportsDays { get; init; } = 30;

    /// <summary>
    /// The number of days for which partitions of the raw log are created in advance. The default is 3.
    /// </summary>
    [Range(1, 30)]
    public int PartitionDaysAhead { get; init; } = 3;

    /// <summary>
    /// The days that the raw log and the keys of orders and payments are retained, or 0 for no limit. The default is
    /// 400. It must be at least <see cref="KeepKeysDays"/> and <see cref="KeepRejectionsDays"/>.
    /// </summary>
    [Range(0, 36_500)]
    public int KeepLogDays { get; init; } = 400;

    /// <summary>
    /// The days that a message id is retained for deduplication. An event that is resent later counts as new. The
    /// default is 30.
    /// </summary>
    [Range(1, 36_500)]
    public int KeepKeysDays { get; init; } = 30;

    /// <summary>The days that rejected events are retained for correction and replay. The default is 90.</summary>
    [Range(1, 36_500)]
    public int KeepRejectionsDays { get; init; } = 90;

    /// <summary>
    /// The names of the custom traits to store from identify events, for example "loyalty_level". Empty by default.
    /// </summary>
    public IReadOnlyList<string> Traits { get; init; } = [];

    /// <summary>
    /// How long a customer's new key waits before ids are merged because of it. The default is 3 seconds.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00", "365.00:00:00")]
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
