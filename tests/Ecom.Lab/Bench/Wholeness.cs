using System.Text.Json.Nodes;
using Ecom.Cli.Demo;
using Ecom.Cli.Services;
using Ecom.Lab.Bench.Faults;

namespace Ecom.Lab.Bench;

/// <summary>Whether the system answers in full: every service is ready, and no answer is marked degraded.</summary>
/// <param name="client">Asks the system.</param>
/// <param name="customer">Somebody who has a profile.</param>
/// <param name="clock">Tells how long all was well.</param>
internal sealed class Wholeness(SystemClient client, string customer, TimeProvider clock)
{
    /// <summary>How long all must be well before the system counts as whole: a loss is noticed only then.</summary>
    public static readonly TimeSpan Stable = TimeSpan.FromSeconds(3);

    private static readonly TimeSpan _poll = TimeSpan.FromMilliseconds(100);

    /// <summary>Waits until nothing was missing for <see cref="Stable"/>.</summary>
    public async Task WaitAsync(CancellationToken cancellation)
    {
        var since = clock.GetTimestamp();
        while (clock.GetElapsedTime(since) < Stable)
        {
            if (!await HoldsAsync(cancellation))
            {
                since = clock.GetTimestamp();
            }

            await Task.Delay(_poll, cancellation);
        }
    }

    /// <summary>The customer's views, from the online features.</summary>
    /// <returns>Null if there is no answer.</returns>
    public static Task<JsonNode?> ReadFeaturesAsync(
        SystemClient client, string customer, CancellationToken cancellation) => client.TryGetAsync(
            "feature-store", $"/v1/features/customer/{customer}?names=customer_views_30d", cancellation);

    /// <summary>A decision on a payment of 1 pound by nobody in particular.</summary>
    /// <returns>Null if there is no answer.</returns>
    public static Task<JsonNode?> AssessAsync(SystemClient client, string payment, CancellationToken cancellation) =>
        client.TryPostAsync(
            "fraud", "/v1/assess", new { paymentId = payment, amount = 100, currency = "GBP" }, cancellation);

    // Readiness last: asking all services for it ten times a second would slow down the recovery that is timed.
    private async Task<bool> HoldsAsync(CancellationToken cancellation) =>
        !IsDegraded(await ReadFeaturesAsync(client, customer, cancellation))
        && !IsDegraded(await AssessAsync(client, $"{Probes.Prefix}{Guid.CreateVersion7()}", cancellation))
        && !IsDegraded(await client.TryGetAsync("profiling", $"/v1/customers/{customer}/profile", cancellation))
        && HasLists(await client.TryGetAsync(
            "recommendation", $"/v1/recommendations?customerId={customer}&preview=true", cancellation))
        && (await Task.WhenAll(
            ServiceDefinition.All.Select(service => client.IsReadyAsync(service.Name, cancellation)))).All(one => one);

    // A shop without a model has lost nothing.
    private static bool HasLists(JsonNode? answer) =>
        !IsDegraded(answer) || answer?["degradedBecause"]?.GetValue<string>() == "no_model";

    // No answer is none that is whole.
    private static bool IsDegraded(JsonNode? answer) =>
        answer is null || answer["degraded"] is JsonValue flag && flag.TryGetValue<bool>(out var set) && set;
}
