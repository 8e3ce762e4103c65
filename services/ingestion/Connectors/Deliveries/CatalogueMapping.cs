using System.Text.Json;
using System.Text.Json.Nodes;
using Ecom.Import.Vendors;
using Ecom.Ingestion.Connectors.Protocols;
using Ecom.Ingestion.Vocabulary;

namespace Ecom.Ingestion.Connectors.Deliveries;

/// <summary>
/// Turns a delivery about the catalogue into product updates. Deletions, variations and stock name a product only by
/// the vendor's id and arrive in any order, so the newest version of each product is kept.
/// </summary>
internal sealed class CatalogueMapping(
    Vendor vendor,
    VendorOptions options,
    VendorObjectCache objects,
    ProductIdentities identities,
    Delivery delivery,
    CancellationToken cancellation)
{
    private const int MaxVariants = 100;

    private readonly InventoryMapping _inventory = new(objects, delivery, cancellation);
    private readonly CategoryTree _categories = new(objects, cancellation);

    public static bool Handles(ItemKind? kind) => kind is ItemKind.Shop or ItemKind.Product or ItemKind.DeletedProduct
        or ItemKind.Category or ItemKind.Location or ItemKind.InventoryItem or ItemKind.InventoryLevel
        or ItemKind.DeletedInventoryLevel;

    public async Task MapAsync(ItemKind kind)
    {
        var json = delivery.Json;
        if (kind == ItemKind.Shop)
        {
            objects.Set("currency", json.Text("currency") ?? throw new JsonException("It names no currency."));
            return;
        }

        var id = json.Id("inventory_item_id") ?? json.Id() ?? throw new JsonException("It has no id.");
        if (kind == ItemKind.Category)
        {
            _categories.Add(id, json);
            return;
        }

        if (kind is not (ItemKind.Product or ItemKind.DeletedProduct))
        {
            await _inventory.MapAsync(kind, id);
            return;
        }

        var stored = await FindAsync(id);
        var at = json.Items("variants").Append(json).Max(part => part.Time("updated_at"))
            ?? json.Time("date_modified_gmt") ?? delivery.ReceivedAt;
        if (at < stored.UpdatedAt)
        {
            delivery.Mark(States.Skipped, "A newer version has already arrived.");
            return;
        }

        var product = kind == ItemKind.Product
            ? stored with
            {
                Json = await _categories.AddPathsAsync(json),
                UpdatedAt = at,
                DisplayFactor = FindDisplayFactor(json) ?? stored.DisplayFactor,
            }
            : stored with { DeletedAt = at };
        await PublishAsync(id, product);
        if (IsCutOff(json))
        {
            delivery.Details.Add($"A webhook has at most {MaxVariants} variants. Pulls read any others.");
        }

        // WooCommerce's variations take their name, categories and status from the parent.
        foreach (var child in stored.ListVariations().Union(product.ListVariations()))
        {
            var variation = await FindAsync(child);
            var isRemoved = !product.ListVariations().Contains(child) && variation.UpdatedAt < at;
            await PublishAsync(child, isRemoved ? variation with { DeletedAt = at } : variation);
        }
    }

    /// <summary>Returns the product ids of the known variants in an order or refund.</summary>
    public async Task<Dictionary<string, string>> FindProductsAsync()
    {
        Dictionary<string, string> ids = [];
        var refunded = delivery.Json.Items("refund_line_items").Select(item => item.At("line_item"));
        foreach (var line in delivery.Json.Items("line_items").Concat(refunded))
        {
            var variant =
                vendor == Vendor.Shopify ? line.Id("variant_id") : line.Id("variation_id") ?? line.Id("product_id");

            // In WooCommerce, each variant is stored as a product.
            if (variant is { } id && (vendor == Vendor.Shopify
                ? await identities.FindAsync(id)
                : (await FindAsync(id)).ProductIds.FirstOrDefault()) is { } productId)
            {
                ids[id] = productId;
            }
        }

        return ids;
    }

    // A larger difference is not tax, but another currency or unit.
    private static decimal? FindDisplayFactor(JsonElement product) =>
        product.Number("price") is > 0 and var price && product.Number("display_price") is { } shown
            && shown > price / 2 && shown / 2 < price ? shown / price : null;

    private static bool IsCutOff(JsonElement product) =>
        product.Items("variants").Length == MaxVariants && !product.IsTrue("has_all_variants");

    private async Task PublishAsync(string id, KnownProduct product)
    {
        var stored = await FindAsync(id);
        objects.Set($"product:{id}", product);
        if (product.Json is not { } json)
        {
            return;
        }

        var parent = json.Id("parent_id") is { } parentId ? await FindAsync(parentId) : null;
        var currency = await objects.FindAsync<string>("currency", cancellation);
        var complete = options with { Parent = parent?.Json, Currency = currency };
        var mapped = VendorMapping.Read(vendor, VendorResource.Product, json, complete);
        delivery.Report(mapped with { Skipped = [] });
        var deletedAt = product.GetDeletion() ?? parent?.GetDeletion();
        var isForSale = deletedAt is null && mapped.Products.All(one => (bool?)Parse(one)["active"] != false);
        var ids = new Dictionary<string, string>(stored.Variants ?? []);

        // A variation that came before its parent could not tell that the SKU was the parent's.
        if (parent?.Json?.Text("sku") is { } inherited && ids.GetValueOrDefault(id) is { } early
            && (early == inherited || early == $"{inherited}-{id}"))
        {
            delivery.UpdateProduct(early, product.UpdatedAt, new() { ["active"] = false });
            identities.Set(id, id);
        }

        // A variant that was cut off or could not be read has not been removed.
        var removed = deletedAt is null && (mapped.Errors.Count > 0 || IsCutOff(json)) ? [] : ids.Keys.ToArray();
        foreach (var variant in removed.Except(mapped.ProductIds.Keys))
        {
            if (ids.Remove(variant, out var code) && await identities.ClaimAsync(variant, code, false) is { } gone)
            {
                delivery.UpdateProduct(gone, deletedAt ?? product.UpdatedAt, new() { ["active"] = false });
            }
        }

        await AssignIdsAsync(mapped.ProductIds, ids, isForSale);
        var updates = VendorMapping.Read(vendor, VendorResource.Product, json, complete with { ProductIds = ids })
            .Products.Select(Parse).ToDictionary(fields => $"{fields["product_id"]}");
        var changedAt = deletedAt ?? (parent?.UpdatedAt > product.UpdatedAt ? parent.UpdatedAt : null);
        foreach (var (variant, productId) in ids.Where(one => mapped.ProductIds.ContainsKey(one.Key)))
        {
            // WooCommerce's small numbers could be mistaken for the variant ids of another system.
            var known = vendor == Vendor.Shopify ? variant : $"woocommerce-{variant}";
            string[] aliases = [ProductIndex.GetVariantAlias(known), mapped.ProductIds[variant]];
            var own = aliases.Where(alias => productId != alias && productId != $"{alias}-{variant}");
            updates[productId]["aliases"] = JsonSerializer.SerializeToNode(own);
            if (product.DisplayFactor is { } factor)
            {
                updates[productId]["display_price"] = factor == 1 ? null : factor * json.Number("price");
            }

            delivery.UpdateProduct(productId, product.UpdatedAt, updates[productId]);
            if (changedAt is { } at)
            {
                var listed = updates[productId]["listed"]?.DeepClone();
                delivery.UpdateProduct(productId, at, new() { ["active"] = isForSale, ["listed"] = listed });
            }
        }

        objects.Set($"product:{id}", product with { ProductIds = [.. ids.Values], Variants = ids });
        foreach (var variant in json.Items("variants"))
        {
            await _inventory.LinkAsync(variant, ids.GetValueOrDefault(variant.Text("id") ?? ""));
        }

        static JsonObject Parse(ReadOnlyMemory<byte> update) => JsonNode.Parse(update.Span)!.AsObject();
    }

    private async Task AssignIdsAsync(
        IReadOnlyDictionary<string, string> codes, Dictionary<string, string> ids, bool isForSale)
    {
        // The variants that have an id come first, so that a new one cannot take it.
        foreach (var (variant, code) in codes.OrderBy(one => !ids.ContainsKey(one.Key)).ToArray())
        {
            if (await identities.ClaimAsync(variant, code, isForSale) is not { } productId)
            {
                ids.Remove(variant);
                delivery.Details.Add($"{code} was not changed, because another product with this SKU is for sale.");
            }
            else if ((ids[variant] = productId) != code && productId.EndsWith($"-{variant}", StringComparison.Ordinal))
            {
                delivery.Details.Add($"Another variant has the SKU or name {code}, so this has the id {productId}.");
            }
        }
    }

    private async Task<KnownProduct> FindAsync(string id) =>
        await objects.FindAsync<KnownProduct>($"product:{id}", cancellation) ?? new(null, default, null, []);
}
