using Ecom.Import.Mappings;

namespace Ecom.Import.Products;

/// <summary>A product or variant of a products' file, as <c>PUT /v1/products/bulk</c> takes it.</summary>
public static class ListedProduct
{
    /// <summary>What a file says of a product: nothing where a column is missing or a cell is empty.</summary>
    /// <param name="id">Its code.</param>
    /// <param name="row">Its own row: price, cost and stock are of the variant.</param>
    /// <param name="rows">All rows of the product: name, brand and category may stand in the first alone.</param>
    /// <param name="faults">Takes what cannot be read.</param>
    public static Dictionary<string, object?> Read(
        string id, Record row, IReadOnlyList<Record> rows, Faults faults)
    {
        var product = new Dictionary<string, object?> { ["product_id"] = id, ["merge"] = true, ["backfill"] = true };
        if ((row[Targets.Name] ?? rows.First(Targets.Name)) is { } name)
        {
            product["name"] = row["variant"] is { } variant ? $"{name} - {variant}" : name;
        }

        Add("brand", row["brand"] ?? rows.First("brand"));
        Add("category", row["category"] ?? rows.First("category"));
        Add("price", row.Number(Targets.Price, faults));
        Add("cost", row.Number("cost", faults));
        Add("currency", row.Currency());
        Add("active", row.With(rows, "active")?.Flag("active", faults));
        Add("available_from", row.Time("from", faults)?.UtcDateTime);
        Add("available_until", row.Time("until", faults)?.UtcDateTime);
        if (row["stock"] is not null || row["available"] is not null)
        {
            product["stock"] = StockOf(row, faults);
        }

        var attributes = row.Table.Fields
            .Where(field => field.StartsWith(Targets.Attribute, StringComparison.Ordinal) && row[field] is not null)
            .ToDictionary(field => field[Targets.Attribute.Length..], field => row[field]!);
        if (attributes.Count > 0)
        {
            product["attributes"] = attributes;
        }

        return product;

        void Add(string member, object? value)
        {
            if (value is not null)
            {
                product[member] = value;
            }
        }
    }

    // Oversold is sold out, and so is what is not available; a product that is available has an unknown stock.
    private static long? StockOf(Record row, Faults faults) =>
        row.Number("stock", faults) is { } stock ? (long)Math.Max(0, decimal.Floor(stock))
            : row.Flag("available", faults) == false ? 0 : null;

    private static Record? With(this Record row, IReadOnlyList<Record> rows, string field) =>
        row[field] is not null ? row : rows.With(field);
}
