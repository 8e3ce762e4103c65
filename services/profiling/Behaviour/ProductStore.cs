using System.Text.Json;
using Ecom.Contracts.Catalogue;
using Ecom.Shops.Tables;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Behaviour;

/// <summary>Stores the catalogue, and notes the changes that matter to audiences in <c>changed_products</c>.</summary>
internal sealed class ProductStore(NpgsqlDataSource database)
{
    // The same version is written again, because an earlier release may have stored only some of its columns.
    private const string Sql = """
        with saved as (
            insert into products (
                product_id, version, name, categories, brand, price, is_charge, group_id, category_paths, attributes,
                cost, url, image_url, is_active, group_name, is_listed, display_price)
            values (
                @ProductId, @Version, @Name, @categories, @Brand, @price, @isCharge, @Group, nullif(@paths, '{}'),
                @attributes::jsonb, @cost, @Url, @ImageUrl, @Active, @GroupName, @Listed, @displayPrice)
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
        select product_id, is_alike from saved n left join products o using (product_id)
        cross join lateral (
            select (n.brand, n.group_id, n.category_paths, n.attributes)
                is not distinct from (o.brand, o.group_id, o.category_paths, o.attributes) as is_alike) compared
        where not is_alike or n.price is distinct from o.price
        """;

    /// <summary>Stores a product. The highest version wins.</summary>
    public Task SaveAsync(ProductChanged product, CancellationToken cancellation) => database.ExecuteAsync(
        Sql,
        new
        {
            product.ProductId,
            product.Version,
            product.Name,
            categories = product.Category?.Split(
                " / ", StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries).Distinct().ToArray()
                ?? [],
            product.Brand,
            price = product.Price?.BaseAmount,
            isCharge = product.Type != ProductTypes.Goods,
            product.Group,
            product.GroupName,
            product.Url,
            product.ImageUrl,
            product.Active,
            product.Listed,
            displayPrice = product.DisplayPrice?.BaseAmount,
            paths = product.Categories?.ToArray() ?? (product.Category is { } path ? [path] : []),
            attributes = GetAttributes(product),
            cost = product.Cost?.BaseAmount,
        },
        cancellation);

    private static string GetAttributes(ProductChanged product)
    {
        var attributes = product.TypedAttributes?.SelectMany(
            one => one.Value.ValueKind == JsonValueKind.Array ? one.Value.EnumerateArray().ToArray() : [one.Value],
            (one, value) => KeyValuePair.Create(one.Key, value.ToString())) ?? product.Attributes;
        return JsonSerializer.Serialize((attributes ?? []).Concat(product.Options?.AsEnumerable() ?? [])
            .GroupBy(one => one.Key.ToLowerInvariant(), one => one.Value)
            .ToDictionary(values => values.Key, values => values.Distinct()));
    }
}
