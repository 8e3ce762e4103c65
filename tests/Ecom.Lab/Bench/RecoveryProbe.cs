using System.Text.Json.Nodes;
using Ecom.Cli.Demo;
using Ecom.Cli.Services;
using Ecom.Lab.Bench.Faults;

namespace Ecom.Lab.Bench;

/// <summary>
/// Checks whether the system has fully recovered: every service is ready and no response is degraded.
/// </summary>
/// <param name="client">Calls the system.</param>
/// <param name="customer">A customer who has a profile.</param>
/// <param name="clock">Measures how long the system has been healthy.</param>
internal sealed class RecoveryProbe(SystemClient client, string customer, TimeProvider clock)
{
    /// <summary>
    /// How long the system must stay healthy to count as recovered, because data loss is detected with a delay.
    /// </summary>
    public static readonly TimeSpan Stable = TimeSpan.FromSeconds(3);

    private static readonly TimeSpan _poll = TimeSpan.FromMilliseconds(100);

    /// <summary>Waits until the system has been healthy for <see cref="Stable"/>.</summary>
    public async Task WaitAsync(CancellationToken cancellation)
    {
        var since = clock.GetTimestamp();
        while (clock.GetElapsedTime(since) < Stable)
        {
            if (!await IsHealthyAsync(cancellation))
            {
                since = clock.GetTimestamp();
            }

            await Task.Delay(_poll, cancellation);
        }
    }

    /// <summary>The customer's views, from the online features.</summary>
    /// <returns>Null if the request fails.</returns>
    public static Task<JsonNode?> ReadFeaturesAsync(
        SystemClient client, string customer, CancellationToken cancellation) => client.TryGetAsync(
            "feature-store", $"/v1/features/customer/{customer}?names=customer_views_30d", cancellation);

    /// <summary>Requests a decision on an anonymous payment of 1 pound.</summary>
    /// <returns>Null if the request fails.</returns>
    public static Task<JsonNode?> AssessAsync(SystemClient client, string payment, CancellationToken cancellation) =>
        client.TryPostAsync(
            "fraud", "/v1/assess", new { paymentId = payment, amount = 100, currency = "GBP" }, cancellation);

    // Check readiness last, because polling all services ten times a second would slow down the recovery being timed.
    private async Task<bool> IsHealthyAsync(CancellationToken cancellation) =>
        !IsDegraded(await ReadFeaturesAsync(client, customer, cancellation))
        && !IsDegraded(await AssessAsync(client, $"{Probes.Prefix}{Guid.CreateVersion7()}", cancellation))
        && !IsDegraded(await client.TryGetAsync("profiling", $"/v1/customers/{customer}/profile", cancellation))
        && HasLists(await client.TryGetAsync(
            "recommendation", $"/v1/recommendations?customerId={customer}&preview=true", cancellation))
        && (await Task.WhenAll(
            ServiceDefinition.All.Select(service => client.IsReadyAsync(service.Name, cancellation)))).All(one => one);

    // A shop without a model has lost nothing.
    private static bool HasLists(JsonNode? response) =>
        !IsDegraded(response) || response?["degradedBecause"]?.GetValue<string>() == "no_model";

    // A missing response counts as degraded.
    private static bool IsDegraded(JsonNode? response) =>
        response is null || response["degraded"] is JsonValue flag && flag.TryGetValue<bool>(out var set) && set;
}
