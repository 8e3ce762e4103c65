using Ecom.Contracts.Payments;
using Ecom.Features;

namespace Ecom.Fraud.Rings;

/// <summary>The parts of a payment that matter for rings: its customer, time and links.</summary>
/// <param name="PaymentId">The payment.</param>
/// <param name="Customer">Its customer.</param>
/// <param name="At">Event time.</param>
/// <param name="Links">The known device, card and address. There is at least one.</param>
internal sealed record RingPayment(
    string PaymentId, string Customer, DateTimeOffset At, IReadOnlyList<EntityKey> Links)
{
    // Most reliable first. A customer who is out of reach through one link (full or expired) may be reached through
    // another.
    private static readonly EntityKind[] _kinds = [EntityKind.Device, EntityKind.Card, EntityKind.Ip];

    /// <summary>Returns null if the payment has no customer or nothing that could link it to others.</summary>
    public static RingPayment? From(PaymentAttempted payment, RingOptions options)
    {
        if (payment.CustomerId is not { } customer)
        {
            return null;
        }

        EntityKey[] links =
        [
            .. _kinds.Where(kind => options.GetMaxCustomers(kind) > 0)
                .Select(kind => (Kind: kind, Id: GetId(payment, kind)))
                .Where(link => link.Id is not null)
                .Select(link => new EntityKey(link.Kind, link.Id!)),
        ];
        return links.Length == 0 ? null : new RingPayment(payment.PaymentId, customer, payment.AttemptedAt, links);
    }

    private static string? GetId(PaymentAttempted payment, EntityKind kind) => kind switch
    {
        EntityKind.Device => payment.Source.DeviceId,
        EntityKind.Card => payment.CardHash,
        _ => payment.Source.IpHash,
    };
}
