using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Models;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Payments;
using Ecom.Features;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Features;

namespace Ecom.Fraud.Imports;

/// <summary>One step of an imported history: a payment, a dispute, or events to count.</summary>
/// <param name="Message">The message that contains the step.</param>
/// <param name="AtMs">The event time in Unix milliseconds.</param>
internal sealed record ImportStep(ImportedMessage Message, long AtMs)
{
    public PendingPayment? Payment { get; private init; }

    public PaymentDisputed? Dispute { get; private init; }

    /// <summary>The end of an import, which comes after all events that are queued.</summary>
    public HistoryImported? End { get; private init; }

    public IReadOnlyList<ShopEvent> Events { get; private init; } = [];

    /// <summary>Whether the step only records where a customer was seen, which is idempotent.</summary>
    public bool IsSighting { get; private init; }

    /// <summary>Returns the steps of a message, or none if the message affects no features.</summary>
    /// <param name="message">The message.</param>
    /// <param name="content">The deserialized message body.</param>
    /// <param name="set">The features being counted.</param>
    public static IEnumerable<ImportStep> From(ImportedMessage message, object content, FeatureSet set)
    {
        return content switch
        {
            PaymentAttempted payment =>
                [new(message, payment.AttemptedAt.ToUnixTimeMilliseconds()) { Payment = new(payment, Arrival.Bus) }],
            PaymentDisputed dispute =>
                [new(message, dispute.DisputedAt.ToUnixTimeMilliseconds()) { Dispute = dispute }],
            InteractionsRecorded seen => ShopEvents.From(seen).Where(IsCounted)
                .Select(one => new ImportStep(message, one.AtMs) { Events = [one], IsSighting = true }),
            CustomEventsRecorded own => SingleStep(ShopEvents.From(own)),
            OrderPlaced order => SingleStep(TrustedEvents.From(order)),
            OrderChanged change => SingleStep(TrustedEvents.From(change)),
            OrderRefunded refund => SingleStep(ShopEvents.From(refund)),
            CustomerIdentified identified => SingleStep(TrustedEvents.From(identified)),
            HistoryImported end => [new(message, long.MaxValue) { End = end }],
            _ => throw new ArgumentException($"Unsupported message type {message.Type}.", nameof(content)),
        };

        bool IsCounted(ShopEvent shopEvent) =>
            FeatureWriter.HasOwner(shopEvent) && set.GetAffectedEntities(shopEvent).Any();

        // Events are deduplicated by message id, so they form one step. It has the last event's time, so that no
        // payment sees future events.
        ImportStep[] SingleStep(IReadOnlyList<ShopEvent> events) =>
            events.Any(IsCounted) ? [new(message, events.Max(one => one.AtMs)) { Events = events }] : [];
    }
}
