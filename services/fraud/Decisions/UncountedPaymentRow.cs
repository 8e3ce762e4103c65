using Ecom.Features;
using Ecom.Features.Payments;
using Ecom.Fraud.Features;
using Ecom.Fraud.Payments;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Fraud.Decisions;

/// <summary>
/// The parts of a payment that must be counted in Redis, each under an id derived from the payment id.
/// </summary>
/// <param name="PaymentId">The payment.</param>
/// <param name="Event">The payment as it first arrived, with its known outcome.</param>
/// <param name="HasAttempt">Whether the attempt still has to be counted.</param>
/// <param name="HasOutcome">Whether the outcome or a late check still has to be counted.</param>
internal sealed record UncountedPaymentRow(string PaymentId, ShopEvent Event, bool HasAttempt, bool HasOutcome)
{
    /// <summary>Determines which parts of a payment are not counted yet.</summary>
    /// <returns>Null if everything is counted or the decision no longer exists.</returns>
    public static async Task<UncountedPaymentRow?> PrepareAsync(
        NpgsqlConnection connection, PendingPayment pending, CancellationToken cancellation)
    {
        if (pending.Decision is not { } decision)
        {
            return null;
        }

        var outcome = decision.Succeeded;
        var hasOutcome = (outcome is not null || decision.Revisions.Count > 0) && !decision.OutcomeCounted;
        if (decision.AttemptCounted && !hasOutcome)
        {
            return null;
        }

        // Count the payment as it first arrived, ignoring later differences, because a rebuild sees only that version.
        var first = pending.IsFirst
            ? decision.ToCounted(pending.Event)
            : PaymentVector.ToCounted(
                (await PaymentReader.ReadRowsAsync(connection, [decision.PaymentId], cancellation))[0]);
        return new UncountedPaymentRow(
            decision.PaymentId, first with { Succeeded = outcome }, !decision.AttemptCounted, hasOutcome);
    }

    /// <summary>
    /// Returns the combined feature deltas of the payments. An outcome adds only declines and late checks.
    /// </summary>
    public static IReadOnlyList<EntityDelta> Fold(IReadOnlyList<UncountedPaymentRow> payments) =>
        [.. FraudFeatures.Attempts.Fold(GetAttempts(payments)), .. FraudFeatures.Outcomes.Fold(GetOutcomes(payments))];

    /// <summary>Adds commands to a batch that record the payments as counted.</summary>
    public static void Record(NpgsqlBatch batch, IReadOnlyList<UncountedPaymentRow> payments)
    {
        RecordChanges(batch, payments);
        batch.Add(
            "delete from uncounted where payment_id = any($1)",
            new NpgsqlParameter<string[]> { TypedValue = [.. payments.Select(payment => payment.PaymentId)] });
    }

    /// <summary>Adds commands to a batch that let the payments be counted again if Redis loses them.</summary>
    public static void RecordChanges(NpgsqlBatch batch, IReadOnlyList<UncountedPaymentRow> payments)
    {
        RecentChangeStore.Record(batch, GetAttempts(payments));
        RecentChangeStore.Record(batch, GetOutcomes(payments), areOutcomes: true);
    }

    /// <summary>Adds a command to a batch that leaves the payments to the count job.</summary>
    public static void Defer(NpgsqlBatch batch, IReadOnlyList<UncountedPaymentRow> payments) => batch.Add(
        "update uncounted set deferred = true where payment_id = any($1)",
        new NpgsqlParameter<string[]> { TypedValue = [.. payments.Select(payment => payment.PaymentId)] });

    private static KeyValuePair<Guid, IReadOnlyList<ShopEvent>>[] GetAttempts(
        IEnumerable<UncountedPaymentRow> payments) =>
    [
        .. payments.Where(payment => payment.HasAttempt)
            .Select(payment => Message(PaymentIds.Attempt(payment.PaymentId), payment.Event)),
    ];

    private static KeyValuePair<Guid, IReadOnlyList<ShopEvent>>[] GetOutcomes(
        IEnumerable<UncountedPaymentRow> payments) =>
    [
        .. payments.Where(payment => payment is { HasOutcome: true, Event.Succeeded: false })
            .Select(payment => Message(PaymentIds.Outcome(payment.PaymentId), payment.Event)),

        // Checks are a message of their own, because they can follow a decline that has been counted.
        .. payments.Where(payment => !payment.HasAttempt
                && (payment.Event.Authentication is not null || payment.Event.Text(EventField.CheckFailed) == "true"))
            .Select(payment => Message(PaymentIds.Checks(payment.PaymentId), payment.Event with { Succeeded = null })),
        .. payments.Where(payment => payment is { HasAttempt: false, Event.DeclinedAsFraud: true }).Select(payment =>
            Message(PaymentIds.FraudDecline(payment.PaymentId), payment.Event with { Succeeded = null })),
    ];

    private static KeyValuePair<Guid, IReadOnlyList<ShopEvent>> Message(Guid id, ShopEvent payment) =>
        new(id, [payment]);
}
