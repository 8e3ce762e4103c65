using System.Globalization;
using System.Text.Json.Nodes;
using Ecom.Cli.Demo;

namespace Ecom.Lab.Bench.Fraud;

/// <summary>
/// Adds rules to the shop's own until a benchmark's required number is active. They have up to three conditions, never
/// match, and are retired on disposal.
/// </summary>
internal sealed class BenchRules(SystemClient client, string run) : IAsyncDisposable
{
    private const string Service = "fraud";

    // Replicas poll for changed rules every second.
    private static readonly TimeSpan _refreshDelay = TimeSpan.FromSeconds(2);

    private static readonly string[] _features =
    [
        "customer_payments_1d", "card_payments_1d", "device_cards_1d_with_this", "ip_customers_1d_with_this",
        "customer_failures_1h", "device_customers_7d_with_this", "amount", "terminal_frauds_7d",
    ];

    private readonly List<string> _paths = [];

    /// <summary>Conditions like those of a shop's rules, with thresholds that no payment reaches.</summary>
    /// <param name="count">The number of conditions.</param>
    public static IEnumerable<string> Conditions(int count) => Enumerable.Range(0, count).Select(number =>
    {
        var (one, other) = (_features[number % _features.Length], _features[(number * 3 + 1) % _features.Length]);
        var limit = (1_000_000_000 + number).ToString(CultureInfo.InvariantCulture);
        return (number % 4) switch
        {
            0 => $"{one} >= {limit}",
            1 => $"{one} >= 0 and {other} >= {limit}",
            2 => $"({one} >= {limit} or {other} >= {limit}) and card_country != ip_country",
            _ => $"{one} >= 0 and ip_country == \"GB\" and {one} / (1 + {other}) >= {limit}",
        };
    });

    /// <summary>Activates the missing number of rules and waits until every replica has loaded them.</summary>
    /// <param name="wanted">The required number of active rules.</param>
    /// <param name="author">A client that may write rules; the administrator approves them.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public async Task StartAsync(int wanted, HttpClient author, CancellationToken cancellation)
    {
        var now = await client.GetAsync(Service, "/v1/rules", cancellation);
        var missing = wanted - now!["rules"]!.AsArray().Count;
        foreach (var (number, condition) in Conditions(Math.Max(0, missing)).Index())
        {
            var code = $"bench_{run}_{number}";
            using var drafted = await author.PostAsJsonAsync(
                client.Address(Service, "/v1/rules"),
                new { code, when = condition, weight = 0.5, text = "Never.", note = "./ecom bench fraud" },
                cancellation);
            if (!drafted.IsSuccessStatusCode)
            {
                throw new SetupException(
                    $"The rule '{condition}' is rejected: {await drafted.Content.ReadAsStringAsync(cancellation)}");
            }

            var version = (await drafted.Content.ReadFromJsonAsync<JsonNode>(cancellation))!["version"]!;
            var path = $"/v1/rules/{code}/versions/{version}";
            await client.PostAsync(Service, $"{path}/activate", null, cancellation);
            _paths.Add(path);
        }

        await Task.Delay(_refreshDelay, cancellation);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var path in _paths)
        {
            await client.PostAsync(Service, $"{path}/retire", null, CancellationToken.None);
        }
    }
}
