using System.Globalization;
using Ecom.Import.Mappings;
using Ecom.Import.Sending;

namespace Ecom.Import.Reading;

/// <summary>Summarises how a shop's files were interpreted.</summary>
public static class HistoryDisplay
{
    private const int MaxShown = 4;
    private static readonly CultureInfo _english = CultureInfo.InvariantCulture;

    /// <summary>Returns one line per table, followed by the totals.</summary>
    public static IEnumerable<string> Lines(History history, ImportReport report, ShopSettings shop) =>
        history.Tables.SelectMany(table => Indent(table.Notes).Prepend(TableLine(table)))
            .Concat(Indent(TotalLines(history, report, shop))).Select(ToPlainText);

    /// <summary>Replaces control characters, so that cell values cannot break lines or control the terminal.</summary>
    public static string ToPlainText(string text) =>
        string.Concat(text.Select(letter => char.IsControl(letter) ? ' ' : letter));

    private static IEnumerable<string> Indent(IEnumerable<string> lines) => lines.Select(line => "  " + line);

    private static IEnumerable<string> TotalLines(History history, ImportReport report, ShopSettings shop) =>
    [
        .. PeriodLines(history, report),
        .. MoneyLines(history, report, shop),
        .. CatalogueLines(history, report),
        .. history.Rejected.Reasons.OrderByDescending(one => one.Value).Take(MaxShown)
            .Select(reason => $"{Count(reason.Value, "line")}: {reason.Key}"),
        .. report.RejectedProducts.Select(reason => $"{Count(reason.Value, "product")} will be rejected: {reason.Key}"),
        $"{Count(report.Rejected, "line")} cannot be read"
            + (report.KeptBack > 0 ? $", {report.KeptBack} of the same orders are kept back" : ""),
    ];

    private static IEnumerable<string> CatalogueLines(History history, ImportReport report)
    {
        if (history.Catalogue.InFiles is { Products: > 0 } stated)
        {
            yield return Joined(
                Count(stated.Products, "product"),
                stated.Variants > stated.Products ? $"{stated.Variants} variants" : null,
                history.Catalogue.Inactive is > 0 and var inactive ? $"{inactive} not for sale" : null);
        }

        if (report.CatalogueMatch is { } match)
        {
            yield return Joined(
                string.Create(_english, $"{match.MatchedLines:N0} of {Count(match.SoldLines, "sold line")} ")
                    + $"{(match.MatchedLines == 1 ? "matches" : "match")} the catalogue",
                match.Unknown.Count > 0 ? $"most sold without a match: {Names(match.Unknown)}" : null);
        }

        if (history.Catalogue.SharedIds is { Count: > 0 } shared)
        {
            yield return $"{Count(shared.Count, "SKU")} shared by several products, each of which gets an id of its "
                + $"own: {Names([.. shared])}";
        }

        if (history.Tables.Sum(table => table.Export.SharedContacts.Count) is > 0 and var contacts)
        {
            yield return $"e-mail addresses and phone numbers ignored because many buyers share them: {contacts}";
        }
    }

    private static string[] PeriodLines(History history, ImportReport report)
    {
        if (history.Figures is not { First: { } first, Last: { } last } figures)
        {
            return report.Customers > 0 ? [Count(report.Customers, "customer")] : [];
        }

        var zone = history.Tables[0].Zone;
        (first, last) = (TimeZoneInfo.ConvertTime(first, zone), TimeZoneInfo.ConvertTime(last, zone));
        var days = first.Date == last.Date ? Day(first, withYear: true)
            : $"{Day(first, first.Year != last.Year)} – {Day(last, withYear: true)}";
        var shift = report.ShiftDays == 0 ? ""
            : string.Create(_english, $", all dates move by {report.ShiftDays:+0;-0} days");
        return [Joined(
            figures.Orders > 0 ? Count(figures.Orders, "order") : null,
            Counts(figures.Events),
            days + shift,
            report.Customers > 0 ? Count(report.Customers, "customer") : null,
            history.People.AreHashed ? "known by e-mail or phone, of which a hash is kept" : null)];
    }

