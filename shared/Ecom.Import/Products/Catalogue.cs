using System.Runtime.InteropServices;
using System.Text.Json;
using Ecom.Import.Mappings;
using Ecom.Import.Orders;

namespace Ecom.Import.Products;

/// <summary>The products of an import, from product files and from orders.</summary>
public sealed class Catalogue
{
    private readonly Dictionary<string, CatalogueItem> _items = new(StringComparer.Ordinal);
    private readonly List<(Dictionary<string, object?> Fields, string Variants)> _parents = [];
    private readonly Dictionary<string, string> _idsByAlias = new(StringComparer.Ordinal);
    private readonly Dictionary<(string Code, string Name), string?> _idsByName = [];
    private bool _hasUnnamedGoods;

    /// <summary>The number of products in product files and of their purchasable variants.</summary>
    public (int Products, int Variants) InFiles { get; private set; }

    /// <summary>The number of products in product files that are not for sale.</summary>
    public int Inactive => _items.Values.Count(item => item.Stated?.GetValueOrDefault("active") is false);

    /// <summary>The product ids by the shop's internal ids of the variants.</summary>
    public Dictionary<string, string> IdsByVariant { get; init; } = [];

    /// <summary>Finds a stored product by its id or an alias. Null leaves shared SKUs to a connector.</summary>
    public Func<string, string?>? FindStored { get; init; }

    /// <summary>The SKUs that one file gives to several products or variants.</summary>
    public SortedSet<string> SharedIds { get; } = new(StringComparer.Ordinal);

    /// <summary>All products by id.</summary>
    public IReadOnlyDictionary<string, CatalogueItem> Items => _items;

    /// <summary>The fields of the products in product files.</summary>
    public IEnumerable<Dictionary<string, object?>> FromFiles =>
        _items.Values.Select(item => item.Stated).OfType<Dictionary<string, object?>>();

    /// <summary>The sold products that the shop's catalogue already has; null if that is unknown.</summary>
    public IReadOnlySet<string>? StoredIds { get; set; }

    /// <summary>The products that were sold, with the most units first.</summary>
    public IEnumerable<(string Name, decimal Units)> BestSellers => _items.Where(item => item.Value.Sales > 0)
        .OrderByDescending(item => item.Value.Units).ThenBy(item => item.Key, StringComparer.Ordinal)
        .Select(item => (item.Value.Name ?? item.Key, item.Value.Units));

    /// <summary>Returns the price that a product file of this import states.</summary>
    public decimal? FindPrice(string id) =>
        _items.GetValueOrDefault(id)?.Stated?.GetValueOrDefault("price") as decimal?;

    /// <summary>Returns whether a product file of this import marks a product as a gift card.</summary>
    public bool IsGiftCard(string id) =>
        _items.GetValueOrDefault(id)?.Stated?.GetValueOrDefault("type") is StatedFacts.GiftCard;

    /// <summary>Compares the sold lines with the stated and stored products; null if either is missing.</summary>
    public CatalogueMatch? Match()
    {
        var lines = _items.Values.Sum(item => item.Sales);
        var unknown = _items.Where(item => item.Value.Stated is null && StoredIds?.Contains(item.Key) != true)
            .OrderByDescending(item => item.Value.Sales).ThenBy(item => item.Key, StringComparer.Ordinal).ToArray();
        return lines == 0 || (InFiles.Products == 0 && StoredIds is null) ? null : new CatalogueMatch(
            lines, lines - unknown.Sum(item => item.Value.Sales), [.. unknown.Take(5).Select(item => item.Key)]);
    }

    /// <summary>Adds the rows of one product, each of which may be a variant.</summary>
    public void AddFromFile(IReadOnlyList<Record> rows, RowErrors errors)
    {
        var product = new FileProduct(rows);
        var added = 0;
        foreach (var row in product.Variants)
        {
            var (code, name) = (product.GetId(row), product.GetName(row));
            var id = FindId(row[Targets.VariantId], code, name) ?? code;
            if (id.Length == 0)
            {
                errors.Add(row, "the product has no code", Targets.Product);
                continue;
            }

            var stated = product.Read(row, id, errors);
            if (errors.Found.Count > 0)
            {
                continue;
            }

            if (row["variants"] is { } variants)
            {
                _parents.Add((stated, variants));
                continue;
            }

            var origin = new ProductOrigin(row, code, name);
            id = id == code && FindStored is not null ? KeepApart(origin, stated) : id;
            var item = GetOrAdd(id);
            added += item.Stated is null ? 1 : 0;
            item.AddFromFile(stated, origin);
            if (row[Targets.VariantId] is { } variant)
            {
                IdsByVariant[variant] = id;
            }
        }

        // Do not count a product that another file has already listed.
        if (errors.Found.Count == 0 && added > 0)
        {
            InFiles = (InFiles.Products + 1, InFiles.Variants + added);
        }
    }

