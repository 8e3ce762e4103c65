using Ecom.Import.Mappings;

namespace Ecom.Import.Products;

/// <summary>Converts a product or variant from a product file to the format of <c>PUT /v1/products/bulk</c>.</summary>
public static class ListedProduct
{
    /// <summary>Reads the fields of a product. Missing columns and empty cells are omitted.</summary>
    /// <param name="id">The product id.</param>
    /// <param name="row">The variant's row, which has its price, cost and stock.</param>
    /// <param name="rows">All rows of the product. Name, brand and category may appear only in the first.</param>
    /// <param name="errors">Collects parse errors.</param>
    public static Dictionary<string, object?> Read(
        string id, Record row, IReadOnlyList<Record> rows, RowErrors errors)
    {
        var product = new Dictionary<string, object?> { ["product_id"] = id, ["merge"] = true, ["backfill"] = true };
        if ((row[Targets.Name] ?? rows.First(Targets.Name)) is { } name)
        {
            product["name"] = row["variant"] is { } variant ? $"{name} - {variant}" : name;
        }

        Add("brand", row["brand"] ?? rows.First("brand"));
        Add("category", row["category"] ?? rows.First("category"));
        Add("price", row.Number(Targets.Price, errors));
        Add("cost", row.Number("cost", errors));
        Add("currency", row.Currency());
        Add("active", row.With(rows, "active")?.Flag("active", errors));
        Add("available_from", row.Time("from", errors)?.UtcDateTime);
        Add("available_until", row.Time("until", errors)?.UtcDateTime);
        if (row["stock"] is not null || row["available"] is not null)
        {
            product["stock"] = ReadStock(row, errors);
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

    // Oversold and unavailable products have stock 0. An available product without a count has unknown stock.
    private static long? ReadStock(Record row, RowErrors errors) =>
        row.Number("stock", errors) is { } stock ? (long)Math.Max(0, decimal.Floor(stock))
            : row.Flag("available", errors) == false ? 0 : null;

    private static Record? With(this Record row, IReadOnlyList<Record> rows, string field) =>
        row[field] is not null ? row : rows.With(field);
}
