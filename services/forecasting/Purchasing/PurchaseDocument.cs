using System.Globalization;
using System.Text;
using System.Xml.Linq;
using Ecom.Forecasting.Suppliers;
using Ecom.Hosting.Http;
using Ecom.Shops;
using Ecom.Shops.Tables;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Forecasting.Purchasing;

/// <summary>Writes a purchase order for its supplier, without any of the shop's own figures.</summary>
internal sealed class PurchaseDocument(Purchase order, Shop shop)
{
    private const string Style = """
        @page { margin: 16mm 14mm; @bottom-right { content: counter(page) " / " counter(pages); font: 8pt Arial; } }
        body { margin: 0 auto; color: #1b2230; font: 9.5pt/1.45 "Helvetica Neue", Arial, sans-serif; }
        @media screen { body { max-width: 182mm; padding: 16mm 6mm; background: #fff; } }
        header, .parties { display: flex; justify-content: space-between; gap: 10mm; }
        header { align-items: baseline; padding-bottom: 5mm; border-bottom: 2px solid; }
        h1 { margin: 0; font-size: 21pt; letter-spacing: -0.02em; }
        header p { font-size: 13pt; font-weight: 600; text-align: right; }
        h2, th { margin: 0 0 1.5mm; color: #596275; font-size: 7.5pt; text-transform: uppercase; }
        p { margin: 0; white-space: pre-line; overflow-wrap: anywhere; }
        .parties { margin: 8mm 0 10mm; }
        section { flex: 1; break-inside: avoid; }
        dl { display: grid; grid-template-columns: auto auto; align-content: start; gap: 1mm 5mm; margin: 0; }
        dt, small { color: #596275; }
        dd { max-width: 40mm; margin: 0; font-weight: 600; text-align: right; overflow-wrap: anywhere; }
        table { width: 100%; margin-bottom: 8mm; border-collapse: collapse; color: inherit; font: inherit; }
        tr { break-inside: avoid; }
        th, td { padding: 2mm; border-bottom: 1px solid #dde1e8; text-align: left; vertical-align: top; }
        th { border-color: #1b2230; white-space: nowrap; }
        :is(th, td):first-child { width: 1%; padding-left: 0; }
        :is(th, td):last-child { padding-right: 0; }
        :is(th, td):nth-child(n + 4), .total td { text-align: right; white-space: nowrap; }
        td:nth-child(2) { min-width: 26mm; }
        small { display: block; font-size: 8pt; overflow-wrap: anywhere; }
        .cancelled p { text-decoration: line-through; }
        .total td { padding-top: 4mm; border: 0; font-size: 11pt; font-weight: 700; }
        footer { margin-top: 8mm; padding-top: 3mm; border-top: 1px solid #dde1e8; color: #596275; font-size: 8pt; }
        """;

    private static readonly CultureInfo _culture = CultureInfo.InvariantCulture;

    private static readonly string[] _headings =
        ["#", "Article", "Description", "Delivery", "Quantity", "Unit price", "Amount"];

    private string FileName => string.Concat(order.Number.Select(one => char.IsLetterOrDigit(one) ? one : '-'));

    public FileContentHttpResult ToCsv() => CsvFile.Create(
        FileName,
        order.Lines.Where(line => line.Units > 0),
        ("Order number", _ => order.Number),
        ("Order date", _ => shop.GetDay(order.PlacedAt).ToString("O", _culture)),
        ("Supplier", _ => order.SupplierName),
        ("Product ID", line => line.ProductId),
        ("Article number", line => line.ArticleNumber),
        ("Description", line => line.Name),
        ("Variant", line => line.Variant),
        ("Quantity", line => line.Units),
        ("Unit price", line => FormatAmount(line.UnitPrice, "F", _culture)),
        ("Amount", line => FormatAmount(line.Value, "F", _culture)),
        ("Currency", _ => order.Currency),
        ("Delivery date", line => line.ExpectedOn.ToString("O", _culture)),
        ("Received", line => line.ReceivedQuantity),
        ("Delivery address", _ => order.DeliveryAddress?.ReplaceLineEndings(", ")),
        ("Note", _ => order.Note?.ReplaceLineEndings(" ")));

