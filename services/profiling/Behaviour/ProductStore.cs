using System.Text.Json;
using Ecom.Contracts.Catalogue;
using Ecom.Messaging;
using Ecom.Shops.Tables;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Behaviour;

/// <summary>Stores the catalogue, and notes the changes that matter to audiences in <c>changed_products</c>.</summary>
internal sealed class ProductStore(NpgsqlDataSource database)
{
    // The same version is written again, so that a replay completes its columns.
    private const string Sql = $"""
        select {Planner.OnePlan};
        with saved as (
            insert into products (
                product_id, version, name, categories, brand, price, is_charge, group_id, category_paths, attributes,
                cost, url, image_url, is_active, group_name, is_listed, display_price)
            select * from json_to_recordset(@rows::json) as sent (
                product_id text, version bigint, name text, categories text[], brand text, price bigint,
                is_charge boolean, group_id text, category_paths text[], attributes jsonb, cost bigint, url text,
                image_url text, is_active boolean, group_name text, is_listed boolean, display_price bigint)
            order by product_id
            on conflict (product_id) do update
            set version = excluded.version, name = excluded.name, categories = excluded.categories,
                brand = excluded.brand, price = excluded.price, is_charge = excluded.is_charge,
                group_id = excluded.group_id, category_paths = excluded.category_paths,
                attributes = excluded.attributes, cost = excluded.cost, url = excluded.url,
                image_url = excluded.image_url, is_active = excluded.is_active, group_name = excluded.group_name,
                is_listed = excluded.is_listed, display_price = excluded.display_price
            where products.version <= excluded.version
            returning product_id, price, brand, group_id, category_paths, attributes
        )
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

    private readonly MessageBatcher<ProductChanged> _batches = UpsertBatches.Create<ProductChanged>(
        product => product.ProductId,
        (products, cancellation) =>
            database.ExecuteAsync(Sql, new { rows = JsonRows.Serialize(products.Select(ToRow)) }, cancellation));

    /// <summary>Stores a product together with others that arrive at the same time. The highest version wins.</summary>
    public Task SaveAsync(ProductChanged product, CancellationToken cancellation) =>
        _batches.WriteAsync(product, cancellation);

    private static object ToRow(ProductChanged product) => new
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
    };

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
