using System.Text.Json.Nodes;
using Ecom.Cli.Demo;

namespace Ecom.UnitTests.Cli;

public sealed class BacklogTests
{
    [Fact]
    public void Messages_awaiting_a_retry_count_as_in_flight_and_parked_ones_do_not()
    {
        var health = JsonNode.Parse("""
            { "status": "ready", "checks": [
              { "name": "postgres", "data": {} },
              { "name": "outbox", "data": { "rows": 100, "oldestSeconds": 1.5 } },
              { "name": "queues", "data": {
                "fraud-order-placed": { "messages": 10, "consumers": 1, "errors": 7 },
                "fraud_retry_10s": { "messages": 1, "delaySeconds": 10 },
                "fraud_retry_1h": { "messages": 0, "delaySeconds": 3600 } } } ] }
            """)!;

        Assert.Equal(111, Backlog.CountWaiting(health));
    }

    [Fact]
    public void Unreadable_queues_are_not_treated_as_empty()
    {
        var health = JsonNode.Parse("""
            { "status": "ready", "checks": [
              { "name": "queues", "status": "Unhealthy", "description": "RabbitMQ cannot be reached.", "data": {} } ] }
            """)!;

        Assert.Equal(1, Backlog.CountWaiting(health));
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task Waiting_reports_rebuilds_and_unresponsive_services()
    {
        await using var system = new ScriptedSystem { Checks = [new { name = "rebuild", description = "5 of 9." }] };
        using var client = new SystemClient(await system.StartAsync(absent: "profiling"));

        var first = await Assert.ThrowsAsync<OperationCanceledException>(
            () => new Backlog(client).DrainAsync(line => throw new OperationCanceledException(line), default));

        Assert.Contains("· profiling does not answer · fraud: 5 of 9.", first.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_service_that_is_too_busy_to_respond_is_waited_for()
    {
        await using var system = new ScriptedSystem { HangingPath = "/health/ready" };
        using var client = new SystemClient(await system.StartAsync()) { Timeout = TimeSpan.FromMilliseconds(100) };

        Assert.Equal(8, await new Backlog(client).CountAsync(default));
    }
}
