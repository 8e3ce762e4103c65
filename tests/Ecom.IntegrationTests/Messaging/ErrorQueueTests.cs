using System.Text;
using Ecom.Messaging;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using RabbitMQ.Client;
using Xunit;

namespace Ecom.IntegrationTests.Messaging;

/// <summary>An error queue never drops a message, in any version of RabbitMQ.</summary>
public sealed class ErrorQueueTests(Backends backends) : IClassFixture<Backends>
{
    private static readonly string _errors = QueueNames.GetErrors("trial");

    [Fact]
    public async Task A_repeatedly_requeued_message_is_still_parked()
    {
        await using var service = await TrialService.StartAsync(backends, null, "00:00:00.100");
        await service.StopAsync();
        await using (var connection = await ConnectAsync(service.BrokerAddress))
        {
            await using var channel = await connection.CreateChannelAsync();
            await channel.BasicPublishAsync(string.Empty, _errors, "failed"u8.ToArray());
            await Requeue.RepeatedlyAsync(channel, _errors);
        }

        await service.StartAsync();

        await service.ReadErrorsAsync(1);
    }

    [Fact]
    public async Task The_queues_of_an_earlier_version_are_emptied_and_deleted()
    {
        const string Old = TrialService.Consumer;
        const string Exchange = "Ecom.Contracts.Orders:OrderPlaced";
        await using var service = await TrialService.StartAsync(backends, null, "00:00:02");
        await service.StopAsync();
        await using var connection = await ConnectAsync(service.BrokerAddress);
        await using var channel = await connection.CreateChannelAsync(new(true, true));
        var released = new Dictionary<string, object?> { ["x-queue-type"] = "quorum" };
        await channel.QueueDeclareAsync(Old, durable: true, exclusive: false, autoDelete: false, released);
        await channel.QueueDeclareAsync($"{Old}_error", durable: true, exclusive: false, autoDelete: false, released);
        var bundle = $$$"""
            {"messageType":["urn:message:Ecom.ServiceDefaults.Messaging.Bundles:Bundle[[{{{Exchange}}}]]"],
             "message":{"exchange":"{{{Exchange}}}","items":[{"messageId":"{{{Guid.NewGuid()}}}",
              "message":{{{Encoding.UTF8.GetString(Outbox.Serialize(TeaOrder.Create("bundled")))}}} }]}}
            """;
        await channel.BasicPublishAsync(string.Empty, Old, Wrap("alone"));
        await channel.BasicPublishAsync(string.Empty, Old, Encoding.UTF8.GetBytes(bundle));
        await channel.BasicPublishAsync(string.Empty, $"{Old}_error", Wrap("failed"));
        await channel.BasicPublishAsync("trial_retry_2s", Old, Wrap("retried"));

        await service.StartAsync();

        await Eventually.ReadAsync(service.ReadEffectsAsync, effects => effects is ["alone", "bundled", "retried"]);
        Assert.Equal(Old, Assert.Single(await service.ReadErrorsAsync(1)).GetProperty("queue").GetString());
        await Eventually.ReadAsync(() => service.Broker.ReadQueueAsync($"{Old}_error", default), left => left is null);
        Assert.Null(await service.Broker.ReadQueueAsync(Old, default));

        static ReadOnlyMemory<byte> Wrap(string order) => Envelopes.Wrap(
            Guid.NewGuid(), Exchange, Outbox.Serialize(TeaOrder.Create(order)), DateTimeOffset.UnixEpoch);
    }

    [Fact]
    public async Task A_consumer_queue_dead_letters_at_least_once()
    {
        await using var service = await TrialService.StartAsync(backends, null, "00:00:00.100");
        await using var channel = await service.Broker.OpenChannelAsync(default);
        var expected = new Dictionary<string, object?>
        {
            ["x-queue-type"] = "quorum",
            ["x-delivery-limit"] = 20,
            ["x-dead-letter-exchange"] = _errors,
            ["x-dead-letter-strategy"] = "at-least-once",
            ["x-overflow"] = "reject-publish",
            ["x-single-active-consumer"] = false,
        };

        // RabbitMQ refuses arguments that differ from the queue's.
        var queue = await channel.QueueDeclareAsync(
            TrialService.Queue, durable: true, exclusive: false, autoDelete: false, expected);

        Assert.Equal(TrialService.Queue, queue.QueueName);
    }

    private static Task<IConnection> ConnectAsync(Uri broker) =>
        new ConnectionFactory { Uri = broker }.CreateConnectionAsync();
}
