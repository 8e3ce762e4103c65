using System.Globalization;
using System.Text.Json;
using Ecom.Import.Tables;

namespace Ecom.Import.Vendors;

/// <summary>
/// The columns of a vendor's JSON object that take more than a path, such as an amount in minor units. A mapping names
/// them with a prefix, as in "@stripe.amount".
/// </summary>
internal sealed class ComputedColumns(string prefix, JsonElement item)
{
    private static readonly Dictionary<string, Action<JsonElement, ComputedColumns>> _byPrefix = new()
    {
        ["@shopifyOrder."] = ShopifyColumns.AddOrder,
        ["@shopifyProduct."] = ShopifyColumns.AddProduct,
        ["@wooOrder."] = WooCommerceColumns.AddOrder,
        ["@wooProduct."] = WooCommerceColumns.AddProduct,
        ["@stripe."] = StripeColumns.Add,
    };

    private readonly IReadOnlyList<Dictionary<string, string>> _rows = JsonCells.Flatten(item);

    /// <summary>The number of rows to keep, such as one per order line. Other arrays of the object add none.</summary>
    public int RowCount { get; set; } = 1;

    /// <summary>Returns the function that converts an object to rows with the given columns.</summary>
    public static Func<JsonElement, IReadOnlyList<Dictionary<string, string>>> GetFlatten(IReadOnlyList<string> columns)
    {
        var (prefix, compute) = _byPrefix.FirstOrDefault(
            one => columns.Any(column => column.StartsWith(one.Key, StringComparison.Ordinal)));
        return compute is null ? JsonCells.Flatten : item =>
        {
            var computed = new ComputedColumns(prefix, item);
            compute(item, computed);
            return [.. computed._rows.Take(Math.Max(1, computed.RowCount))];
        };
    }

    /// <summary>Sets a column of one row, or of all rows. Null leaves it empty.</summary>
    public void Set(string column, object? value, int? row = null)
    {
        var text = value switch
        {
            // Three decimals could be mistaken for thousands.
            decimal number => number.ToString(number % 0.01m == 0 ? "0.##" : "0.0000", CultureInfo.InvariantCulture),
            DateTimeOffset time => time.ToString("O", CultureInfo.InvariantCulture),
            _ => value?.ToString() ?? "",
        };
        foreach (var cells in row is { } index ? _rows.Skip(index).Take(1) : _rows)
        {
            cells[prefix + column] = text;
        }
    }
}
