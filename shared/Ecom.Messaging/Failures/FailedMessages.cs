using System.Diagnostics;
using System.Diagnostics.Metrics;
using System.Globalization;
using System.Runtime.Serialization;
using System.Text.Json;
using Ecom.Hosting.Telemetry;
using MassTransit;
using Microsoft.Extensions.Logging;
using RabbitMQ.Client;

namespace Ecom.Messaging.Failures;

/// <summary>
/// Moves a message that its consumer failed to handle to a delay queue, or to the error queue if its retries are
/// exhausted or it can never succeed. The broker confirms the copy before the original is acknowledged, so a crash in
/// between delivers the message twice with the same id.
/// </summary>
internal sealed partial class FailedMessages(
    Broker broker, FailureQueues queues, TimeProvider clock, ILogger<FailedMessages> logger)
{
    private const int MaxMessageLength = 2_000;
    private const int MaxStackLength = 4_000;
    private static readonly Meter _meter = new("Ecom.Messaging");
    private static readonly Counter<long> _delayed = _meter.CreateCounter<long>(
        "ecom.retries.delayed",
        "{message}",
        "Messages scheduled for a later retry. Attributes: `messaging.destination.name`.");

    /// <summary>Moves the message to a delay queue or the error queue.</summary>
    /// <exception cref="RabbitMQ.Client.Exceptions.RabbitMQClientException">
    /// The broker did not accept the copy, so the original must not be acknowledged.
    /// </exception>
    public async Task DivertAsync(ReceiveContext context, Exception fault)
    {
        Activity.Current.Fail(fault);
        if (!context.TryGetPayload(out RabbitMqBasicConsumeContext? delivery))
        {
            throw new InvalidOperationException("The message does not come from RabbitMQ.");
        }

        var queue = context.InputAddress.Segments[^1];
        var attempts = FailureHeaders.CountAttempts(delivery.Properties) + 1;
        var properties = Describe(delivery.Properties, attempts, fault, clock.GetUtcNow());
        var later = IsPermanent(fault) ? null : queues.Delays.ElementAtOrDefault(attempts - 1);
        await using var channel = await broker.OpenChannelAsync(context.CancellationToken);
        await channel.BasicPublishAsync(
            exchange: later?.Name ?? string.Empty,
            routingKey: later is null ? queues.Errors : queue,
            mandatory: true,
            properties,
            context.Body.GetBytes(),
            context.CancellationToken);
        if (later is null)
        {
            LogParked(queue, properties.MessageId, attempts, fault.GetType().Name, fault.Message);
            return;
        }

        _delayed.Add(1, new KeyValuePair<string, object?>("messaging.destination.name", queue));
        LogDelayed(queue, properties.MessageId, later.Delay, fault.GetType().Name, fault.Message);
    }

    /// <summary>Returns the message's properties with added headers that describe the failure.</summary>
    public static BasicProperties Describe(
        IReadOnlyBasicProperties received, int attempts, Exception fault, DateTimeOffset now)
    {
        var properties = FailureHeaders.Original(received);
        properties.Headers![FailureHeaders.Attempts] = attempts;
        properties.Headers[FailureHeaders.FirstFailedAt] =
            Text(FailureHeaders.Time(received, FailureHeaders.FirstFailedAt) ?? now);
        properties.Headers[FailureHeaders.LastFailedAt] = Text(now);
        properties.Headers[FailureHeaders.FaultType] = fault.GetType().FullName;
        properties.Headers[FailureHeaders.FaultMessage] = Truncate(fault.Message, MaxMessageLength);
        properties.Headers[FailureHeaders.FaultStack] = Truncate(fault.ToString(), MaxStackLength);
        return properties;
    }

    // A consumer may fail on JSON from another source. The failure is permanent only if the message itself is
    // unreadable.
    private static bool IsPermanent(Exception fault) =>
        fault is UnusableMessageException or SerializationException or UnknownMessageException
        || (fault is JsonException
            && fault.StackTrace?.Contains("MassTransit.Serialization.", StringComparison.Ordinal) == true);

    private static string Text(DateTimeOffset time) => time.ToString("O", CultureInfo.InvariantCulture);

    private static string Truncate(string text, int length) => text.Length <= length ? text : text[..length];

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Message {MessageId} of {Queue} failed, next attempt in {Delay}: {Fault}: {Reason}")]
    private partial void LogDelayed(string queue, string? messageId, TimeSpan delay, string fault, string reason);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "Message {MessageId} of {Queue} is parked after {Attempts} attempts: {Fault}: {Reason}")]
    private partial void LogParked(string queue, string? messageId, int attempts, string fault, string reason);
}

/// <summary>Thrown when no consumer of the queue handles the message's type.</summary>
internal sealed class UnknownMessageException()
    : Exception("No consumer of this queue takes a message of this type.");
