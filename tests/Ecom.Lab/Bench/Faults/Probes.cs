using System.Text.Json;
using System.Text.Json.Nodes;

namespace Ecom.Lab.Bench.Faults;

/// <summary>Probes whether the system serves requests, as a user would.</summary>
internal sealed class Probes(TrialSystem trial, EventSender sender, TimeProvider clock)
{
    /// <summary>Start of the ids that probes use.</summary>
    public const string Prefix = "probe-";

    private static readonly TimeSpan _poll = TimeSpan.FromMilliseconds(100);
    private int _number;

    /// <summary>Waits until the system has recovered from a fault.</summary>
    public Task WaitAsync(Fault fault, CancellationToken cancellation) => fault.RecoveryCheck switch
    {
        RecoveryCheck.Accepts => SendAsync(cancellation),
        RecoveryCheck.Features => FeatureAsync(cancellation),
        RecoveryCheck.Reads => UntilAsync(
            async () => await ReadFeaturesAsync("c-1", cancellation) is not null
                && await AssessAsync(cancellation) is { } decision
                && (string?)decision["degradedBecause"] != "redis_unavailable",
            cancellation),
        _ => UntilAsync(
            async () => await trial.Client.IsReadyAsync(fault.Process, cancellation)
                && (fault.Path is { } path
                    ? await RespondsAsync(fault, path, cancellation)
                    : await AssessAsync(cancellation) is not null),
            cancellation),
    };

    // The console returns no JSON, so being ready is enough.
    private async Task<bool> RespondsAsync(Fault fault, string path, CancellationToken cancellation) =>
        path == "/health/live" || await trial.Client.TryGetAsync(fault.Process, path, cancellation) is not null;

    private async Task<string> SendAsync(CancellationToken cancellation)
    {
        var id = $"{Prefix}{Interlocked.Increment(ref _number)}";
        var json = JsonSerializer.SerializeToUtf8Bytes(new
        {
            type = "track",
            @event = "Product Viewed",
            messageId = id,
            userId = id,
            timestamp = clock.GetUtcNow(),
            properties = new { product_id = "product-1" },
        });
        var fact = new Fact { Kind = FactKind.View, Customer = id, Lines = [new FactLine("product-1", 1, 0)] };
        await sender.SendAsync([new PlannedEvent(id, json, fact)], cancellation);
        return id;
    }

    private async Task FeatureAsync(CancellationToken cancellation)
    {
        var id = await SendAsync(cancellation);
        await UntilAsync(
            async () => await ReadFeaturesAsync(id, cancellation) is { } read
                && read["features"]?[0]?["value"]?.GetValue<double>() >= 1,
            cancellation);
    }

    private Task<JsonNode?> ReadFeaturesAsync(string customer, CancellationToken cancellation) =>
        RecoveryProbe.ReadFeaturesAsync(trial.Client, customer, cancellation);

    private Task<JsonNode?> AssessAsync(CancellationToken cancellation) =>
        RecoveryProbe.AssessAsync(trial.Client, $"{Prefix}{Interlocked.Increment(ref _number)}", cancellation);

    private static async Task UntilAsync(Func<Task<bool>> condition, CancellationToken cancellation)
    {
        while (!await condition())
        {
            await Task.Delay(_poll, cancellation);
        }
    }
}
