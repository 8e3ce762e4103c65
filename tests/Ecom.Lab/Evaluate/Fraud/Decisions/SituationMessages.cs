using Ecom.Contracts;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Payments;
using Ecom.Simulator.Situations;

namespace Ecom.Lab.Evaluate.Fraud.Decisions;

/// <summary>Converts staged payments to the messages that the fraud service receives.</summary>
internal static class SituationMessages
{
    private const string Currency = "GBP";
    private static readonly TimeSpan _checkout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan _confirmation = TimeSpan.FromSeconds(5);

    /// <summary>Contract messages in the order of time: checkouts, payments, orders, disputes.</summary>
    public static IEnumerable<object> Create(IEnumerable<StagedPayment> payments) =>
        payments.SelectMany(ToMessages).OrderBy(timed => timed.At).Select(timed => timed.Message);

    private static IEnumerable<(DateTimeOffset At, object Message)> ToMessages(StagedPayment payment)
    {
        var shopper = payment.Shopper;
        if (shopper.CustomerId is not null)
        {
            yield return (payment.At - _checkout, ToCheckout(payment, payment.At - _checkout));
        }

        yield return (payment.At, ToPayment(payment));
        if (payment.Succeeds && shopper.CustomerId is not null)
        {
            yield return (payment.At + _confirmation, ToOrder(payment, payment.At + _confirmation));
        }

        if (payment.RefundedAt is { } refunded)
        {
            yield return (refunded, new OrderRefunded
            {
                EventId = Guid.NewGuid(),
                RefundId = $"r-{payment.PaymentId}",
                OrderId = $"o-{payment.PaymentId}",
                CustomerId = shopper.CustomerId,
                Lines = [],
                Total = ToMoney(payment.Amount),
                RefundedAt = refunded,
                ReceivedAt = refunded,
                PartitionKey = shopper.CustomerId ?? payment.PaymentId,
            });
        }

        if (payment.FraudKnownAt is { } known)
        {
            yield return (known, new PaymentDisputed
            {
                EventId = Guid.NewGuid(),
                PaymentId = payment.PaymentId,
                Reason = "fraudulent",
                DisputedAt = known,
                ReceivedAt = known,
                PartitionKey = payment.PaymentId,
            });
        }
    }

    // Payments that are not evaluated are sent as backfill.
    private static PaymentAttempted ToPayment(StagedPayment payment) => new()
    {
        EventId = Guid.NewGuid(),
        PaymentId = payment.PaymentId,
        OrderId = $"o-{payment.PaymentId}",
        CustomerId = payment.Shopper.CustomerId,
        Amount = ToMoney(payment.Amount),
        CardHash = payment.Shopper.Card,
        CardScheme = "visa",
        CardCountry = payment.Shopper.CardCountry,
        EmailHash = payment.Shopper.Email,
        EmailDomain = payment.Shopper.Email.Split('@')[1],
        BillingCountry = payment.Shopper.BillingCountry,
        ShippingCountry = payment.Shopper.ShippingCountry,
        BillingAddressHash = payment.Shopper.BillingAddress,
        ShippingAddressHash = payment.Shopper.ShippingAddress,
        Succeeded = payment.Succeeds,
        Source = ToSource(payment.Shopper),
        AttemptedAt = payment.At,
        ReceivedAt = payment.At,
        Backfill = !payment.IsEvaluated,
        PartitionKey = payment.Shopper.CustomerId ?? payment.PaymentId,
    };

    private static InteractionsRecorded ToCheckout(StagedPayment payment, DateTimeOffset at) => new()
    {
        Interactions =
        [
            new Interaction
            {
                EventId = Guid.NewGuid(),
                Kind = InteractionKind.CheckoutStarted,
                CustomerId = payment.Shopper.CustomerId,
                Source = ToSource(payment.Shopper),
                OccurredAt = at,
                ReceivedAt = at,
                PartitionKey = payment.Shopper.CustomerId!,
            },
        ],
    };

    private static OrderPlaced ToOrder(StagedPayment payment, DateTimeOffset at) => new()
    {
        EventId = Guid.NewGuid(),
        OrderId = $"o-{payment.PaymentId}",
        CustomerId = payment.Shopper.CustomerId,
        Lines = [],
        Total = ToMoney(payment.Amount),
        Country = payment.Shopper.ShippingCountry,
        Source = ToSource(payment.Shopper),
        PlacedAt = at,
        ReceivedAt = at,
        PartitionKey = payment.Shopper.CustomerId!,
    };

    private static Source ToSource(Shopper shopper) => new()
    {
        DeviceId = shopper.DeviceId,
        IpHash = shopper.Ip,
        IpNetworkHash = shopper.Ip[..shopper.Ip.LastIndexOf('.')],
        IpCountry = shopper.IpCountry,
    };

    private static Money ToMoney(long amount) =>
        new() { Amount = amount, Currency = Currency, BaseAmount = amount, BaseCurrency = Currency };
}
