using Ecom.Contracts.Orders;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Visitors;

/// <summary>Stores baskets and co-purchase counts in the tables <c>baskets</c> and <c>bought_together</c>.</summary>
internal sealed class BasketStore(NpgsqlDataSource database)
{
    private const int RetentionDays = 366;
    private const int BatchSize = 5_000;

    /// <summary>Writes baskets within the transaction that records their orders.</summary>
    public static Task AddAsync(
        NpgsqlConnection connection, IReadOnlyCollection<Basket> baskets, CancellationToken cancellation)
    {
        // An array of arrays would have to be rectangular, so products are joined with a character that no ID contains.
        const string Sql = """
            insert into baskets (day, products)
            select day, string_to_array(products, e'\n') from unnest(@Days, @Products) as b(day, products)
            """;

        return baskets.Count == 0 ? Task.CompletedTask : connection.ExecuteAsync(
            Sql,
            new
            {
                Days = baskets.Select(basket => basket.Day.ToDateTime(TimeOnly.MinValue)).ToArray(),
                Products = baskets.Select(basket => string.Join('\n', basket.Products)).ToArray(),
            },
            cancellation);
    }

    /// <summary>
    /// Returns the numbers of the newest basket and of the newest one in the stored counts. Each is 0 if there is none.
    /// </summary>
    public async Task<(long Newest, long Counted)> ReadNewestAsync(CancellationToken cancellation)
    {
        const string Sql = """
            select coalesce((select max(number) from baskets), 0) as newest,
                   coalesce((select newest_basket from bought_together), 0) as counted
            """;

        return await database.QuerySingleAsync<(long, long)>(Sql, null, cancellation);
    }

    /// <summary>Returns the products of the most recent baskets.</summary>
    /// <param name="days">The number of days to read, ending at the newest basket.</param>
    /// <param name="largest">The maximum basket size. Larger baskets are skipped.</param>
    /// <param name="count">The maximum number of baskets.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public Task<List<string[]>> ReadBasketsAsync(int days, int largest, int count, CancellationToken cancellation)
    {
        const string Sql = """
            select products from baskets
            where day > (select max(day) from baskets) - @days and cardinality(products) <= @largest
            order by day desc, number desc
            limit @count
            """;

        return database.QueryAsync<string[]>(Sql, new { days, largest, count }, cancellation);
    }

    /// <summary>Stores the counts of all pairs.</summary>
    public async Task WriteCoPurchasesAsync(long newestBasket, byte[] model, CancellationToken cancellation)
    {
        const string Sql = """
            insert into bought_together (newest_basket, model) values (@newestBasket, @model)
            on conflict (only_row) do update
            set newest_basket = excluded.newest_basket, model = excluded.model, recounts = bought_together.recounts + 1
            """;

        await database.ExecuteAsync(Sql, new { newestBasket, model }, cancellation);
    }

    /// <summary>
    /// Returns the stored counts, or null if the caller already has that revision.
    /// </summary>
    public async Task<(long Revision, byte[] Model)?> ReadCoPurchasesAsync(
        long known, CancellationToken cancellation)
    {
        const string Sql = """
            select newest_basket + recounts as revision, model
            from bought_together
            where newest_basket + recounts <> @known
            """;

        return await database.QueryAsync<(long, byte[])>(Sql, new { known }, cancellation) is [var row] ? row : null;
    }

    /// <summary>Deletes baskets that are too old to be counted, a few thousand rows at a time.</summary>
    public async Task PruneAsync(CancellationToken cancellation)
    {
        const string Sql = """
            delete from baskets
            where ctid = any(array(
                select ctid from baskets
                where day < (select max(day) from baskets) - @RetentionDays
                order by day
                limit @BatchSize))
            """;

        await database.ExecuteAsync(Sql, new { RetentionDays, BatchSize }, cancellation);
    }
}

/// <summary>An order's distinct products and its visitor, which is null if unknown.</summary>
internal sealed record Basket(string OrderId, string? Visitor, DateOnly Day, IReadOnlyCollection<string> Products)
{
    public DateTimeOffset PlacedAt { get; init; }

    /// <summary>The units of each of the products.</summary>
    public IReadOnlyCollection<int> Quantities { get; init; } = [];

    /// <summary>The total in minor units of the order's currency.</summary>
    public long Total { get; init; }

    public static Basket From(OrderPlaced order) => new(
        order.OrderId,
        Visitors.Visitor.From(order.CustomerId, order.AnonymousId),
        DateOnly.FromDateTime(order.PlacedAt.UtcDateTime),
        [.. order.Lines.Select(line => line.ProductId).Distinct(StringComparer.Ordinal)])
    {
        PlacedAt = order.PlacedAt,
        Quantities =
        [
            .. order.Lines.GroupBy(line => line.ProductId, line => (long)line.Quantity)
                .Select(units => int.CreateSaturating(units.Sum())),
        ],
        Total = order.Total.Amount,
    };
}
