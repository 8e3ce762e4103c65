using System.Text.Json.Nodes;
using Ecom.Cli.Services;

namespace Ecom.Lab.Bench.Faults;

/// <summary>Describes the messages in flight by outbox and queue, to show which part is stuck.</summary>
internal static class BacklogReport
{
    /// <summary>Returns a text such as "fraud-live 12 (2 consumers)"; empty if nothing is waiting.</summary>
    public static async Task<string> DescribeAsync(TrialSystem trial, CancellationToken cancellation)
    {
        var parts = await Task.WhenAll(ServiceDefinition.All.Select(async service =>
            await trial.Client.TryReadHealthAsync(service.Name, cancellation) is { } health
                ? DescribeParts(service.Name, health)
                : [$"{service.Name} does not respond"]));
        return string.Join(", ", parts.SelectMany(part => part));
    }

    private static IEnumerable<string> DescribeParts(string service, JsonNode health) =>
        (health["checks"]?.AsArray() ?? []).SelectMany(check => check?["name"]?.GetValue<string>() switch
        {
            "outbox" when Number(check["data"], "rows") is > 0 and var rows => [$"outbox of {service} {rows}"],
            "queues" => (check["data"]?.AsObject() ?? [])
                .Where(queue => Number(queue.Value, "messages") > 0)
                .Select(queue =>
                    $"{queue.Key} {Number(queue.Value, "messages")} ({Number(queue.Value, "consumers")} consumers)"),
            _ => Enumerable.Empty<string>(),
        });

    private static long Number(JsonNode? node, string name) => node?[name]?.GetValue<long>() ?? 0;
}
