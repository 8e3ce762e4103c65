using System.Buffers;
using System.Text.RegularExpressions;
using Ecom.Import.Mappings;

namespace Ecom.Import.Orders;

/// <summary>Derives the status of an order from its rows, or of each line if they differ.</summary>
public sealed partial class OrderState
{
    public const string Sale = "sale";
    public const string None = "none";
    public const string Refund = "refund";

    private static readonly SearchValues<char> _never = SearchValues.Create("0-:./ T");

    private static readonly HashSet<string> _failed = new(
        new[]
        {
            "failed", "payment failed", "voided", "void", "expired", "declined", "denied", "rejected", "refused",
            "canceled", "cancelled", "payment error", "authorization failed", "fehlgeschlagen", "abgelehnt",
            "zahlung fehlgeschlagen", "storniert", "abgebrochen", "refusée", "échoué", "annulé", "annulée", "rechazado",
            "cancelado", "fallido", "rifiutato", "annullato", "geweigerd", "geannuleerd", "odrzucone", "anulowane",
            "recusado",
        }.Select(ColumnName.Normalise));

    // Unlike pending or failed orders, these never become a sale.
    private static readonly HashSet<string> _cancelled = new(
        ("cancel canceled cancelled wc-cancelled void voided storniert storno abgebrochen annulliert annulé annulée "
            + "cancelado cancelada anulado anulada annullato annullata geannuleerd anulowane anulowano trash "
            + "makulerad キャンセル 已取消 đãhủy")
            .Split(' ').Select(ColumnName.Normalise));

    private readonly bool _isByLine;

    public OrderState(IReadOnlyList<Record> rows)
    {
        var statuses = rows.Where(OrderReader.IsLine).Select(GetStatus).Distinct().ToArray();
        _isByLine = statuses.Length > 1 && !statuses.Contains(null) && rows[0].Table == rows[^1].Table
            && statuses.All(status => status is Sale or None or Refund);
        var unsold = rows.All(IsIgnored) ? rows[0] : null;
        // One unknown status makes the status of the entire order unknown.
        var withStatus = rows.FirstOrDefault(row => GetStatus(row) is not (null or Sale or None or Refund))
            ?? rows.FirstOrDefault(row => GetStatus(row) is not null);
        Status = unsold is not null ? None : _isByLine ? Sale : withStatus is null ? null : GetStatus(withStatus);
        StatusSource = (unsold ?? withStatus) is { } row ? (row, GetRawStatus(row)) : null;
        if (Status != None && FindCancellation(rows) is { } cancelled)
        {
            (Status, StatusSource) = (None, (cancelled, Targets.Cancelled));
        }
    }

    /// <summary>"sale", "none", "refund" or an unrecognised value; null if the file has no status.</summary>
    public string? Status { get; }

    /// <summary>The row and the raw value that determine the status; null if there is none.</summary>
    public (Record Row, string Word)? StatusSource { get; }

    /// <summary>Whether the buyer has ordered and is expected to pay, as by bank transfer.</summary>
    public bool AwaitsPayment => StatusSource is { Word: var word } && Pending().IsMatch(word);

    /// <summary>Returns whether an entire order was cancelled, rather than a line, a credit note or a quote.</summary>
    public static bool AreCancelled(IReadOnlyList<Record> rows)
    {
        if (FindCancellation(rows) is not null)
        {
            return true;
        }

        var withStatus = rows.Where(row => row[Targets.Type] is not (Refund or None)
            && (IsCancelled(row) || GetStatus(row) is not null)).ToArray();
        return withStatus.Length > 0 && Array.TrueForAll(withStatus, row => IsCancelled(row)
            || _cancelled.Contains(ColumnName.Normalise(FieldWords.TrimNumber(GetRawStatus(row)))));
    }

