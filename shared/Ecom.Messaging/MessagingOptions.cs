using System.ComponentModel.DataAnnotations;
using Ecom.Hosting.Settings;

namespace Ecom.Messaging;

/// <summary>The <c>Messaging</c> configuration section.</summary>
public sealed class MessagingOptions
{
    /// <summary>Name of the section.</summary>
    public const string Section = "Messaging";

    /// <summary>
    /// The queues that must exist and be bound before the outbox publishes. Empty by default; ingestion sets its own.
    /// </summary>
    public IReadOnlyList<string> Subscribers { get; set; } = [];

    /// <summary>
    /// The number of workers that publish an outbox backlog, in batches of 256 messages. The default is 2.
    /// </summary>
    [Range(1, 8)]
    public int RelayWorkers { get; init; } = 2;

    /// <summary>The number of messages handled concurrently on each queue. The default is 8.</summary>
    [Range(1, 256)]
    public int ConcurrentMessages { get; init; } = 8;

    /// <summary>
    /// The number of messages handled concurrently on the queue of a batching consumer. The default is 64.
    /// </summary>
    [Range(1, 1_000)]
    [FormerName("GatheredMessages")]
    public int ConcurrentBatchedMessages { get; init; } = 64;

    /// <summary>The number of messages prefetched on each queue. The default is 16.</summary>
    [Range(1, 1_000)]
    public ushort Prefetch { get; init; } = 16;

    /// <summary>
    /// How long a queue may have no consumer, while the broker is reachable, before the bus is restarted. The default
    /// is 30 seconds.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:01", "1.00:00:00")]
    [FormerName("ConsumerPatience")]
    public TimeSpan MissingConsumerTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// The delays before each in-memory retry, during which the message occupies a prefetch slot. Null means 0.1, 0.5
    /// and 2 seconds.
    /// </summary>
    public IReadOnlyList<TimeSpan>? RetryDelays { get; set; }

    /// <summary>
    /// The delays before redelivering a message that still fails after the in-memory retries. It waits in the broker so
    /// that other messages proceed, and is parked after the last delay. Null means 10 seconds, 1 minute, 10 minutes and
    /// 1 hour, which outlasts a one-hour outage.
    /// </summary>
    public IReadOnlyList<TimeSpan>? LaterRetryDelays { get; set; }

    /// <summary>
    /// The types that are also published in bundles when many are waiting, for consumers with
    /// <see cref="BatchedAttribute.InBundles"/>. Set in code; empty by default.
    /// </summary>
    public IReadOnlyCollection<Type> Bundled { get; set; } = [];

    // Configuration binding appends to a list's default instead of replacing it, so the settings default to null.
    internal IReadOnlyList<TimeSpan> Retries => RetryDelays ??
        [TimeSpan.FromMilliseconds(100), TimeSpan.FromMilliseconds(500), TimeSpan.FromSeconds(2)];

    internal IReadOnlyList<TimeSpan> LaterRetries => LaterRetryDelays ??
        [TimeSpan.FromSeconds(10), TimeSpan.FromMinutes(1), TimeSpan.FromMinutes(10), TimeSpan.FromHours(1)];
}
