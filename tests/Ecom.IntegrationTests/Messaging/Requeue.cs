using Ecom.Testing;
using RabbitMQ.Client;

namespace Ecom.IntegrationTests.Messaging;

/// <summary>Simulates a consumer that cannot handle a message.</summary>
internal static class Requeue
{
    /// <summary>Requeues a message more often than RabbitMQ 4 allows by default, and fails if it is lost.</summary>
    public static async Task RepeatedlyAsync(IChannel channel, string queue)
    {
        for (var times = 0; times < 25; times++)
        {
            var got = await Eventually.ReadAsync(
                () => channel.BasicGetAsync(queue, autoAck: false), got => got is not null);
            await channel.BasicRejectAsync(got!.DeliveryTag, requeue: true);
        }
    }
}
