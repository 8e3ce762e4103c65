using System.Text;
using Dapper;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

[Collection(nameof(IngestionFixture))]
public sealed class TracedEventsTests(IngestionFixture ingestion)
{
    private const int Sent = 12;
    private const string Order = """
        {"type": "track", "event": "Order Completed", "userId": "c", "messageId": "followed-order",
         "properties": {"order_id": "o", "products": [{"product_id": "p", "price": 5}]}}
        """;

    [Theory]
    [InlineData(null, 10)]
    [InlineData("00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01", Sent)]
    public async Task A_trace_follows_orders_and_the_first_events_or_all_if_the_caller_traces(
        string? caller, int followed)
    {
        var (service, database) = await ingestion.StartIsolatedAsync(null, ("Telemetry:SampleRatio", "1"));
        await using var _ = service;
        await using var __ = database;

        // A client that does not propagate traces, like a browser.
        using var client = new HttpClient(new SocketsHttpHandler { ActivityHeadersPropagator = null });
        client.DefaultRequestHeaders.Add("X-Api-Key", ServiceHost.GetKey(Scopes.Ingest));
        var events = Enumerable.Range(0, Sent).Select(i => IngestionFixture.View($"followed-{i}"));
        using var request = new HttpRequestMessage(HttpMethod.Post, new Uri(service.Address, "/v1/batch"))
        {
            Content = new StringContent(IngestionFixture.Batch([.. events, Order]), Encoding.UTF8, "application/json"),
        };
        if (caller is not null)
        {
            request.Headers.Add("traceparent", caller);
        }

        using var response = await client.SendAsync(request);
        response.EnsureSuccessStatusCode();

        await using var connection = await database.OpenConnectionAsync();
        var traced = await connection.QueryAsync<bool>(
            "select body::json #>> '{traceParent}' is not null from events order by length(message_id), message_id");
        Assert.Equal(Enumerable.Range(0, Sent).Select(i => i < followed).Append(true), traced);
    }
}
