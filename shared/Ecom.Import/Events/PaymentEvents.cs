using Ecom.Import.Customers;
using Ecom.Import.Mappings;
using Ecom.Import.Orders;

namespace Ecom.Import.Events;

/// <summary>Converts a row of a payment provider to the events of the payment, its refund and its dispute.</summary>
internal sealed class PaymentEvents(EventJson json, People people)
{
    public List<(string? Name, PreparedEvent Item)> Create(
        IReadOnlyList<Record> rows, DateTimeOffset at, RowErrors errors)
    {
        var (row, table) = (rows[0], rows[0].Table);
        if (FindReasonToSkip(row) is { } word)
        {
            table.LeftOut[word] = table.LeftOut.GetValueOrDefault(word) + 1;
            return [];
        }

        var (payment, amount) = (rows.First(Targets.Payment), rows.Number("amount", errors));
        var isFollowUp = !table.Has("amount") && (table.Has("disputed") || table.Has("refunded"));
        if (errors.Found.Count == 0 && (payment is null || (amount is null && !isFollowUp)))
        {
            errors.Add(row, payment is null ? "the payment has no id" : "the payment has no amount");
        }

        if (errors.Found.Count > 0)
        {
            return [];
        }

        var events = new List<(string?, PreparedEvent)>();
        var actor = people.GetActor(rows, $"payment-{payment}");
        people.Facts.Add(actor.Customer, rows, at);
        if (amount is not null)
        {
            events.Add(("Payment Attempted", PaymentJson.Attempt(json, rows, at, actor, amount.Value, errors)));
        }

        // Stripe also calls it a refund when it releases an authorisation.
        if (row.Number("refunded", errors) is > 0 and var refunded && row.Flag("captured") != false)
        {
            var time = row.Time("refundTime", errors) ?? (json.Backfill || isFollowUp ? at : table.Table.ModifiedAt);
            events.Add(("Order Refunded", WriteRefund(row, refunded, time)));
        }

        if (row.Flag("disputed") == true)
        {
            // Models must not see the dispute before the shop learned of it. Stripe does not date its outcome.
            var hasJustEnded = !json.Backfill && row["disputeStatus"] is "won" or "lost";
            var time = rows.Time("disputeTime", errors) ?? (hasJustEnded ? table.Table.ModifiedAt : at);
            events.Add(("Payment Disputed", PaymentJson.Dispute(json, rows, time, actor)));
        }

        return events;
    }

    // A payment counts once, so it must wait for its outcome. An abandoned checkout has no payment id.
    private static string? FindReasonToSkip(Record row) =>
        row.Flag(Targets.Test) == true ? Targets.Test
        : row[Targets.Type] == OrderState.None ? row.Raw(Targets.Type)!.ToLowerInvariant()
        : row[Targets.Payment] is null && row.Flag("succeeded") == false ? "incomplete" : null;

    // The shop reports the same refund, so it counts only if ingestion can find its order and compare the amounts.
    private PreparedEvent WriteRefund(Record row, decimal amount, DateTimeOffset at)
    {
        var actor = new Actor { Visitor = $"payment-{row[Targets.Payment]}" };
        var source = row.Table.Source;
        var id = row["refund"] ?? $"{row[Targets.Payment]}-refund";
        return json.WriteVersion("Order Refunded", $"{source}-{id}", at, actor, to =>
        {
            to.WriteString("refund_id", id);
            to.WriteString("payment_id", row[Targets.Payment]);
            PaymentJson.WriteIds(to, [row]);
            to.WriteBoolean("requires_order", true);
            to.WriteString("reported_by", source);
            to.WriteBoolean("cumulative", row["refund"] is null);
            EventJson.Write(to, "currency", row.Currency());
            to.WriteNumber("total", amount);
            var isFailed = row["refund"] is not null && row.Flag("succeeded") is false;
            EventJson.Write(to, "status", isFailed ? "failed" : null);
        }) with
        {
            Rows = [row.Place],
        };
    }
}
