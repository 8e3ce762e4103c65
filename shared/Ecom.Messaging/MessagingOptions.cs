using System.ComponentModel.DataAnnotations;
using Ecom.Hosting.Settings;

namespace Ecom.Messaging;

/// <summary>The <c>Messaging</c> configuration section.</summary>
public sealed class MessagingOptions
{
    /// <summary>Name of the section.</summary>
    public const string Section = "Messaging";

    /// <summary>
    /// The queues that must exist before the service publishes. The files in <c>deploy/helm/settings</c> set them.
    /// </summary>
    public IReadOnlyList<string> Subscribers { get; set; } = [];

    /// <summary>The number of workers that publish live messages, each 256 messages at a time.</summary>
    [Range(1, 8)]
    public int RelayWorkers { get; init; } = 2;

    /// <summary>
    /// How long a queue may have no consumer, while the broker is reachable, before the bus is restarted.
    /// </summary>
    [DurationRange("00:00:01", "1.00:00:00")]
    public TimeSpan MissingConsumerTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// The delays of the retries in memory. The message occupies a prefetch slot meanwhile. The default is 0.1 s, 0.5
    /// s, 2 s.
    /// </summary>
    public IReadOnlyList<TimeSpan>? RetryDelays { get; set; }

    /// <summary>
    /// The delays of the retries through RabbitMQ. After the last one, the message is parked. The default is 10 s, 1
    /// min, 10 min, 1 h.
    /// </summary>
    public IReadOnlyList<TimeSpan>? LaterRetryDelays { get; set; }

    // Configuration binding appends to a list's default instead of replacing it, so the settings default to null.
    internal IReadOnlyList<TimeSpan> Retries => RetryDelays ??
        [TimeSpan.FromMilliseconds(100), TimeSpan.FromMilliseconds(500), TimeSpan.FromSeconds(2)];

    internal IReadOnlyList<TimeSpan> LaterRetries => LaterRetryDelays ??
        [TimeSpan.FromSeconds(10), TimeSpan.FromMinutes(1), TimeSpan.FromMinutes(10), TimeSpan.FromHours(1)];
}
