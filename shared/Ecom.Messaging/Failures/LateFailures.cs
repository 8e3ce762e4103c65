using Ecom.Hosting;
using Microsoft.Extensions.Logging;
using Npgsql;

namespace Ecom.Messaging.Failures;

/// <summary>Parks messages that failed after a consumer stored them in a <see cref="TableQueue"/>.</summary>
public sealed partial class LateFailures(
    NpgsqlDataSource database, ServiceIdentity identity, TimeProvider clock, ILogger<LateFailures> logger)
{
    private readonly ParkedMessages _parked = new(database, clock);

    /// <summary>
    /// Parks a message as if its consumer had failed, so that a replay delivers it to that consumer again.
    /// </summary>
    /// <param name="messageId">The message's id.</param>
    /// <param name="contract">The message's type.</param>
    /// <param name="json">The message as UTF-8 JSON.</param>
    /// <param name="fault">The exception that caused the failure.</param>
    /// <param name="cancellation">The cancellation token.</param>
    public async Task ParkAsync(
        Guid messageId, Type contract, byte[] json, Exception fault, CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        var properties = FailedMessages.Describe(OutboxPublisher.CreateProperties(messageId, null), 1, fault, now);
        var envelope = Envelopes.Wrap(messageId, Envelopes.GetExchange(contract), json, now);
        var message = FailedDelivery.Read(identity.Name, properties, envelope.ToArray(), now);
        await _parked.AddAsync(message, cancellation);
        LogParked(message.Queue, messageId, fault.GetType().Name, fault.Message);
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "Message {MessageId} of {Queue} is parked: {Fault}: {Reason}")]
    private partial void LogParked(string queue, Guid messageId, string fault, string reason);
}