    /// <summary>Returns whether the rows show an entire order as pending, on hold or failed at a known time.</summary>
    public static bool AreUnpaid(IReadOnlyList<Record> rows) =>
        rows.Select(GetStatus).OfType<string>().Distinct().ToArray() is [None]
        && rows.Any(row => row[Targets.Type] is not (Refund or None))
        && (rows.Time(Targets.Updated) is not null || rows[0].Table.Export.ReplacesOrders)
        && !AreCancelled(rows) && OrderVersions.IsComplete(rows);

    /// <summary>Returns whether a row is neither a sale nor a return, such as postage or a cancelled line.</summary>
    public bool IsIgnored(Record row) =>
        row[Targets.Type] == None || StatedFacts.IsCharge(row) || IsVoid(row);

    /// <summary>Returns whether a line was cancelled or never paid.</summary>
    public bool IsVoid(Record row) =>
        (_isByLine && GetStatus(row) == None) || (IsCancelled(row) && GetStatus(row) != Refund);

    /// <summary>Returns whether a line was returned while other lines of its order were not.</summary>
    public bool IsReturned(Record row) => _isByLine && GetStatus(row) == Refund;

    /// <summary>Returns whether a row belongs to a cash-on-delivery order that is neither paid nor shipped.</summary>
    public static bool AwaitsCashOnDelivery(Record row) =>
        row["paymentMethod"] is { } method && row.Table.Has("shipped") && IsUnpaid(row) && row.Flag("shipped") != true
        && row[Targets.CancelTime] is null && CashOnDelivery().IsMatch(method);

    private static bool IsUnpaid(Record row) => row.Raw(Targets.Status)?.ToLowerInvariant() is "pending" or "unpaid";

    // A cancelled order whose money was paid back stays a sale with a refund, as in the shop's own reports.
    private static Record? FindCancellation(IReadOnlyList<Record> rows) =>
        rows.With(Targets.CancelTime) is { } row && GetStatus(row) != Refund
            && (row[Targets.Refunds] ?? row[Targets.Entries]) is null
            && rows.Number("refunded") is null or 0 ? row : null;

    [GeneratedRegex(
        @"\bcod\b|on.delivery|nachnahme|la livraison|contra.?(reembolso|entrega)|contrassegno|rembours|pobrani"
            + "|na entrega|ramburs|kapıda|代金引換|货到付款|عند الاستلام",
        RegexOptions.IgnoreCase)]
    private static partial Regex CashOnDelivery();

    [GeneratedRegex(
        "pending|unpaid|awaiting|on.hold|ausstehend|wartestellung|en attente|pendiente|in attesa|待付款|等待买家付款",
        RegexOptions.IgnoreCase)]
    private static partial Regex Pending();

    // A refund overrides the shipping status, and "paid" overrides a shop-specific status.
    private static string? GetStatus(Record row)
    {
        var (status, payment) = (row[Targets.Status], row[Targets.PaymentStatus]);
        return (status, payment) switch
        {
            (None, _) when row.Flag("shipped") == true && IsUnpaid(row) => Sale,
            (None or Sale, _) when AwaitsCashOnDelivery(row) => row.Table.Export.CountsCashOnDelivery ? Sale : None,
            (None, _) => None,
            // Goods may ship before they are paid for, but not after the payment has failed.
            (_, None) when _failed.Contains(ColumnName.Normalise(row.Raw(Targets.PaymentStatus)!)) => None,
            (_, Refund) => Refund,
            (not (null or Sale or Refund), Sale or None) => payment,
            _ => status ?? payment,
        };
    }

    private static string GetRawStatus(Record row) =>
        row.Raw(row[Targets.Type] == None && row[Targets.Status] != None ? Targets.Type : Targets.Status)
        ?? (IsCancelled(row) ? Targets.Cancelled : row.Raw(Targets.PaymentStatus) ?? "");

    // The value is a flag or a time. Databases write 0000-00-00 for never.
    private static bool IsCancelled(Record row) =>
        row[Targets.Cancelled] is { } text
        && (row.Flag(Targets.Cancelled) ?? text.AsSpan().ContainsAnyExcept(_never));
}
