using Ecom.Messaging.Failures;
using Ecom.Testing.Infrastructure;
using RabbitMQ.Client;
using Xunit;

namespace Ecom.IntegrationTests.Messaging;

/// <summary>An error queue never drops a message, in any version of RabbitMQ.</summary>
public sealed class ErrorQueueTests(Backends backends) : IClassFixture<Backends>
{
    private static readonly string _errors = FailureQueues.GetErrorQueue(TrialService.Queue);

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
    public async Task The_queue_of_an_earlier_version_keeps_working_with_its_messages()
    {
        var broker = await backends.CreateVirtualHostAsync();
        await using (var connection = await ConnectAsync(broker))
        {
            await using var channel = await connection.CreateChannelAsync(new(true, true));
            var released = new Dictionary<string, object?> { ["x-queue-type"] = "quorum" };
            await channel.QueueDeclareAsync(_errors, durable: true, exclusive: false, autoDelete: false, released);
            await channel.BasicPublishAsync(string.Empty, _errors, "failed before"u8.ToArray());
            (released["x-delivery-limit"], released["x-dead-letter-exchange"]) = (20, _errors);
            await channel.QueueDeclareAsync(
                TrialService.Queue, durable: true, exclusive: false, autoDelete: false, released);
            await channel.BasicPublishAsync(string.Empty, TrialService.Queue, "waiting"u8.ToArray());
        }

        await using var service = await TrialService.StartAsync(backends, broker, "00:00:00.100");
        await service.SendRawAsync("failed after");

        await service.ReadErrorsAsync(3);
        await service.PublishAsync("new");
        await service.Script.SeenAsync("fragile", "new", times: 1);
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
        };

        // RabbitMQ refuses arguments that differ from the queue's.
        var queue = await channel.QueueDeclareAsync(
            TrialService.Queue, durable: true, exclusive: false, autoDelete: false, expected);

        Assert.Equal(TrialService.Queue, queue.QueueName);
    }

    private static Task<IConnection> ConnectAsync(Uri broker) =>
        new ConnectionFactory { Uri = broker }.CreateConnectionAsync();
}
