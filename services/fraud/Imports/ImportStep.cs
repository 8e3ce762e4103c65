using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Payments;
using Ecom.Features;
using Ecom.Fraud.Storage;

namespace Ecom.Fraud.Imports;

/// <summary>What happened at one instant of an imported history: a payment, a dispute, or events to count.</summary>
/// <param name="Message">What brought it.</param>
/// <param name="AtMs">When it happened, milliseconds since 1970.</param>
internal sealed record ImportStep(ImportedMessage Message, long AtMs)
{
    public PendingPayment? Payment { get; private init; }

    public PaymentDisputed? Dispute { get; private init; }

    public IReadOnlyList<ShopEvent> Events { get; private init; } = [];

    /// <summary>Whether it only says where a customer was seen, which changes nothing when it is repeated.</summary>
    public bool IsSighting { get; private init; }

    /// <summary>The steps of a message; none if it changes nothing.</summary>
    /// <param name="message">The message.</param>
    /// <param name="content">Its contract message.</param>
    /// <param name="set">What is counted.</param>
    public static IEnumerable<ImportStep> Of(ImportedMessage message, object content, FeatureSet set)
    {
        return content switch
        {
            PaymentAttempted payment =>
                [new(message, payment.AttemptedAt.ToUnixTimeMilliseconds()) { Payment = new(payment, Arrival.Bus) }],
            PaymentDisputed dispute =>
                [new(message, dispute.DisputedAt.ToUnixTimeMilliseconds()) { Dispute = dispute }],
            InteractionsRecorded seen => ShopEvents.From(seen).Where(Counts)
                .Select(one => new ImportStep(message, one.AtMs) { Events = [one], IsSighting = true }),
            CustomEventsRecorded own => Whole(ShopEvents.From(own)),
            OrderPlaced order => Whole(ShopEvents.From(order)),
            OrderRefunded refund => Whole(ShopEvents.From(refund)),
            CustomerIdentified identified => Whole(ShopEvents.From(identified)),
            _ => throw new ArgumentException($"Fraud takes no {message.Type}.", nameof(content)),
        };

        bool Counts(ShopEvent shopEvent) => FeatureWriter.IsOfSomebody(shopEvent) && set.Touched(shopEvent).Any();

        // An id counts once, so its events stay together; at the last one's time, so that no payment sees its future.
        ImportStep[] Whole(IReadOnlyList<ShopEvent> events) =>
            events.Any(Counts) ? [new(message, events.Max(one => one.AtMs)) { Events = events }] : [];
    }
}