    private static IEnumerable<string> MoneyLines(History history, ImportReport report, ShopSettings shop)
    {
        if (history.Figures.Orders > 0 || report.Refunds > 0 || history.Figures.LeftOut.Count > 0)
        {
            yield return SalesLine(history, report, shop);
        }

        if (report.GiftCards > 0)
        {
            yield return $"gift cards of {Money(report.GiftCards)} are among these goods, but the "
                + "sales reports count them only when they are spent";
        }

        if (history.Tables.Any(table => table.Export.CountsCashOnDelivery))
        {
            yield return "cash-on-delivery orders count before they are shipped. To leave them out, choose that option "
                + "(the answer cashOnDelivery=no)";
        }

        if (history.Figures.IdenticalLines > 0)
        {
            yield return $"{Count(history.Figures.IdenticalLines, "line")} counted although identical to another of "
                + "the same order. If the export repeats rows by mistake, choose to drop identical rows "
                + "(--repeated-rows drop, or the option repeatedRows)";
        }

        if (report.DuplicateLinesInFile > 0)
        {
            yield return $"{Count(report.DuplicateLinesInFile, "repeated line")} dropped";
        }

        foreach (var (older, newer) in history.Figures.ReplacedTables.Take(MaxShown))
        {
            yield return $"{newer} replaces different rows of the same orders in {older}. If it is not a newer "
                + "export, leave it out";
        }
    }

    private static string SalesLine(History history, ImportReport report, ShopSettings shop) => Joined(
        $"{Count(report.Sales, "sale")}, {report.Currency} {Money(report.Revenue)}",
        CurrencyNote(history, shop),
        Refunds(history.Figures, report),
        history.Figures.LeftOut.Count > 0 ? $"left out: {Counts(history.Figures.LeftOut)}" : null,
        report.OtherCurrencies is { } others ? $"also in {string.Join(", ", others.Keys)}" : null);

    private static string TableLine(MappedTable table)
    {
        var times = table.HasLocalTimes ? $"times without zone, taken as {table.Zone.Id}" : null;
        var name = table.Mapping.Title ?? table.Mapping.Name;
        var isWithoutGoods = table.Mapping.Holds == RecordKind.Orders && !table.Has(Targets.Product);
        return $"{table.Table.Name}: " + Joined(name, Count(table.Rows, "line"), times, table.Table.Format,
            isWithoutGoods ? "has no product column" : null,
            table.LeftOut.Count > 0 ? $"left out: {Counts(table.LeftOut)}" : null,
            table.Ignored.Count > 0 ? $"unreadable values ignored: {Counts(table.Ignored)}" : null,
            table.NotRead.Count > 0 ? $"columns not read: {Names(table.NotRead)}" : null);
    }

    private static string Names(IReadOnlyList<string> columns) =>
        string.Join(", ", columns.Take(MaxShown * 2)) + (columns.Count > MaxShown * 2 ? ", …" : "");

    private static string? Refunds(HistoryTotals figures, ImportReport report) =>
        report.Refunds == 0 ? null : Joined(
            figures.FullRefunds > 0 ? $"{Count(figures.FullRefunds, "refund")} in full" : null,
            figures.PartRefunds is [var single] ? $"1 refund of {report.Currency} {Money(single)}"
                : figures.PartRefunds.Count > 0 ? $"{figures.PartRefunds.Count} refunds in part" : null,
            $"{report.Currency} {Money(report.Refunded)} paid back");

    private static string CurrencyNote(History history, ShopSettings shop) =>
        history.Figures.Currencies.Any(one => one.Key.Length == 0)
            ? $"{shop.Currency} is the shop's currency, the file states none" : "";

    private static string Counts(IReadOnlyDictionary<string, int> counts) => string.Join(", ", counts
        .OrderByDescending(one => one.Value).Take(MaxShown * 2)
        .Select(one => string.Create(_english, $"{one.Value:N0} {one.Key}")));

    public static string Count(int count, string name) =>
        string.Create(_english, $"{count:N0} {name}{(count == 1 ? "" : "s")}");

    public static string Money(decimal amount) => amount.ToString("#,0.00##", _english);

    public static string Day(DateTimeOffset at, bool withYear) =>
        at.ToString(withYear ? "d MMMM yyyy" : "d MMMM", _english);

    public static string Joined(params string?[] parts) =>
        string.Join(" · ", parts.Where(part => !string.IsNullOrEmpty(part)));
}
