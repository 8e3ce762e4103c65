using System.Text.Json;
using Ecom.Contracts;
using Ecom.Contracts.Behaviour;
using Ecom.Contracts.Orders;
using Ecom.Contracts.Payments;
using Ecom.Lab.Simulations.Situations;

namespace Ecom.Lab.Evaluate.Fraud.Decisions;

/// <summary>Converts staged payments to the input of the fraud service's replay mode.</summary>
internal static class SituationMessages
{
    private const string Currency = "GBP";

    /// <summary>Returns a line for each checkout, payment, order, refund and dispute, oldest first.</summary>
    /// <param name="payments">The payments.</param>
    /// <param name="stepUp">Whether the shop opts in to step-up, and therefore assesses before the bank.</param>
    public static IEnumerable<string> Create(IEnumerable<StagedPayment> payments, bool stepUp) =>
        payments.SelectMany(payment => ToMessages(payment, stepUp)).OrderBy(timed => timed.At).Select(timed =>
            JsonSerializer.Serialize(
                new { messageId = Guid.Empty, type = GetType(timed.Message), body = timed.Message },
                JsonSerializerOptions.Web));

    private static string? GetType(object message) =>
        message is ReplayedCheckout ? nameof(ReplayedCheckout) : message.GetType().FullName;

    private static IEnumerable<(DateTimeOffset At, object Message)> ToMessages(StagedPayment payment, bool stepUp)
    {
        var isLate = payment.IsEvaluated && (stepUp || payment.IsBankLate);
        var request = payment.ToRequest(withBank: !isLate);
        yield return (payment.At, new ReplayedCheckout(
            request, !payment.IsEvaluated, isLate ? payment.Bank : null, stepUp ? payment.BankAfterStepUp : null));
        if (payment.FraudKnownAt is { } known)
        {
            yield return (known, ToDispute(payment, known));
        }

        if (!payment.HasEvents)
        {
            yield break;
        }

        var customer = (string)request["customerId"];
        var source = new Source { DeviceId = (string?)request.GetValueOrDefault("deviceId") };
        var (started, placed) = (payment.At.AddMinutes(-2), payment.At.AddSeconds(5));
        yield return (started, ToCheckout(customer, source, started));
        yield return (placed, ToOrder(payment, customer, source, placed));
        if (payment.RefundedAt is { } refunded)
        {
            yield return (refunded, ToRefund(payment, customer, refunded));
        }
    }

    private static InteractionsRecorded ToCheckout(string customer, Source source, DateTimeOffset at) => new()
    {
        Interactions =
        [
            new Interaction
            {
                EventId = Guid.NewGuid(),
                Kind = InteractionKind.CheckoutStarted,
                CustomerId = customer,
                Source = source,
                OccurredAt = at,
                ReceivedAt = at,
                PartitionKey = customer,
            },
        ],
    };

    private static OrderPlaced ToOrder(
        StagedPayment payment, string customer, Source source, DateTimeOffset at) => new()
        {
            EventId = Guid.NewGuid(),
            OrderId = payment.OrderId,
            CustomerId = customer,
            Lines = [],
            Total = ToMoney(payment.Amount),
            Source = source,
            PlacedAt = at,
            ReceivedAt = at,
            PartitionKey = customer,
        };

    private static OrderRefunded ToRefund(StagedPayment payment, string customer, DateTimeOffset at) => new()
    {
        EventId = Guid.NewGuid(),
        RefundId = $"r-{payment.PaymentId}",
        OrderId = payment.OrderId,
        CustomerId = customer,
        Lines = [],
        Total = ToMoney(payment.Amount),
        RefundedAt = at,
        ReceivedAt = at,
        PartitionKey = customer,
    };

    private static PaymentDisputed ToDispute(StagedPayment payment, DateTimeOffset at) => new()
    {
        EventId = Guid.NewGuid(),
        PaymentId = payment.PaymentId,
        Reason = "fraudulent",
        DisputedAt = at,
        ReceivedAt = at,
        PartitionKey = payment.PaymentId,
    };

    private static Money ToMoney(long amount) =>
        new() { Amount = amount, Currency = Currency, BaseAmount = amount, BaseCurrency = Currency };

    private sealed record ReplayedCheckout(object Request, bool Backfill, object? Bank, object? BankAfterStepUp);
}
