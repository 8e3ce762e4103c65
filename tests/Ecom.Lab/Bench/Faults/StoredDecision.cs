using System.Text.Json;

namespace Ecom.Lab.Bench.Faults;

/// <summary>A stored decision, as fraud re-evaluates it from its stored inputs.</summary>
internal sealed record StoredDecision
{
    public required string PaymentId { get; init; }

    public required string Decision { get; init; }

    public required bool Backfill { get; init; }

    /// <summary>Whether it was made while the counters were incomplete.</summary>
    public required bool Degraded { get; init; }

    public string? DegradedBecause { get; init; }

    /// <summary>The model version; null if no model was used.</summary>
    public required int? ModelVersion { get; init; }

    /// <summary>Whether it follows from the stored vector; null if that is unknown.</summary>
    public required bool? Same { get; init; }

    /// <summary>Whether the model was wrongly left out. Only a probe's request goes on without Redis.</summary>
    public bool LacksModel => ModelVersion is null
        && !(DegradedBecause == "redis_unavailable" && PaymentId.StartsWith(Probes.Prefix, StringComparison.Ordinal));

    /// <summary>Reads all pages of decisions, including any duplicates for a payment.</summary>
    public static async Task<IReadOnlyList<StoredDecision>> ReadAllAsync(
        TrialSystem trial, CancellationToken cancellation)
    {
        const int Page = 500;
        var decisions = new List<StoredDecision>();
        for (var after = ""; ;)
        {
            var path = $"/v1/decisions/verification?limit={Page}&cursor={Uri.EscapeDataString(after)}";
            var page = await trial.GetAsync("fraud", path, cancellation);
            var items = page["items"].Deserialize<List<StoredDecision>>(JsonSerializerOptions.Web)!;
            decisions.AddRange(items);
            if (items.Count < Page)
            {
                return decisions;
            }

            after = page["next"]!.GetValue<string>();
        }
    }
}
