using System.Text.Json;
using Ecom.Import.Events;
using Ecom.Import.Orders;

namespace Ecom.Import.Mappings;

/// <summary>
/// Fields that are only recorded. They take no part in recognising a file or in calculating an order, and an unreadable
/// value is counted in <see cref="MappedTable.Ignored"/> instead of rejecting its row.
/// </summary>
public static class OptionalFields
{
    public const string Affiliation = "affiliation";
    public const string Results = "results";
    public const string Tax = "includedTax";
    public const string Shipping = "includedShipping";
    public const int MaxLength = 4096;

    private static readonly string[] _lineTaxes = ["includedLineTax", "includedLineShippingTax"];

    private static readonly (string Target, string Parent, string Name)[] _context =
    [
        ("campaign", "campaign", "name"), ("campaignSource", "campaign", "source"),
        ("campaignMedium", "campaign", "medium"), ("campaignTerm", "campaign", "term"),
        ("campaignContent", "campaign", "content"), ("url", "page", "url"), ("referrer", "page", "referrer"),
    ];

    public static IReadOnlyList<string> All { get; } =
    [
        Affiliation, Results, Tax, Shipping, .. _lineTaxes, .. StatedFacts.Fields,
        .. _context.Select(one => one.Target),
    ];

    /// <summary>Reads the campaign and page from the rows.</summary>
    public static ContextValue[] ReadContext(IReadOnlyList<Record> rows) =>
    [
        .. from one in _context
           let value = rows.First(one.Target)
           where value is not null
           select new ContextValue(one.Parent, one.Name, value),
    ];

    /// <summary>Writes affiliation, tax and shipping into the open properties of an order.</summary>
    public static void WriteOrder(Utf8JsonWriter to, ShopOrder order, IReadOnlyList<Record> rows, decimal? tax)
    {
        var shipping = order.Shipping is null ? ReadShipping(rows) : null;
        EventJson.Write(to, "affiliation", rows.First(Affiliation));
        EventJson.Write(to, "tax", tax);
        EventJson.Write(to, "shipping", shipping);

        // Without a total, ingestion would add them to the prices.
        if (order.Total is null && (tax > 0 || shipping > 0))
        {
            to.WriteNumber("total", Math.Max(0, order.Paid));
        }
    }

    /// <summary>Reads the shipping that an order's total includes; null if the rows have none.</summary>
    public static decimal? ReadShipping(IReadOnlyList<Record> rows) => ReadAmount(rows, Shipping);

    /// <summary>Reads the tax that an order's total includes; null if the rows have none.</summary>
    public static decimal? ReadTax(ShopOrder order, IReadOnlyList<Record> rows) =>
        ReadAmount(rows, Tax) ?? ReadLineTax(order);

    /// <summary>Reads a non-negative number; null if the row has none.</summary>
    public static decimal? ReadNumber(Record row, string target)
    {
        if (row[target] is not { } text)
        {
            return null;
        }

        // The mapping's scale turns a percentage into a rate.
        text = row.Table.Mapping.Scale.ContainsKey(target) ? text.TrimEnd('%') : text;

        // A file with only integer prices does not reveal its decimal separator.
        var point = row.Table.DecimalSeparator;
        if ((RecordValues.TryReadSum(text, point, out var number)
                || RecordValues.TryReadSum(text, point == '.' ? ',' : '.', out number))
            && number is >= 0 and <= int.MaxValue)
        {
            return number * row.Table.Mapping.Scale.GetValueOrDefault(target, 1);
        }

        row.Ignore(target);
        return null;
    }

    // An order's amount is repeated in each row, or split into parts that differ.
    private static decimal? ReadAmount(IReadOnlyList<Record> rows, string target)
    {
        if (rows.With(target) is null)
        {
            return null;
        }

        var parts = rows.Select(row => ReadNumber(row, target)).OfType<decimal>().ToArray();
        return parts.Distinct().Count() switch { 0 => null, 1 => parts[0], _ => parts.Sum() };
    }

    private static decimal? ReadLineTax(ShopOrder order)
    {
        var parts = _lineTaxes.SelectMany(target => order.Sold.Select(line => ReadNumber(line.Row, target)))
            .OfType<decimal>().ToArray();
        return parts.Length > 0 ? parts.Sum() : null;
    }
}

/// <summary>A text in an event's context, such as <c>campaign.source</c>.</summary>
public sealed record ContextValue(string Parent, string Name, string Text);
