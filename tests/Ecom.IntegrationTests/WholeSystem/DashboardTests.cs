using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Ecom.Cli.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.WholeSystem;

/// <summary>Runs the queries of the dashboard and the alert rules in a Prometheus that scrapes the demo.</summary>
[Collection(nameof(ChartSystem))]
[Trait("Category", "System")]
public sealed partial class DashboardTests(ChartSystem system)
{
    // These counters appear only after a loss or a run. A unit test checks their names against the code.
    private static readonly string[] _rare =
    [
        "ecom_redis_losses_total", "ecom_training_runs_total", "ecom_training_degradations_total",
        "ecom_recommendation_rollouts_total",
    ];

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Every_dashboard_query_and_every_metric_of_the_rules_returns_data(bool hasPodLabels)
    {
        await using var prometheus = new Prometheus();
        await prometheus.StartAsync(system.Replicas.ToLookup(one => one.Service, one => one.Address), hasPodLabels);
        var rules = await File.ReadAllTextAsync(Prometheus.GetPath("alerts.yml"));
        HashSet<string> withoutData =
        [
            .. ReadDashboardQueries(),
            .. Metric().Matches(rules).Select(metric => metric.Value).Except(_rare),
            $"count(target_info{{service_namespace='ecom'}}) == {system.Replicas.Count}",
            $"count(ecom_health_status{{ecom_check='postgres'}} == 1) == {system.Replicas.Count}",
            $"count(ecom_pool_max > 0) == {system.Replicas.Count}",
            $"count(group by (job) (http_server_request_duration_seconds_count{{{Routes().Match(rules)}}})) == 3",
        ];

        // A rate needs traffic between two scrapes.
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(2));
        for (var round = 0; round < 90 && withoutData.Count > 0 && await timer.WaitForNextTickAsync(); round++)
        {
            await VisitAsync();
            foreach (var query in withoutData.ToArray())
            {
                if (await prometheus.HasDataAsync(query))
                {
                    withoutData.Remove(query);
                }
            }
        }

        Assert.True(withoutData.Count == 0, $"No data for:\n{string.Join('\n', withoutData)}");
    }

    private static IEnumerable<string> ReadDashboardQueries() =>
        JsonNode.Parse(File.ReadAllText(Path.Combine(Repository.Root, "deploy/grafana/dashboard.json")))!["panels"]!
            .AsArray().SelectMany(panel => panel!["targets"]!.AsArray())
            .Select(target => ((string)target!["expr"]!)
                .Replace("$namespace", ".*", StringComparison.Ordinal)
                .Replace("$job", "ecom-.+", StringComparison.Ordinal)
                .Replace("$__rate_interval", "2m", StringComparison.Ordinal));

    [GeneratedRegex(@"(?<=\(\s*)(ecom|http|target)_\w+")]
    private static partial Regex Metric();

    [GeneratedRegex("http_route=~\"[^\"]*assess[^\"]*\"")]
    private static partial Regex Routes();

    private async Task VisitAsync()
    {
        using var ingestion = system.CreateClient("ingestion");
        using var recommendation = system.CreateClient("recommendation");
        using var fraud = system.CreateClient("fraud");
        var id = $"dashboard-{Guid.NewGuid():N}";
        var shown = await recommendation.GetFromJsonAsync<JsonNode>("v1/recommendations?placement=home");
        var properties = new { product_id = (string?)shown!["items"]![0]!["productId"] };
        using var view = await ingestion.PostAsJsonAsync(
            "v1/track", new { @event = "Product Viewed", userId = id, properties });
        using var rejected = await ingestion.PostAsJsonAsync(
            "v1/track", new { @event = "Order Completed", userId = id });
        using var payment = await fraud.PostAsJsonAsync(
            "v1/assess", new { paymentId = id, customerId = id, amount = 2_500, currency = "GBP" });
        view.EnsureSuccessStatusCode();
        payment.EnsureSuccessStatusCode();
    }
}