    /// <summary>Returns the product of a variant's id, or of a shared SKU and a name; null if there is none.</summary>
    public string? FindId(string? variant, string? code, string? name)
    {
        if (variant is not null && IdsByVariant.TryGetValue(variant, out var known))
        {
            return known;
        }

        if (FindStored is null || code is null || name is null)
        {
            return null;
        }

        if (!_idsByName.TryGetValue((code, name), out var id))
        {
            var alias = ProductOrigin.GetAlias(code, name);
            _idsByName[(code, name)] = id = _idsByAlias.GetValueOrDefault(alias) ?? FindStored(alias);
        }

        return id;
    }

    /// <summary>Turns the parents that list their variants into groups. Call this after the last file.</summary>
    public void ApplyParents()
    {
        foreach (var (parent, variants) in _parents)
        {
            InFiles = (InFiles.Products + 1, InFiles.Variants);
            foreach (var (id, options) in ProductDetails.ParseVariants(variants))
            {
                var item = GetOrAdd(id);
                InFiles = item.Stated is null ? (InFiles.Products, InFiles.Variants + 1)
                    : item.Stated.ContainsKey("group") ? InFiles
                    : (InFiles.Products - 1, InFiles.Variants);
                item.JoinGroup(id, parent, options);
            }
        }
    }

    /// <summary>Adds the product information in an order.</summary>
    public void AddSale(ShopOrder order)
    {
        _hasUnnamedGoods |= order is { HasLines: false, IsSold: true }
            || order.Sold.Any(line => line.Product == OrderEvents.UnnamedGoods);

        foreach (var line in order.Sold.Where(line => line.Product != OrderEvents.UnnamedGoods))
        {
            GetOrAdd(line.Product).AddSale(order, line);
        }
    }

    /// <summary>The ids of the products whose name is known only from orders.</summary>
    public IEnumerable<string> OnlySoldIds =>
        _items.Where(item => item.Value is { HasName: false, Sales: > 0 }).Select(item => item.Key);

    /// <summary>Returns the objects for <c>PUT /v1/products/bulk</c>, ordered by id.</summary>
    /// <param name="changedAt">
    /// The timestamp of products derived from orders, so that the catalogue is not newer than the history.
    /// </param>
    /// <param name="shouldSend">Decides whether to send a product that appears only in orders.</param>
    public IEnumerable<ReadOnlyMemory<byte>> ToJson(DateTimeOffset changedAt, Func<string, bool> shouldSend)
    {
        if (_hasUnnamedGoods)
        {
            yield return JsonSerializer.SerializeToUtf8Bytes(new Dictionary<string, object?>
            {
                ["product_id"] = OrderEvents.UnnamedGoods,
                ["name"] = "Goods that the file does not name",
                ["active"] = false,
                ["backfill"] = true,
            });
        }

        // A product that had one of these SKUs would count the stock of a variant again.
        var unlisted = SharedIds.Where(code => _items.GetValueOrDefault(code)?.Stated is null);
        foreach (var code in unlisted.Where(code => FindStored?.Invoke(code) == code))
        {
            yield return JsonSerializer.SerializeToUtf8Bytes(
                new { product_id = code, active = false, stock = 0, merge = true, backfill = true });
        }

        var categories = NameCategories.Create(_items.Values.Select(item => item.Name));
        foreach (var (id, item) in _items.OrderBy(item => item.Key, StringComparer.Ordinal))
        {
            if (item.Stated is not null)
            {
                yield return item.StatedJson(id, shouldSend);
            }
            else if (item.Sales > 0 && shouldSend(id))
            {
                yield return item.SoldJson(id, categories, changedAt);
            }
        }
    }

    // Of the products that share a SKU, one that alone is for sale keeps it. Otherwise none does, because an order
    // line that matches no name would count for that one.
    private string KeepApart(ProductOrigin origin, Dictionary<string, object?> stated)
    {
        var code = origin.Code;
        var holder = _items.GetValueOrDefault(code);
        var isShared = holder?.Origins.Any(origin.IsOtherThan) ?? SharedIds.Contains(code);
        if (!isShared)
        {
            return code;
        }

        SharedIds.Add(code);
        var isForSale = stated.GetValueOrDefault("active") is not false;
        if (holder is not null)
        {
            var held = SetId(holder.Origins.First(origin.IsOtherThan), holder.Stated!, isApart: isForSale);
            _items.Remove(code);
            _items[held] = holder;
        }

        var isAloneForSale = isForSale && holder?.Stated!.GetValueOrDefault("active") is false;
        return SetId(origin, stated, isApart: !isAloneForSale);
    }

    private string SetId(ProductOrigin origin, Dictionary<string, object?> stated, bool isApart)
    {
        var alias = ProductOrigin.GetAlias(origin.Code, origin.Name ?? "");
        var own = origin.GetOwnId();
        var id = !isApart ? origin.Code : _items.ContainsKey(own) ? $"{alias}-{origin.Row.Line}" : own;
        stated["product_id"] = id;
        stated["aliases"] = new[] { alias };
        _idsByAlias[alias] = id;
        _idsByName.Remove((origin.Code, origin.Name ?? ""));
        if (origin.Row[Targets.VariantId] is { } variant)
        {
            IdsByVariant[variant] = id;
        }

        return id;
    }

    private CatalogueItem GetOrAdd(string id) =>
        CollectionsMarshal.GetValueRefOrAddDefault(_items, id, out _) ??= new();
}
