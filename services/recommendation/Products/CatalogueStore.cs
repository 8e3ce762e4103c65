using Dapper;
using Ecom.Contracts.Catalogue;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Products;

/// <summary>
/// Stores the product data that recommendations need in the table <c>products</c>. The highest version wins.
/// </summary>
internal sealed class CatalogueStore(NpgsqlDataSource database)
{
    private const string IsNewStock =
        "(excluded.stock is distinct from products.stock or @StockReportedAt > products.told_at)";

    // Locks the row first, so that concurrent orders are taken into account.
    private const string Upsert = $"""
        select from products where product_id = @ProductId for update;
        insert into products (
            product_id, version, name, brand, category, price, currency, stock, active, group_name, details,
            available_from, available_until, attributes, group_id, other_categories, image_url, url, told_at, left_over,
            description_terms, added_at, received_at, listed, backorders_allowed, display_price, listing_version)
        values (@ProductId, @Version, @Name, @Brand, @Category, @Price, @Currency, @Stock, @Active,
            @GroupName, convert_from(@Details, 'UTF8')::json,
            @AvailableFrom, @AvailableUntil, @Attributes, @Group, @OtherCategories, @ImageUrl, @Url,
            coalesce(@StockReportedAt, @ChangedAt),
            @Stock - (
                select coalesce(sum(units), 0)::int from sold_units
                where product_id = @ProductId and placed_at > coalesce(@StockReportedAt, @ChangedAt)),
            @DescriptionTerms, case when @Active then @ChangedAt end, case when @Active then @ReceivedAt end,
            @Listed, @BackordersAllowed, @DisplayPrice, @Version)
        on conflict (product_id) do update
        set version = excluded.version, name = excluded.name, brand = excluded.brand, category = excluded.category,
            price = excluded.price, currency = excluded.currency, stock = excluded.stock, active = excluded.active,
            available_from = excluded.available_from, available_until = excluded.available_until,
            attributes = excluded.attributes, group_id = excluded.group_id, image_url = excluded.image_url,
            url = excluded.url, other_categories = excluded.other_categories, updated_at = clock_timestamp(),
            group_name = excluded.group_name, details = excluded.details,
            description_terms = excluded.description_terms, listed = excluded.listed,
            backorders_allowed = excluded.backorders_allowed, display_price = excluded.display_price,
            listing_version = excluded.version,
            told_at = case when {IsNewStock} then excluded.told_at else products.told_at end,
            left_over = case when {IsNewStock}
                then excluded.stock - (
                    select coalesce(sum(units), 0)::int from sold_units
                    where product_id = excluded.product_id and placed_at > excluded.told_at)
                else products.left_over end
        where products.version < excluded.version;
        update products
        set added_at = least(added_at, @ChangedAt), received_at = least(received_at, @ReceivedAt),
            updated_at = clock_timestamp()
        where product_id = @ProductId and @Active
            and (added_at <= @ChangedAt and received_at <= @ReceivedAt) is not true;
        delete from sold_units
        where product_id = @ProductId and placed_at <= (select told_at from products where product_id = @ProductId);
        """;

    public async Task UpsertAsync(ProductChanged product, CancellationToken cancellation)
    {
        var entry = CatalogueProduct.From(product);
        await database.ExecuteAsync(
            Upsert,
            new
            {
                product.ProductId,
                product.Version,
                product.Name,
                product.Brand,
                product.Category,
                Price = product.Price?.BaseAmount,
                Currency = product.Price?.BaseCurrency,
                product.Stock,
                product.Active,
                product.Listed,
                product.BackordersAllowed,
                DisplayPrice = product.DisplayPrice?.BaseAmount,
                product.AvailableFrom,
                product.AvailableUntil,
                product.StockReportedAt,
                product.ChangedAt,
                product.ReceivedAt,
                product.Group,
                product.GroupName,
                entry.Details,
                entry.DescriptionTerms,
                entry.OtherCategories,
                product.ImageUrl,
                product.Url,
                entry.Attributes,
            },
            cancellation);
    }

    /// <summary>Returns the database's time if products that an earlier release stored lack facts, or null.</summary>
    public Task<DateTime?> FindIncompleteAsync(CancellationToken cancellation) =>
        database.ExecuteScalarAsync<DateTime?>(
            """
            select clock_timestamp() from installation
            where lacks_product_details or lacks_descriptions
                or exists (select from products where listing_version < version)
            """,
            null,
            cancellation);

    /// <summary>Adds the missing facts to a stored product. Its stock stays as it is.</summary>
    public Task FillAsync(ProductChanged product, CancellationToken cancellation) => database.ExecuteAsync(
        """
        update products
        set group_name = case when details is null then @GroupName else group_name end,
            details = coalesce(details, @Details::json),
            description_terms = coalesce(description_terms, @DescriptionTerms), updated_at = clock_timestamp()
        where product_id = @ProductId
            and (details is null or (description_terms is null and cardinality(@DescriptionTerms) > 0));
        update products
        set listed = @Listed, backorders_allowed = @BackordersAllowed, display_price = @DisplayPrice,
            listing_version = version, updated_at = clock_timestamp()
        where product_id = @ProductId and listing_version < version and version <= @Version
        """,
        new
        {
            product.ProductId,
            product.Version,
            product.GroupName,
            product.Listed,
            product.BackordersAllowed,
            DisplayPrice = product.DisplayPrice?.BaseAmount,
            Details = ProductDetails.Serialize(product),
            DescriptionTerms = Terms.FromDescription(product.Description),
        },
        cancellation);

    /// <summary>Ends a fill that began at the given time. Products that ingestion lacks stay as they are.</summary>
    public Task CompleteFillAsync(DateTime began, CancellationToken cancellation) => database.ExecuteAsync(
        """
        update installation set lacks_product_details = false, lacks_descriptions = false;
        update products set listing_version = version where listing_version < version and updated_at < @began
        """,
        new { began },
        cancellation);

    /// <summary>Returns the products changed since the given database time, and the current database time.</summary>
    public async Task<(List<(string ProductId, DateTime UpdatedAt)> Changed, DateTimeOffset Now)> ReadChangedAsync(
        DateTimeOffset since, CancellationToken cancellation)
    {
        const string Sql = """
            select clock_timestamp();
            select product_id, updated_at from products where updated_at >= @since
            """;

        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var results = await connection.QueryMultipleAsync(Sql, new { since }, cancellation);
        var now = await results.ReadSingleAsync<DateTime>();
        return ((await results.ReadAsync<(string, DateTime)>()).AsList(), new DateTimeOffset(now));
    }

    public Task<List<CatalogueProduct>> ReadAsync(string[] ids, CancellationToken cancellation)
    {
        // An earlier release activates a product without setting its times.
        const string Sql = """
            select product_id, version, name, brand, category, price, currency, stock, active,
                   available_from, available_until, attributes, group_id, other_categories, image_url, url,
                   group_name, convert_to(details::text, 'UTF8') as details, description_terms,
                   listed, backorders_allowed, display_price,
                   coalesce(left_over <= 0, false) as sold_out,
                   coalesce(added_at, case when active then timestamptz 'epoch' end) as added_at,
                   coalesce(received_at, case when active then timestamptz 'epoch' end) as received_at
            from products
            where product_id = any(@ids)
            """;

        return database.QueryAsync<CatalogueProduct>(Sql, new { ids }, cancellation);
    }
}
