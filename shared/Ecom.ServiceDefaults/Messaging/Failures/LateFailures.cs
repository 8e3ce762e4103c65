using Microsoft.Extensions.Logging;
using Npgsql;

namespace Ecom.ServiceDefaults.Messaging.Failures;

/// <summary>Parks messages that a consumer kept in a <see cref="TableQueue"/> and that failed there.</summary>
/// <param name="database">The service's database.</param>
/// <param name="clock">Gives the time of a failure.</param>
/// <param name="logger">Where each is logged.</param>
public sealed partial class LateFailures(NpgsqlDataSource database, TimeProvider clock, ILogger<LateFailures> logger)
{
    private readonly ParkedMessages _parked = new(database, clock);

    /// <summary>Parks a message as if its consumer had failed: a replay gives it to that consumer again.</summary>
    /// <param name="queue">The consumer's queue.</param>
    /// <param name="messageId">The message's id.</param>
    /// <param name="contract">Its type.</param>
    /// <param name="json">The message as UTF-8 JSON.</param>
    /// <param name="fault">Why it failed.</param>
    /// <param name="cancellation">Ends the work.</param>
    public async Task ParkAsync(
        string queue, Guid messageId, Type contract, byte[] json, Exception fault, CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        var properties = FailedMessages.Describe(OutboxPublisher.PropertiesOf(messageId, null), 1, fault, now);
        var envelope = Envelopes.Of(messageId, Envelopes.ExchangeOf(contract), json, now);
        await _parked.AddAsync(FailedDelivery.Read(queue, properties, envelope.ToArray(), now), cancellation);
        LogParked(queue, messageId, fault.GetType().Name, fault.Message);
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "Message {MessageId} of {Queue} is parked: {Fault}: {Reason}")]
    private partial void LogParked(string queue, Guid messageId, string fault, string reason);
}
