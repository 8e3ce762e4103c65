using Ecom.Console.Health;

namespace Ecom.UnitTests.Console;

public sealed class TroubleTests
{
    private const string WithoutRedis = """
        {"status": "ready", "checks": [{"name": "redis", "status": "Degraded", "description": "Timeout.", "data": {}}]}
        """;

    [Fact]
    public void A_report_gives_queues_outbox_and_trouble()
    {
        var health = ServiceHealth.Parse("fraud", """
            {
              "status": "unready",
              "checks": [
                { "name": "postgres", "status": "Unhealthy", "description": null, "data": {} },
                { "name": "queues", "status": "Healthy", "description": null,
                  "data": { "fraud-order-placed": { "messages": 1007, "consumers": 2, "errors": 1 },
                            "fraud-order-refunded": { "messages": 0, "consumers": 1, "errors": 0 },
                            "fraud_retry_10s": { "messages": 4, "delaySeconds": 10 } } },
                { "name": "outbox", "status": "Healthy", "data": { "rows": 3, "oldestSeconds": 0.5 } }
              ]
            }
            """);

        Assert.Equal(ServiceState.NotReady, health.State);
        Assert.Equal(new OutboxState(3, 0.5), health.Outbox);
        Assert.Equal([false, true, false], health.Queues.Select(queue => queue.IsIdle));
        Assert.Equal(
            [
                "PostgreSQL has a problem", "Fraud has 1 failed message", "Fraud is retrying 4 messages",
                "Fraud is 1,007 messages behind", "2 rejected events",
            ],
            Trouble.Find([health], rejectedEvents: 2).Select(trouble => trouble.Title));
    }

    [Fact]
    public void A_cause_that_services_share_is_listed_once()
    {
        var found = Trouble.Find(
            [ServiceHealth.Parse("profiling", WithoutRedis), ServiceHealth.Parse("fraud", WithoutRedis)], 0);

        Assert.StartsWith("Profiling, Fraud: Timeout. Start", Assert.Single(found).Advice, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("<h1>Bad gateway</h1>")]
    [InlineData("{}")]
    [InlineData("[]")]
    [InlineData("""{ "status": 1, "checks": {} }""")]
    public void Anything_but_a_report_means_unavailable(string? response) =>
        Assert.Equal(ServiceState.Unavailable, ServiceHealth.Parse("fraud", response).State);
}
