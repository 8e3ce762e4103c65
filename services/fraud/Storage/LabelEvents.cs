using Ecom.Contracts.Payments;
using Ecom.Features;
using Ecom.Fraud.Payments;

namespace Ecom.Fraud.Storage;

/// <summary>Which labels are news, and the events that they become.</summary>
internal static class LabelEvents
{
    /// <summary>What differs from the verdict before it, of each payment in the order of arrival.</summary>
    public static LabelRow[] NewsIn(IEnumerable<LabelRow> rows)
    {
        var last = new Dictionary<string, LabelRow>(StringComparer.Ordinal);
        var news = new List<LabelRow>();
        foreach (var row in rows)
        {
            var next = last.TryGetValue(row.PaymentId, out var before)
                ? row with { Earlier = before.Earlier + 1, Before = before.Fraud, BeforeAt = before.KnownAt }
                : row;
            if (next.Before != next.Fraud && !next.IsOutdated)
            {
                news.Add(next);
                last[row.PaymentId] = next;
            }
        }

        return [.. news];
    }

    /// <summary>The events of each label, by the id of the first.</summary>
    public static KeyValuePair<Guid, IReadOnlyList<ShopEvent>>[] MessagesOf(
        IEnumerable<PaymentAttempted> payments, IEnumerable<LabelRow> labels)
    {
        var events = payments.ToDictionary(payment => payment.PaymentId, PaymentVector.EventOf);
        return
        [
            .. labels.Select(label => EventsOf(events[label.PaymentId], label))
                .Select(fact => KeyValuePair.Create(fact[0].Id, fact)),
        ];
    }

    // The first two verdicts differ, and have ids that say which they are.
    private static IReadOnlyList<ShopEvent> EventsOf(ShopEvent payment, LabelRow label)
    {
        var fact = PaymentVector.LabelOf(payment, label.Fraud, label.KnownAt);
        fact = label.Earlier < 2 ? fact : fact with { Id = PaymentIds.LabelAgain(label.PaymentId, label.Earlier) };
        return label is { Fraud: false, Before: true, BeforeAt: { } at }
            ? [fact, PaymentVector.LabelOf(payment, fraud: true, at) with { TakesBack = true }]
            : [fact];
    }
}