    /// <summary>Returns a page that needs no other file, for printing or saving as PDF.</summary>
    public FileContentHttpResult ToHtml()
    {
        var body = Tag(
            "body",
            Tag(
                "header",
                Tag("h1", order.State == "cancelled" ? "Cancelled purchase order" : "Purchase order"),
                Tag("p", shop.Description.Name)),
            Tag(
                "div",
                Class("parties"),
                Section("Supplier", order.SupplierName, order.SupplierAddress),
                Section("Deliver to", null, order.DeliveryAddress),
                Tag(
                    "dl",
                    Fact("Order number", order.Number),
                    Fact("Order date", Locale.Current.Day(shop.GetDay(order.PlacedAt))),
                    Fact("Currency", order.Currency))),
            Tag(
                "table",
                Tag("thead", Tag("tr", _headings.Select(heading => Tag("th", heading)))),
                Tag("tbody", order.Lines.Select(ToRow), GetTotal())),
            Section("Note", null, order.Note),
            Tag(
                "footer",
                $"Please quote {order.Number} on your confirmation, delivery note and invoice.",
                order.LinesWithoutPrice > 0 ? " The total excludes the prices that are to be confirmed." : null));
        var page = $"""
            <!DOCTYPE html>
            <html lang="en">
            <head>
            <meta charset="utf-8">
            <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
            {Tag("title", $"Purchase order {order.Number}")}
            <style>{Style}</style>
            </head>
            {body.ToString(SaveOptions.DisableFormatting)}
            </html>
            """;
        return TypedResults.File(Encoding.UTF8.GetBytes(page), "text/html; charset=utf-8", $"{FileName}.html");
    }

    private XElement ToRow(PurchaseLine line) => Tag(
        "tr",
        line.Units == 0 ? Class("cancelled") : null,
        Tag("td", line.Position),
        Tag(
            "td",
            Tag("p", line.ArticleNumber ?? line.ProductId),
            line.ArticleNumber is null ? null : Tag("small", $"Our ref. {line.ProductId}")),
        Tag("td", Tag("p", line.Name), Tag("small", line.Variant)),
        Tag("td", Locale.Current.Day(line.ExpectedOn)),
        Tag(
            "td",
            Locale.Current.Number(line.Units),
            line.Cancelled ? Tag("small", $"{line.Quantity - line.Units} cancelled") : null),
        Tag("td", ForPeople(line.UnitPrice) ?? "To confirm"),
        Tag("td", ForPeople(line.Value)));

    private XElement GetTotal() => Tag(
        "tr",
        Class("total"),
        Tag("td", new XAttribute("colspan", 5), "Total before tax"),
        Tag(
            "td",
            new XAttribute("colspan", 2),
            order is { Value: 0, LinesWithoutPrice: > 0 }
                ? "To confirm"
                : $"{order.Currency} {ForPeople(order.Value)}"));

    private string? ForPeople(long? minor) => FormatAmount(minor, "N", Locale.Current.Numbers);

    private string? FormatAmount(long? minor, string format, IFormatProvider numbers) =>
        (minor / ExchangeRate.GetScale(order.Currency))
        ?.ToString($"{format}{ExchangeRate.GetDigits(order.Currency)}", numbers);

    private static XElement? Section(string title, string? name, string? text) => name is null && text is null
        ? null
        : Tag("section", Tag("h2", title), Tag("p", Tag("strong", name)), Tag("p", text));

    private static XElement[] Fact(string name, string value) => [Tag("dt", name), Tag("dd", value)];

    private static XAttribute Class(string name) => new("class", name);

    // Text is escaped. The empty string forces an end tag, and XML has no control characters.
    private static XElement Tag(string name, params object?[] content) => new(
        name,
        "",
        content.Select(part => part is string text
            ? string.Concat(text.Where(one => one is '\n' or '\t' or (>= ' ' and < '\uFFFE')))
            : part));
}
