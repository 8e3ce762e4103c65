using System.Text.Json;
using Ecom.Forecasting.Sales;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Variants;

/// <summary>Adds up the demand and stock of the variants that are on sale.</summary>
internal sealed class GroupReader(NpgsqlDataSource database, TimeProvider clock)
{
    private const string Groups = $"""
        select group_id as "group", coalesce(max(group_name), group_id) as name, count(*)::int as variants,
               count(*) filter (where stock <= 0)::int as sold_out, sum(stock) as stock, sum(next28_days) as next28_days
        from products left join forecasts using (product_id)
        where group_id is not null and not is_bundle and {StockStore.OnSale} and {StockStore.IsGoods}
        group by group_id
        having bool_or({SearchQuery.Matches})
        """;

    /// <summary>Returns a page of groups, those with the most demand first.</summary>
    public Task<List<GroupTotal>> ReadAllAsync(string? search, int skip, int count, CancellationToken cancellation) =>
        database.QueryAsync<GroupTotal>(
            $"{Groups} order by next28_days desc nulls last, group_id offset @skip limit @count",
            new { search, skip, count, now = clock.GetUtcNow() },
            cancellation);

    public Task<long> CountAsync(string? search, CancellationToken cancellation) => database.ExecuteScalarAsync<long>(
        $"select count(*) from ({Groups}) as groups", new { search, now = clock.GetUtcNow() }, cancellation);

    /// <returns>Null if no variant of the group is on sale.</returns>
    public async Task<GroupResponse?> FindAsync(string group, CancellationToken cancellation)
    {
        const string Sql = $"""
            select product_id, name, group_name, options, stock, stock_by_location, next28_days, group_share,
                   (select sum(units::float8) from unnest(daily_units[:364]) as units) as year_units
            from products
            left join forecasts using (product_id)
            left join outlooks using (product_id, forecasted_at)
            where group_id = @group and not is_bundle and {StockStore.OnSale}
            order by product_id
            """;

        var rows = await database.QueryAsync<Row>(Sql, new { group, now = clock.GetUtcNow() }, cancellation);

        // A variant with a launch of its own is not on the curve, so the shares then follow from the coming year.
        var isOneCurve = rows.All(row => row.GroupShare is not null);
        double? Weigh(Row row) => isOneCurve ? row.GroupShare : row.YearUnits;
        var total = rows.Sum(Weigh);
        return rows is [] ? null : new GroupResponse(
            group,
            rows.Max(row => row.GroupName) ?? group,
            [
                .. rows.Select(row => new GroupVariant(
                    row.ProductId,
                    row.Name,
                    Parse<string>(row.Options),
                    total > 0 ? Weigh(row) / total : null,
                    row.Next28Days,
                    row.Stock,
                    Parse<int>(row.StockByLocation))),
            ]);
    }

    /// <summary>Returns the units that each location last reported for a product.</summary>
    public async Task<Dictionary<string, int>> ReadLocationsAsync(string productId, CancellationToken cancellation) =>
        Parse<int>(await database.ExecuteScalarAsync<string>(
            "select stock_by_location from products where product_id = @productId", new { productId }, cancellation));

    private static Dictionary<string, T> Parse<T>(string? json) =>
        JsonSerializer.Deserialize<Dictionary<string, T>>(json ?? "{}")!;

    private sealed record Row(
        string ProductId,
        string Name,
        string? GroupName,
        string? Options,
        int? Stock,
        string? StockByLocation,
        double? Next28Days,
        double? GroupShare,
        double? YearUnits);
}
