using System.Text.Json.Nodes;
using Ecom.Cli.Commands;
using Ecom.Cli.Doctor;
using Ecom.Cli.Infrastructure;
using Ecom.Messaging;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Messaging;

[Trait("Category", "System")]
public sealed class BrokerClusterTests(Backends backends) : IClassFixture<Backends>
{
    private readonly List<string> _sent = [];

    [Fact]
    public async Task Each_node_can_fail_without_losing_or_repeating_a_message()
    {
        var cluster = await backends.StartOwnBrokerClusterAsync();
        Assert.Empty(await FindProblemsAsync(cluster));
        await using var service = await TrialService.StartOnAsync(
            backends, cluster.Address, [.. Enumerable.Repeat("00:00:02", 100)]);
        await AssertReplicatedAsync(cluster);

        for (var node = 0; node < 3; node++)
        {
            // When the node dies, messages are being published, consumed and retried.
            service.Script.Before = (_, _) => throw new InvalidOperationException("Not yet.");
            await PublishAsync(service);
            await Eventually.BeTrueAsync(() => service.Script.Seen.GetValueOrDefault(("fragile", _sent[^1])) > 2);
            await Task.WhenAll(cluster.KillAsync(node), PublishAsync(service));
            service.Script.Before = (_, _) => Task.CompletedTask;
            await PublishAsync(service);

            var effects = await Eventually.ReadAsync(service.ReadEffectsAsync, all => all.Length >= _sent.Count, 300);
            Assert.Equal(_sent, effects);
            Assert.Equal(["connection", "replication"], await FindProblemsAsync(cluster));
            if (node < 2)
            {
                await cluster.StartAsync(node);
            }
        }

        await service.SendRawAsync("not a message");
        await service.ReadErrorsAsync(1);
        Assert.False(service.IsStopping);
    }

    private static async Task AssertReplicatedAsync(OwnBrokerCluster cluster)
    {
        var queues = await Eventually.ReadAsync(
            async () => JsonNode.Parse(await cluster.ControlAsync(
                0, "list_queues", "-p", "ecom", "--formatter=json", "name", "type", "members"))!.AsArray(),
            all => all.Any(queue => $"{queue!["name"]}" == "trial_retry_2s"));
        Assert.All(queues, queue =>
        {
            Assert.StartsWith("trial", $"{queue!["name"]}", StringComparison.Ordinal);
            Assert.Equal(("quorum", 3), ($"{queue["type"]}", queue["members"]!.AsArray().Count));
        });
    }

    private static async Task<IEnumerable<string>> FindProblemsAsync(OwnBrokerCluster cluster) =>
        (await DoctorCommand.CheckAsync(new GivenAddresses { RabbitMq = cluster.Address }, 1, default))
        .Where(finding => finding is { Server: "rabbitmq", Check: not "version", Status: not FindingStatus.Ok })
        .Select(finding => finding.Check);

    private async Task PublishAsync(TrialService service)
    {
        for (var count = 0; count < 10; count++)
        {
            _sent.Add($"order-{_sent.Count:000}");
            var message = new OutboxMessage(Guid.NewGuid(), TeaOrder.Create(_sent[^1]));
            await using var session = await service.Services.GetRequiredService<NpgsqlDataSource>()
                .OpenConnectionAsync();
            await service.Services.GetRequiredService<Outbox>().AddAsync(session, [message], default);
        }
    }
}
