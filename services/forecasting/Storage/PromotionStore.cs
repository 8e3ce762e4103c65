using Ecom.ServiceDefaults.Cleaning;
using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Forecasting.Storage;

/// <summary>Lower prices for some days, past or planned: table <c>promotions</c>.</summary>
internal sealed class PromotionStore(NpgsqlDataSource database)
{
    // Whether a promotion covers a row of products; a category covers those below it.
    private const string Covers = """
        (promotions.products is null or product_id = any(promotions.products))
        and (promotions.category is null
             or starts_with(upper(products.category) || ' / ', upper(promotions.category) || ' / '))
        """;

    // Locks the table first, so that two promotions cannot take the same days at once.
    private const string Save = """
        lock table promotions in share row exclusive mode;
        insert into promotions (promotion_id, name, category, products, first_day, last_day, discount, updated_at,
            updated_by)
        values (@PromotionId, @Name, @Category, @Products, @FirstDay, @LastDay, @Discount, @UpdatedAt, @UpdatedBy)
        on conflict (promotion_id) do update
        set name = excluded.name, category = excluded.category, products = excluded.products,
            first_day = excluded.first_day, last_day = excluded.last_day, discount = excluded.discount,
            updated_at = excluded.updated_at, updated_by = excluded.updated_by
        """;

    /// <summary>Promotions that are not over on a day, by their first day.</summary>
    /// <param name="from">That day; null for all.</param>
    /// <param name="productId">Only those that cover this product; null for all.</param>
    /// <param name="skip">Rows to leave out.</param>
    /// <param name="count">Most rows.</param>
    /// <param name="cancellation">Stops the query.</param>
    public async Task<IReadOnlyList<Promotion>> ReadAsync(
        DateOnly? from, string? productId, int skip, int count, CancellationToken cancellation)
    {
        const string Sql = $"""
            select * from promotions
            where (@from::date is null or last_day >= @from)
              and (@productId is null
                   or exists (select from products where product_id = @productId and {Covers}))
            order by first_day, promotion_id
            offset @skip limit @count
            """;

        return await database.QueryAsync<Promotion>(Sql, new { from, productId, skip, count }, cancellation);
    }

    /// <summary>Saves a promotion, in place of the one that had its id.</summary>
    /// <returns>Why it cannot be; null if it is saved.</returns>
    public async Task<string?> SaveAsync(Promotion promotion, CancellationToken cancellation)
    {
        const string Covered = $"""
            select count(*) from products join promotions on promotion_id = @PromotionId and {Covers}
            """;
        const string Other = $"""
            with covered as (
                select product_id from products join promotions on promotion_id = @PromotionId and {Covers}
            )
            select promotions.* from promotions
            where promotion_id <> @PromotionId and first_day <= @LastDay and last_day >= @FirstDay
              and exists (select from covered join products using (product_id) where {Covers})
            order by first_day
            limit 1
            """;

        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        await connection.ExecuteAsync(Save, promotion, cancellation);
        var covered = await connection.ExecuteScalarAsync<long>(Covered, promotion, cancellation);
        if (promotion.Category is not null && covered == 0)
        {
            return $"No product is in the category \"{promotion.Category}\".";
        }

        if (covered < (promotion.Products?.Length ?? 0))
        {
            return "Not all of these products are known: send them to ingestion first (PUT /v1/products).";
        }

        var other = await connection.QuerySingleOrDefaultAsync<Promotion>(Other, promotion, cancellation);
        if (other is not null)
        {
            return $"Some of its products are in the promotion \"{other.PromotionId}\" at that time "
                + $"({other.FirstDay:yyyy-MM-dd} to {other.LastDay:yyyy-MM-dd}). A product has one price per day: "
                + $"the {other.Discount:0.##%} off of \"{other.PromotionId}\" counts. Change or delete that one first.";
        }

        await transaction.CommitAsync(cancellation);
        return null;
    }

    /// <returns>False if there is none of this id.</returns>
    public async Task<bool> DeleteAsync(string promotionId, CancellationToken cancellation)
    {
        return await database.ExecuteAsync(
            "delete from promotions where promotion_id = @promotionId", new { promotionId }, cancellation) > 0;
    }
}

/// <summary>Lower prices for some days.</summary>
internal sealed record Promotion
{
    public required string PromotionId { get; init; }

    public required string Name { get; init; }

    /// <summary>Covers the products in it and below it; null: of any category.</summary>
    public string? Category { get; init; }

    /// <summary>Covers these; null: every one.</summary>
    public string[]? Products { get; init; }

    public required DateOnly FirstDay { get; init; }

    public required DateOnly LastDay { get; init; }

    /// <summary>Share of the list price that is taken off, in (0, 1).</summary>
    public required double Discount { get; init; }

    public required DateTimeOffset UpdatedAt { get; init; }

    /// <summary>Client of the key that sent it.</summary>
    public required string UpdatedBy { get; init; }

    public bool Covers(string productId, string? category) =>
        (Products is null || Products.Contains(productId))
        && (Category is null || CategoryPath.IsWithin(category, Category));
}
