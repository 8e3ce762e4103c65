using System.Text.Json;
using Ecom.Console.Api;

namespace Ecom.Console.Health;

/// <summary>What a service reports about itself.</summary>
public sealed record ServiceHealth(string Service, ServiceState State)
{
    private static readonly JsonSerializerOptions _strict = new(Resource.Json) { RespectNullableAnnotations = true };

    /// <summary>The checks that are not healthy.</summary>
    public IReadOnlyList<FailedCheck> FailedChecks { get; init; } = [];

    public IReadOnlyList<QueueState> Queues { get; init; } = [];

    public string? PublicUrl { get; init; }

    /// <summary>Null for a service without an outbox.</summary>
    public OutboxState? Outbox { get; init; }

    /// <summary>Reads a readiness report. Anything else, such as a proxy's error page, means unavailable.</summary>
    public static ServiceHealth Parse(string service, string? json)
    {
        try
        {
            return JsonSerializer.Deserialize<Report>(json ?? "null", _strict) is { Checks: not null } report
                ? From(service, report)
                : new ServiceHealth(service, ServiceState.Unavailable);
        }
        catch (JsonException)
        {
            return new ServiceHealth(service, ServiceState.Unavailable);
        }
    }

    private static ServiceHealth From(string service, Report report)
    {
        T? GetData<T>(string name)
            where T : class => Array.Find(report.Checks, check => check.Name == name)?.Data?.Deserialize<T>(_strict);

        // The bus library's check repeats that of the queues.
        var failed = report.Checks.Where(check => check is { Status: not "Healthy", Name: not "masstransit-bus" })
            .Select(check => new FailedCheck(check.Name, check.Status == "Unhealthy", check.Description))
            .ToArray();
        var state = report.Status != "ready" ? ServiceState.NotReady
            : failed.Length > 0 ? ServiceState.Degraded
            : ServiceState.Ready;
        var queues = GetData<Dictionary<string, QueueState>>("queues") ?? [];
        return new ServiceHealth(service, state)
        {
            FailedChecks = failed,
            PublicUrl = report.PublicUrl,
            Queues = [.. queues.Select(queue => queue.Value with { Service = service, Name = queue.Key })],
            Outbox = GetData<OutboxState>("outbox"),
        };
    }

    private sealed record Report(string Status, Check[] Checks, string? PublicUrl = null);

    private sealed record Check(string Name, string Status, string? Description, JsonElement? Data);
}

public enum ServiceState
{
    Ready,
    Degraded,
    NotReady,
    Unavailable,
    NotConfigured,
}

public sealed record FailedCheck(string Name, bool IsUnhealthy, string? Description);

/// <summary>A queue. Consumers is null if messages only wait in it, and DelaySeconds is set for retries.</summary>
public sealed record QueueState(long Messages, long? Consumers, long Errors, double? DelaySeconds)
{
    public string Service { get; init; } = "";

    public string Name { get; init; } = "";

    public bool IsIdle => Messages == 0 && Errors == 0 && Consumers != 0;
}

public sealed record OutboxState(long? Rows, double OldestSeconds);
