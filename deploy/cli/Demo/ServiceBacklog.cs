using System.Text.Json;
using System.Text.Json.Nodes;

namespace Ecom.Cli.Demo;

/// <summary>Reads from a service's health report how many messages it has yet to process.</summary>
internal static class ServiceBacklog
{
    // A load balancer may never select some replica, because of affinity or because the replica is not ready.
    private const int MaxReadsPerReplica = 5;

    /// <summary>
    /// Returns the report of a replica that has a backlog, or any report if none has. Only a replica itself knows the
    /// messages that it is working on, so the request is repeated until every replica has responded.
    /// </summary>
    /// <returns>Null if the service does not respond.</returns>
    public static async Task<JsonNode?> ReadAsync(HttpClient http, Uri readiness, CancellationToken cancellation)
    {
        var seen = new HashSet<string?>();
        for (var reads = 1; ; reads++)
        {
            var health = await TryReadReplicaAsync(http, readiness, cancellation);
            if (health is null || CountQueued(health) > 0)
            {
                return health;
            }

            // Each replica has one consumer on each queue.
            seen.Add((string?)health["replica"]);
            var replicas = GetQueues(health).Max(queue => (int?)queue.Value?["consumers"]) ?? 1;
            if (seen.Count >= replicas || reads >= replicas * MaxReadsPerReplica)
            {
                return health;
            }
        }
    }

    /// <summary>Returns one replica's report, even if it is not ready; null if it does not respond.</summary>
    public static async Task<JsonNode?> TryReadReplicaAsync(
        HttpClient http, Uri readiness, CancellationToken cancellation)
    {
        try
        {
            // Many load balancers select a replica for each connection.
            using var request = new HttpRequestMessage(HttpMethod.Get, readiness);
            request.Headers.ConnectionClose = true;
            using var response = await http.SendAsync(request, cancellation);
            var health = await response.Content.ReadFromJsonAsync<JsonNode>(cancellation) as JsonObject;
            return health?["checks"] is JsonArray ? health : null;
        }
        catch (Exception error) when (error is HttpRequestException or JsonException or TaskCanceledException)
        {
            cancellation.ThrowIfCancellationRequested();
            return null;
        }
    }

    /// <summary>Counts the messages in queues, consumers and retry queues. Parked messages are excluded.</summary>
    /// <returns>1 if the number is unknown, because the service or the broker is unavailable.</returns>
    public static long CountQueued(JsonNode? health) =>
        health is null || (FindCheck(health, "queues") is { } check
            && (string?)check["status"] != "Healthy" && GetQueues(health).Count == 0)
            ? 1
            : GetQueues(health).Sum(queue => (long?)queue.Value?["messages"] ?? 0);

    /// <summary>Counts the messages in the outbox.</summary>
    public static long CountUnsent(JsonNode? health) => (long?)FindCheck(health, "outbox")?["data"]?["rows"] ?? 0;

    private static JsonObject GetQueues(JsonNode health) => FindCheck(health, "queues")?["data"]?.AsObject() ?? [];

    private static JsonNode? FindCheck(JsonNode? health, string name) =>
        health?["checks"]?.AsArray().FirstOrDefault(check => (string?)check?["name"] == name);
}
