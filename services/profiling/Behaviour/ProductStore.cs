using System.Text.Json;
using Ecom.Contracts.Catalogue;
using Ecom.Messaging.Catalogue;
using Ecom.Shops.Tables;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Behaviour;

/// <summary>Stores the catalogue, and notes the changes that matter to audiences in <c>changed_products</c>.</summary>
internal sealed class ProductStore(NpgsqlDataSource database) : CatalogueWriter
{
    private const string NoteChanges = """
        insert into changed_products (product_id, is_price_only)
        select product_id, is_alike from saved n
        left join lateral (
            select price, brand, group_id, category_paths, attributes from products
            where product_id = n.product_id offset 0) o on true
        cross join lateral (
            select (n.brand, n.group_id, n.category_paths, n.attributes)
                is not distinct from (o.brand, o.group_id, o.category_paths, o.attributes) as is_alike) compared
        where not is_alike or n.price is distinct from o.price
        """;

    protected override Task WriteAsync(IReadOnlyList<ProductChanged> products, CancellationToken cancellation)
    {
        var (upsert, rows) = ProductTable.Upsert(products.Select(product => new
        {
            product.ProductId,
            product.Version,
            product.Name,
            Categories = product.Category?.Split(
                " / ", StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries).Distinct() ?? [],
            product.Brand,
            Price = product.Price?.BaseAmount,
            IsCharge = product.Type != ProductTypes.Goods || product.IsAddOn,
            GroupId = product.Group,
            product.GroupName,
            product.Url,
            product.ImageUrl,
            IsActive = product.Active,
            IsListed = product.Listed,
            DisplayPrice = product.DisplayPrice?.BaseAmount,
            CategoryPaths = (product.Categories ?? (product.Category is { } path ? [path] : [])) is [_, ..] paths
                ? paths
                : null,
            Attributes = GetAttributes(product),
            Cost = product.Cost?.BaseAmount,
        }));
        var sql = $"select {Planner.OnePlan}; with saved as ({upsert} returning *) {NoteChanges}";
        return database.ExecuteAsync(sql, new { rows }, cancellation);
    }

    private static Dictionary<string, IEnumerable<string>> GetAttributes(ProductChanged product)
    {
        var attributes = product.TypedAttributes?.SelectMany(
            one => one.Value.ValueKind == JsonValueKind.Array ? one.Value.EnumerateArray().ToArray() : [one.Value],
            (one, value) => KeyValuePair.Create(one.Key, value.ToString())) ?? product.Attributes;
        return (attributes ?? []).Concat(product.Options?.AsEnumerable() ?? [])
            .GroupBy(one => one.Key.ToLowerInvariant(), one => one.Value)
            .ToDictionary(values => values.Key, values => values.Distinct());
    }
}
