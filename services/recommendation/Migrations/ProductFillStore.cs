using Ecom.Contracts.Catalogue;
using Ecom.Recommendation.Products;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Migrations;

/// <summary>Completes the products that were stored with fewer facts.</summary>
internal sealed class ProductFillStore(NpgsqlDataSource database)
{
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
}
