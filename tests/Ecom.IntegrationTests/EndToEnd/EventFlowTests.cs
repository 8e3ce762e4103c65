using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.Json.Nodes;
using Ecom.Analytics;
using Ecom.FeatureStore;
using Ecom.Fraud;
using Ecom.Ingestion;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Profiling;
using Ecom.Recommendation;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.AspNetCore.Builder;
using Xunit;

namespace Ecom.IntegrationTests.EndToEnd;

/// <summary>Follows one storefront batch through six services, each with its own database, on one broker.</summary>
public sealed class EventFlowTests(Backends backends) : IClassFixture<Backends>, IAsyncLifetime
{
    private static readonly string[] _subscribers =
        ["feature-store-live", "recommendation-live", "profiling-live", "fraud-live", "analytics-live"];

    private readonly List<ServiceHost> _hosts = [];
    private readonly ConcurrentBag<Activity> _spans = [];
    private ActivityListener? _listener;
    private Uri _virtualHost = null!;
    private string _redis = null!;

    public async Task InitializeAsync()
    {
        _virtualHost = await backends.CreateVirtualHostAsync();
        _redis = await backends.CreateRedisDatabaseAsync();
        _listener = new ActivityListener
        {
            ShouldListenTo = _ => true,
            Sample = (ref ActivityCreationOptions<ActivityContext> _) => ActivitySamplingResult.AllDataAndRecorded,
            ActivityStopped = _spans.Add,
        };
        ActivitySource.AddActivityListener(_listener);
    }

    public async Task DisposeAsync()
    {
        _listener?.Dispose();
        foreach (var host in _hosts)
        {
            await host.DisposeAsync();
        }
    }

    [Fact]
    public async Task A_batch_waits_for_every_subscriber_and_its_trace_passes_through_all_of_them()
    {
        var ingestion = await StartAsync("ingestion", b => b.AddIngestion(), app => app.MapIngestion());
        var response = await SendAsync(ingestion);
        var traceId = response["traceId"]!.GetValue<string>();
        Assert.Equal(3, response["accepted"]!.GetValue<int>());

        // No queue exists yet, so all messages wait in the outbox and none is lost.
        await ingestion.Log.WaitAsync("Publishing waits until queue");
        Assert.Equal(3, await OutboxRowsAsync(ingestion));

        var features = await StartAsync("feature_store", b => b.AddFeatureStore(), app => app.MapFeatureStore());
        await StartAsync("recommendation", b => b.AddRecommendation(), app => app.MapRecommendation());
        var profiling = await StartAsync("profiling", b => b.AddProfiling(), app => app.MapProfiling());
        var fraud = await StartAsync("fraud", b => b.AddFraud(), app => app.MapFraud());
        var analytics = await StartAsync("analytics", b => b.AddAnalytics(), app => app.MapAnalytics());

        await Quiet.SettleAsync(_hosts);

        var profile = await ReadAsync(profiling, "/v1/customers/ann/profile");
        var totals = (await ReadAsync(analytics, "/v1/stats?metrics=net_sales,visits"))["totals"]!;
        var read = await ReadAsync(features, "/v1/features/customer/ann?names=customer_orders_30d,customer_views_30d");
        Assert.Equal("p-1", (string?)(await ReadAsync(fraud, "/v1/decisions/p-1"))["paymentId"]);
        Assert.Equal((1, 2_000, 1), ((int)profile["orders"]!, (int)profile["spent"]!, (int)profile["views"]!));
        Assert.Equal((2_000, 1), ((double)totals["net_sales"]!, (double)totals["visits"]!));
        Assert.Equal([1, 1], read["features"]!.AsArray().Select(feature => (double)feature!["value"]!));
        string[] expected = [.. _subscribers.Select(queue => $"{queue} process"), "assess payment", "POST /v1/batch"];
        Assert.Empty(expected.Except(GetSpans(traceId).Select(span => span.DisplayName)));
    }

    private IEnumerable<Activity> GetSpans(string traceId) =>
        _spans.Where(span => span.TraceId.ToHexString() == traceId);

    private async Task<ServiceHost> StartAsync(
        string schema, Action<WebApplicationBuilder> add, Action<WebApplication> map)
    {
        var configuration = new Dictionary<string, string?>
        {
            ["ConnectionStrings:Postgres"] = (await backends.CreateDatabaseAsync(schema)).ConnectionString,
            ["ConnectionStrings:Redis"] = _redis,
            ["ConnectionStrings:RabbitMq"] = _virtualHost.ToString(),
            ["Services:Training"] = AbsentService.Address,
            ["Services:Ingestion"] = AbsentService.Address,
            ["Profiling:VisitInterval"] = "00:00:00",
        };
        if (schema == "ingestion")
        {
            foreach (var (position, queue) in _subscribers.Index())
            {
                configuration[$"Messaging:Subscribers:{position}"] = queue;
            }
        }

        var host = await ServiceHost.StartAsync(add, map, configuration);
        _hosts.Add(host);
        return host;
    }

    private static async Task<JsonNode> SendAsync(ServiceHost ingestion)
    {
        var now = TimeProvider.System.GetUtcNow();
        object[] batch =
        [
            Event("Product Viewed", new { product_id = "tea" }),
            Event("Order Completed", new
            {
                order_id = "o-1",
                currency = "GBP",
                products = new[] { new { product_id = "tea", price = 10.0, quantity = 2 } },
            }),
            Event("Payment Attempted", new { payment_id = "p-1", order_id = "o-1", amount = 20.0, currency = "GBP" }),
        ];
        using var response = await ingestion.CreateClient("ingest").PostAsJsonAsync("/v1/batch", new { batch });
        Assert.Equal(System.Net.HttpStatusCode.Accepted, response.StatusCode);
        return (await response.Content.ReadFromJsonAsync<JsonNode>())!;

        object Event(string name, object properties) => new
        {
            type = "track",
            @event = name,
            messageId = name,
            userId = "ann",
            timestamp = now.AddSeconds(-5),
            context = new { ip = "203.0.113.7", device = new { id = "d-1" }, sessionId = "s-1" },
            properties,
        };
    }

    private static async Task<long> OutboxRowsAsync(ServiceHost ingestion) =>
        (await ingestion.CreateClient("ops").GetFromJsonAsync<JsonNode>("/v1/summary"))!
            ["outbox"]!["rows"]!.GetValue<long>();

    private static async Task<JsonNode> ReadAsync(ServiceHost host, string path) =>
        (await host.CreateClient("admin").GetFromJsonAsync<JsonNode>(path))!;
}
