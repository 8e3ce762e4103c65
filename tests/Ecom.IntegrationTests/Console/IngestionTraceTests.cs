using System.Text.Json;
using Ecom.Hosting.Keys;
using Ecom.IntegrationTests.Ingestion;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.Console;

[Collection(nameof(IngestionTraceTests))]
public sealed class IngestionTraceTests(ConsoleFixture console, IngestionFixture ingestion)
    : IClassFixture<ConsoleFixture>, IClassFixture<IngestionFixture>
{
    [Fact]
    public async Task A_batch_sent_to_ingestion_is_found_in_the_console_by_each_of_its_ids()
    {
        var (service, database) = await ingestion.StartIsolatedAsync(
            null,
            ("Services:Console", console.Host.Address.ToString()),
            ("Telemetry:ConsoleKey", ServiceHost.GetKey(Scopes.Ingest)),
            ("OTEL_BSP_SCHEDULE_DELAY", "100"),

            // The exporter receives the spans of all tests in the process, and drops them on overflow.
            ("OTEL_BSP_MAX_QUEUE_SIZE", "50000"));
        await using var closingDatabase = database;
        await using var closingService = service;

        var reply = await IngestionFixture.SendAsync(
            service, "/v1/batch", IngestionFixture.Batch(Order("traced-1"), Order("traced-2")));

        var traceId = reply.Body.GetProperty("traceId").GetString();
        using var ops = console.Host.CreateClient(Scopes.Ops);
        string[] queries =
        [
            "orderId=traced-1", "orderId=traced-2", "customerId=traced-customer",
            "id=traced-1", "id=85123A", "id=m-traced-2", $"id={traceId}",
        ];
        foreach (var query in queries)
        {
            await Eventually.BeTrueAsync(async () =>
            {
                var found = await ops.GetFromJsonAsync<JsonElement>($"/v1/traces?{query}");
                return found.GetProperty("traces").EnumerateArray()
                    .Any(trace => trace.GetProperty("traceId").GetString() == traceId);
            });
        }
    }

    private static string Order(string orderId) => $$"""
        {
          "type": "track", "event": "Order Completed", "userId": "traced-customer", "messageId": "m-{{orderId}}",
          "timestamp": "{{DateTimeOffset.UtcNow:O}}",
          "properties": {
            "order_id": "{{orderId}}", "currency": "GBP",
            "products": [{ "product_id": "85123A", "price": 2.5, "quantity": 1 }]
          }
        }
        """;
}
