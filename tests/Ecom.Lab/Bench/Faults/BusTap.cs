using RabbitMQ.Client;

namespace Ecom.Lab.Bench.Faults;

/// <summary>A message read from a queue.</summary>
internal sealed record TappedMessage(string? MessageId, ReadOnlyMemory<byte> Body);

/// <summary>Captures fraud's published decisions and drains queues at the end.</summary>
internal static class BusTap
{
    public const string Scored = "faults-payment-scored";
    public const string Alerts = "fraud-alerts";
    private const string ScoredExchange = "Ecom.Contracts.Fraud:PaymentScored";

    /// <summary>Declares the queue that captures every published decision.</summary>
    public static async Task PrepareAsync(string broker, CancellationToken cancellation)
    {
        await using var connection = await ConnectAsync(broker, cancellation);
        await using var channel = await connection.CreateChannelAsync(cancellationToken: cancellation);
        await channel.ExchangeDeclareAsync(
            ScoredExchange, ExchangeType.Fanout, durable: true, cancellationToken: cancellation);
        await channel.QueueDeclareAsync(
            Scored,
            durable: true,
            exclusive: false,
            autoDelete: false,
            arguments: new Dictionary<string, object?> { ["x-queue-type"] = "quorum" },
            cancellationToken: cancellation);
        await channel.QueueBindAsync(Scored, ScoredExchange, string.Empty, cancellationToken: cancellation);
    }

    /// <summary>Removes and returns all messages of a queue.</summary>
    public static async Task<IReadOnlyList<TappedMessage>> DrainAsync(
        string broker, string queue, CancellationToken cancellation)
    {
        await using var connection = await ConnectAsync(broker, cancellation);
        await using var channel = await connection.CreateChannelAsync(cancellationToken: cancellation);
        var messages = new List<TappedMessage>();
        while (await channel.BasicGetAsync(queue, autoAck: true, cancellation) is { } got)
        {
            messages.Add(new TappedMessage(got.BasicProperties.MessageId, got.Body.ToArray()));
        }

        return messages;
    }

    private static Task<IConnection> ConnectAsync(string broker, CancellationToken cancellation) =>
        BrokerAddress.Parse(broker).CreateFactory().CreateConnectionAsync(cancellation);
}
