using Ecom.Import.Mappings;
using Ecom.Import.Orders;

namespace Ecom.Import.Products;

/// <summary>Converts the variants of a product in a file to the format of <c>PUT /v1/products/bulk</c>.</summary>
public sealed class FileProduct
{
    internal const string StockByLocation = "stock_by_location";

    private const string Surcharge = "surcharge";

    private static readonly string[] _hiding = ["hidden", "unpublished", "unsearchable"];

    private readonly Record[] _rows;
    private readonly Record? _parent;

    /// <param name="rows">All rows of the product. Name, brand and category may appear in only one of them.</param>
    public FileProduct(IReadOnlyList<Record> rows)
    {
        _parent = rows.LastOrDefault(IsParent);
        _rows = [.. rows.OrderByDescending(row => row == _parent)];
        var variants = Array.FindAll(_rows, row => !IsParent(row) && IsVariant(row));

        // WooCommerce can list the variants later, but Wix sells a parent that has none.
        Variants = variants.Length > 0 || (_parent is not null && !_parent.Table.Has(Surcharge)) ? variants
            : [rows.With(Targets.Product) ?? rows[0]];
    }

    /// <summary>The rows of what can be bought, without those of the parent and of further images.</summary>
    public IReadOnlyList<Record> Variants { get; }

    /// <summary>Returns whether a product may span both tables. WooCommerce lists variations separately.</summary>
    public static bool CanShareProduct(MappedTable one, MappedTable other) => one == other
        || (one.Mapping.Name == other.Mapping.Name && one.Has(Targets.VariantId) && one.Has(Targets.Type));

    /// <summary>Returns the id of a variant as its orders have it: its code, or else its name.</summary>
    public string GetId(Record row) => row[Targets.Product] switch
    {
        { } code when row == _parent || code != _parent?[Targets.Product] => code,

        // WooCommerce's API and Wix show the parent's code on a variant that has none.
        { } code when row[Targets.VariantId] is not null || row["variant"] is null => row[Targets.VariantId] ?? code,
        _ when row.Key.Length > 0 && row.Table.Mapping.Fields.ContainsKey(Targets.Product)
            && ProductDetails.GetName(row, _rows) is { } name => ShopLine.ToProductId(name),
        _ => row.Key,
    };

    public string? GetName(Record row) => ProductDetails.GetName(row, _rows);

    /// <summary>Reads the fields of a variant. Missing columns and empty cells are omitted.</summary>
    public Dictionary<string, object?> Read(Record row, string id, RowErrors errors)
    {
        var name = ProductDetails.GetName(row, _rows);
        var group = _parent?[Targets.Product] ?? row[Targets.Group];
        var isVariant = group is not null && row != _parent && Variants.Any(other => GetId(other) != group);
        var description = ProductDetails.ToPlainText(Inherit("description"));
        var product = new Dictionary<string, object?>
        {
            ["product_id"] = id,
            ["merge"] = true,
            ["backfill"] = true,
            ["name"] = name,
            ["names"] = ProductDetails.GetByPrefix(row, Targets.NameIn, field => row[field]),
            ["group"] = isVariant ? ShopLine.ToProductId(group!) : null,
            ["group_name"] = isVariant ? Inherit("groupName") ?? _parent?[Targets.Name] : null,
            ["options"] = isVariant ? ProductDetails.GetOptions(row, _rows) : null,
            ["brand"] = Inherit("brand"),
            ["category"] = Inherit("category") ?? ProductDetails.SplitCategories(Inherit("categories")),
            ["description"] = description == name ? null : description,
            ["image_url"] = ProductDetails.GetCardImage(row["image"] ?? _rows.First("groupImage") ?? _parent?["image"]),
            ["url"] = ProductDetails.GetFirstUrl(Inherit("link")),
            ["price"] = ReadPrice(row, errors),
            ["cost"] = row.Number("cost", errors),
            ["type"] = Inherit(StatedFacts.Kind) is (StatedFacts.GiftCard or "tip" or "shipping" or "fee") and var kind
                ? kind : null,
            ["currency"] = row.Currency(),
            ["active"] = _parent?.Flag("active") == false ? false
                : (row["active"] is null ? _rows.With("active") : row)?.Flag("active", errors),
            ["backorders_allowed"] = row.Flag("backorders"),
            ["requires_shipping"] = row.Flag("requiresShipping"),
            ["available_from"] = row.Time("from", errors)?.UtcDateTime,
            ["available_until"] = row.Time("until", errors)?.UtcDateTime,
            ["attributes"] = ProductDetails.GetByPrefix(row, Targets.Attribute, field => row[field]),
            [StockByLocation] = row[Targets.Location] is { } location && row["stock"] is not null
                ? new Dictionary<string, long?> { [location] = Count(row, "stock", errors) }
                : ProductDetails.GetByPrefix(row, Targets.StockAt, field => Count(row, field, errors)),
        }.Where(member => member.Value is not null).ToDictionary();
        if ((row["stock"] ?? row["available"]) is not null && !product.ContainsKey(StockByLocation))
        {
            product["stock"] = ReadStock(row, errors);
        }

        // A shop also publishes its add-ons, so a product that is not hidden is left to inference.
        if (_hiding.Any(row.Table.Has))
        {
            product["listed"] = Array.Exists(_hiding, field => IsHidden(row, field)) ? false : null;
        }

        // A file may have columns for only some of the attributes.
        if (product.ContainsKey("attributes"))
        {
            product["merge_attributes"] = true;
        }

        return product;

        string? Inherit(string field) => row[field] ?? _rows.First(field);
    }

    private decimal? ReadPrice(Record row, RowErrors errors)
    {
        if (!row.Table.Has(Surcharge))
        {
            return row.Number(Targets.Price, errors);
        }

        var price = _rows.Number(Targets.Price, errors) + (row.Number(Surcharge, errors) ?? 0);
        var discount = _rows.Number(Targets.Discount, errors) ?? 0;
        var off = _rows.First("discountType") == "percent" ? price * discount / 100 : discount;
        return price - off is { } reduced ? Math.Max(0, decimal.Round(reduced, 2)) : null;
    }

    // A variation of WooCommerce says "visible" even if its parent is hidden.
    private bool IsHidden(Record row, string field) =>
        new[] { _parent, row[field] is null ? _rows.With(field) : row }.Any(one => one?.Flag(field) == true);

    internal static bool IsParent(Record row) => row[Targets.Type] == OrderState.None && !row.Table.Mapping.IsCommon;

    // A row without a price is a parent or a further image, unless it names a variant or a location.
    private static bool IsVariant(Record row) => row[Targets.Product] is null
        ? (row["variant"] ?? row[Targets.Location]) is not null
        : (row[Targets.Price] ?? row["variant"]) is not null || !row.Table.Has(Targets.Price);

    // Unavailable products have stock 0. The stock of an untracked or uncounted product is unknown.
    private static long? ReadStock(Record row, RowErrors errors) =>
        row.Table.Export.MarksTrackedStock && row["tracked"] is null ? null
            : Count(row, "stock", errors) ?? (row.Flag("available", errors) == false ? 0 : null);

    private static long? Count(Record row, string field, RowErrors errors) =>
        row.Number(field, errors) is { } stock ? long.CreateSaturating(decimal.Truncate(stock)) : null;
}
