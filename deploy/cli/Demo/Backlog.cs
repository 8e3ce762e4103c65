using System.Text.Json.Nodes;
using Ecom.Cli.Services;

namespace Ecom.Cli.Demo;

/// <summary>What is still under way between the services: outboxes and queues, as their health tells.</summary>
internal sealed class Backlog(SystemClient client)
{
    private const int QuietReads = 3;
    private static readonly TimeSpan _interval = TimeSpan.FromMilliseconds(700);

    // A message is in no count only for the moment in which it passes from one place to the next.
    private static readonly TimeSpan _quietInterval = TimeSpan.FromMilliseconds(100);

    private static readonly string[] _services =
        [.. ServiceDefinition.All.Select(service => service.Name).Where(name => name != "console")];

    /// <summary>Waits until everything that was accepted is processed.</summary>
    /// <param name="report">Called with what is left and what may hold it up, every few seconds.</param>
    /// <param name="cancellation">Stops waiting.</param>
    public async Task DrainAsync(Action<string> report, CancellationToken cancellation)
    {
        var quiet = 0;
        for (var read = 1; ; read++)
        {
            var health = await ReadHealthAsync(cancellation);
            var left = Count(health);
            quiet = left == 0 ? quiet + 1 : 0;
            if (quiet == QuietReads)
            {
                return;
            }

            if (left > 0 && read % 8 == 0)
            {
                report(string.Join(
                    " · ", [$"{left:N0} messages are under way", .. _services.Zip(health, Explain).OfType<string>()]));
            }

            await Task.Delay(left == 0 ? _quietInterval : _interval, cancellation);
        }
    }

    /// <summary>
    /// Messages in outboxes, queues and consumers, and put aside to be tried again; not those that failed for good.
    /// </summary>
    public async Task<long> CountAsync(CancellationToken cancellation) => Count(await ReadHealthAsync(cancellation));

    // A service that does not answer has an unknown backlog, which is not none.
    private static long Count(JsonNode?[] health) => health.Sum(answer => answer is null ? 1 : WaitingIn(answer));

    // Fraud holds an imported history back until its rebuild is done, so the count alone may not move for minutes.
    private static string? Explain(string service, JsonNode? health) => health is null
        ? $"{service} does not answer"
        : HealthNotes.Of(health).Rebuild is { } progress ? $"{service}: {progress}" : null;

    private Task<JsonNode?[]> ReadHealthAsync(CancellationToken cancellation) =>
        Task.WhenAll(_services.Select(service => client.TryReadHealthAsync(service, cancellation)));

    internal static long WaitingIn(JsonNode health) =>
        (health["checks"]?.AsArray() ?? []).Sum(check => check?["name"]?.GetValue<string>() switch
        {
            "outbox" => check["data"]?["rows"]?.GetValue<long>() ?? 0,

            // The broker is away, and may come back with any number.
            "queues" when (string?)check["status"] == "Unhealthy" && check["data"] is JsonObject { Count: 0 } => 1,
            "queues" => (check["data"]?.AsObject() ?? []).Sum(queue => queue.Value?["messages"]?.GetValue<long>() ?? 0),
            _ => 0,
        });
}
