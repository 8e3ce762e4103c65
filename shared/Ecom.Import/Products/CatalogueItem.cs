using System.Text.Json;
using Ecom.Import.Mappings;
using Ecom.Import.Orders;

namespace Ecom.Import.Products;

/// <summary>The information on one product from product files and orders.</summary>
public sealed class CatalogueItem
{
    // The order lines that need shipping, less those that do not.
    private int _shippedLines;

    /// <summary>The fields from product files; null if no file lists the product.</summary>
    public Dictionary<string, object?>? Stated { get; private set; }

    /// <summary>The first row that lists it in each product file.</summary>
    internal ProductOrigin[] Origins { get; private set; } = [];

    /// <summary>The number of times each name occurs in orders.</summary>
    public Dictionary<string, int> Names { get; } = new(StringComparer.Ordinal);

    public string? Brand { get; private set; }

    public string? Category { get; private set; }

    public decimal Price { get; private set; }

    public string? Currency { get; private set; }

    public DateTimeOffset SoldAt { get; private set; }

    public int Sales { get; private set; }

    public decimal Units { get; private set; }

    private bool? RequiresShipping => _shippedLines == 0 ? null : _shippedLines > 0;

    /// <summary>Whether a product file provides the name.</summary>
    public bool HasName => Stated?.ContainsKey("name") == true;

    /// <summary>The stated name, or else the most frequent name in orders; null if none is known.</summary>
    public string? Name => Stated?.GetValueOrDefault("name") as string ?? Names
        .OrderByDescending(name => name.Value).ThenBy(name => name.Key, StringComparer.Ordinal)
        .Select(name => name.Key).FirstOrDefault();

    /// <summary>Merges the fields from a product file. Other fields from earlier files are kept.</summary>
    internal void AddFromFile(Dictionary<string, object?> given, ProductOrigin origin)
    {
        Origins = [.. Origins.UnionBy([origin], one => one.Row.Table)];
        Stated ??= given;
        foreach (var (member, value) in given.Where(one => one.Value is not null))
        {
            Stated[member] = (value, Stated.GetValueOrDefault(member))
                is (Dictionary<string, long?> stock, Dictionary<string, long?> earlier)
                ? earlier.Where(one => !stock.ContainsKey(one.Key)).Concat(stock).ToDictionary() : value;
        }

        if (Stated.ContainsKey(FileProduct.StockByLocation))
        {
            Stated.Remove("stock");
        }
    }

    /// <summary>Makes the product a variant, which inherits the descriptions that it lacks.</summary>
    public void JoinGroup(string id, Dictionary<string, object?> parent, Dictionary<string, string> options)
    {
        Stated ??= new() { ["product_id"] = id, ["merge"] = true, ["backfill"] = true };
        (Stated["group"], Stated["group_name"]) = (parent["product_id"], parent.GetValueOrDefault("name"));
        Stated["options"] = options;
        foreach (var field in parent.Keys.Intersect(["brand", "category", "description", "image_url", "url"]))
        {
            Stated.TryAdd(field, parent[field]);
        }

        foreach (var field in parent.Keys.Intersect(["active", "listed"]).Where(field => parent[field] is false))
        {
            Stated[field] = false;
        }
    }

    /// <summary>Adds the information in an order line.</summary>
    public void AddSale(ShopOrder order, ShopLine line)
    {
        Sales++;
        Units += line.Quantity;
        _shippedLines += line.Row.Flag("requiresShipping") switch { true => 1, false => -1, null => 0 };

        // A gift says nothing about the price, and its name may be a note of the warehouse.
        var isGift = line.Amount == 0 && line.Row.Table.Has(Targets.Price);
        if (order.PlacedAt >= SoldAt && !isGift && !line.IsShare)
        {
            (SoldAt, Currency) = (order.PlacedAt, order.Currency);
            Price = decimal.Round(line.Price, 4);
        }

        Brand ??= line.Row["brand"];
        Category ??= line.Row["category"];
        if (line.Row[Targets.Name] is { Length: > 2 } name)
        {
            Names[name] = Names.GetValueOrDefault(name) + (isGift ? 0 : 1);
        }
    }

    /// <summary>Serializes a stated product for <c>PUT /v1/products/bulk</c>.</summary>
    public byte[] StatedJson(string id, Func<string, bool> shouldSend)
    {
        var stated = Stated!;
        // Fill in a new product's missing fields from orders.
        if (!HasName && Name is { } name && shouldSend(id))
        {
            stated["name"] = name;
        }

        if (Price > 0 && !stated.ContainsKey("price") && shouldSend(id))
        {
            (stated["price"], stated["currency"]) = (Price, Currency);
        }

        if (RequiresShipping is { } requiresShipping)
        {
            stated.TryAdd("requires_shipping", requiresShipping);
        }

        return JsonSerializer.SerializeToUtf8Bytes(stated);
    }

    /// <summary>Serializes a product that appears only in orders.</summary>
    public byte[] SoldJson(string id, Func<string?, string?> categories, DateTimeOffset changedAt) =>
        JsonSerializer.SerializeToUtf8Bytes(new Dictionary<string, object?>
        {
            ["product_id"] = id,
            ["name"] = Name ?? id,
            ["brand"] = Brand,
            ["category"] = Category ?? categories(Name),
            ["price"] = Price > 0 ? Price : null,
            ["currency"] = Currency,
            ["active"] = true,
            ["requires_shipping"] = RequiresShipping,
            ["from_orders"] = true,
            ["changed_at"] = changedAt.UtcDateTime,
            ["backfill"] = true,
        });
}
