using System.Text.Json.Nodes;
using Ecom.Cli.Services;

namespace Ecom.Cli.Demo;

/// <summary>
/// Counts the messages in flight between services, using the outbox and queue sizes in their health reports.
/// </summary>
internal sealed class Backlog(SystemClient client)
{
    private const int QuietReads = 3;
    private static readonly TimeSpan _interval = TimeSpan.FromMilliseconds(700);

    // A reading asks the broker about every queue, which takes time from the messages that are waiting.
    private const int ManyMessages = 2_000;
    private static readonly TimeSpan _busyInterval = TimeSpan.FromSeconds(2);

    // A message is uncounted only briefly, while it moves from one place to the next.
    private static readonly TimeSpan _quietInterval = TimeSpan.FromMilliseconds(100);

    /// <summary>The services whose messages count. By default, these are all that have any.</summary>
    public IReadOnlyList<string> Services { get; init; } =
        [.. ServiceDefinition.All.Select(service => service.Name).Where(name => name != "console")];

    /// <summary>Receives the processed share of the largest backlog so far, while it is drained.</summary>
    public Action<double>? OnProgress { get; init; }

    /// <summary>Waits until everything that was accepted is processed.</summary>
    /// <param name="report">Receives the remaining count and possible causes of delay, every few seconds.</param>
    /// <param name="cancellation">Stops waiting.</param>
    public async Task DrainAsync(Action<string> report, CancellationToken cancellation)
    {
        var (quiet, largest) = (0, 1L);
        for (var read = 1; ; read++)
        {
            var health = await ReadHealthAsync(cancellation);
            var left = health.Sum(CountWaiting);
            largest = Math.Max(largest, left);
            OnProgress?.Invoke(1 - ((double)left / largest));
            quiet = left == 0 ? quiet + 1 : 0;
            if (quiet == QuietReads)
            {
                return;
            }

            if (left > 0 && read % (left < ManyMessages ? 8 : 3) == 0)
            {
                var delays = Services.Zip(health, Explain).OfType<string>();
                report(string.Join(" · ", [$"{left:N0} messages are left to process", .. delays]));
            }

            var pause = left == 0 ? _quietInterval : left < ManyMessages ? _interval : _busyInterval;
            await Task.Delay(pause, cancellation);
        }
    }

    /// <summary>
    /// Counts the messages in outboxes, queues, consumers and retry queues. Parked messages are excluded.
    /// </summary>
    public async Task<long> CountAsync(CancellationToken cancellation) =>
        (await ReadHealthAsync(cancellation)).Sum(CountWaiting);

    // Fraud defers an imported history until its rebuild is done, so the count may not change for minutes.
    private static string? Explain(string service, JsonNode? health) => health is null
        ? $"{service} does not answer"
        : HealthNotes.From(health).Rebuild is { } progress ? $"{service}: {progress}" : null;

    private Task<JsonNode?[]> ReadHealthAsync(CancellationToken cancellation) =>
        Task.WhenAll(Services.Select(service => client.TryReadBacklogAsync(service, cancellation)));

    internal static long CountWaiting(JsonNode? health) =>
        ServiceBacklog.CountUnsent(health) + ServiceBacklog.CountQueued(health);
}
