using Dapper;
using Ecom.Algorithms.Forecasting;
using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Forecasting.Storage;

/// <summary>Expected demand of categories, days and the whole shop: the forecasts of the products added up.</summary>
internal sealed class DemandTotals(NpgsqlDataSource database, TimeProvider clock)
{
    // Of a product's 80 % interval, whose ends are so many deviations apart.
    private const string Width = "2.5631";

    // Four weeks of the products that are on sale, day by day.
    private const string Chosen = $"""
        from forecasts
        left join products using (product_id)
        cross join lateral unnest(point[:28], price_ratios[:28], low80[:28], high80[:28])
            with ordinality as days (units, ratio, low, high, number)
        where {StockStore.OnSale}
          and (@category::text is null or {StockStore.InCategory})
        """;

    /// <summary>What totals can be grouped by.</summary>
    public static IReadOnlyList<string> Groups { get; } = ["shop", "category", "day"];

    /// <summary>Totals of the next four weeks, the greatest first; by day in their order.</summary>
    /// <param name="by">One of <see cref="Groups"/>.</param>
    /// <param name="category">Only of the products in it and below it; null for all.</param>
    /// <param name="skip">Rows to leave out.</param>
    /// <param name="count">Most rows.</param>
    /// <param name="cancellation">Stops the query.</param>
    public async Task<IReadOnlyList<DemandTotal>> ReadAsync(
        string by, string? category, int skip, int count, CancellationToken cancellation)
    {
        var (key, order) = by switch
        {
            "category" => ("coalesce(category, '')", "units desc, 1"),
            "day" => ("day::text", "1"),
            _ => ("'shop'", "1"),
        };
        var sql = $"""
            with parts as (
                select product_id, category, {(by == "day" ? "origin + number::int" : "null::date")} as day,
                       sum(units) as units, sum(units * coalesce(ratio, 1)) * min(price) as revenue,
                       {(by == "day" ? "sum(high - low)" : "min(total_high80 - total_low80)")} / {Width} as deviation
                {Chosen}
                group by 1, 2, 3
            )
            select {key} as "group", count(*)::int as products, sum(units) as units, sum(revenue)::float8 as revenue,
                   count(*) filter (where revenue is null)::int as products_without_price,
                   coalesce(sum(deviation), 0) as deviations, coalesce(sum(deviation * deviation), 0) as squares
            from parts
            group by 1
            order by {order}
            offset @skip limit @count;
            select {(by == "category" || category is not null ? "category_correlation" : "shop_correlation")}
            from forecast_runs where state = 'succeeded' order by run_id desc limit 1;
            """;

        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var results = await connection.QueryMultipleAsync(
            sql, new { category, skip, count, now = clock.GetUtcNow() }, cancellation);
        var rows = (await results.ReadAsync<Sums>()).AsList();

        var correlation = await results.ReadSingleOrDefaultAsync<double?>();
        return [.. rows.Select(row => row.With(correlation))];
    }

    private sealed record Sums(
        string Group,
        int Products,
        double Units,
        double? Revenue,
        int ProductsWithoutPrice,
        double Deviations,
        double Squares)
    {
        public DemandTotal With(double? correlation)
        {
            var total = ErrorCorrelation.TotalOf(Units, Deviations, Squares, correlation);
            return new DemandTotal(
                Group,
                Products,
                Units,
                total.Low80,
                total.High80,
                total.Low95,
                total.High95,
                (long?)Math.Round(Revenue ?? 0) is var revenue && Revenue is null ? null : revenue,
                ProductsWithoutPrice);
        }
    }
}

/// <summary>Expected demand of several products together.</summary>
/// <param name="Group">Category, day, or "shop"; empty for products without category.</param>
/// <param name="Products">Products in it.</param>
/// <param name="Units">Expected units.</param>
/// <param name="Low80">Lower end of the 80 % interval of the units.</param>
/// <param name="High80">Its upper end.</param>
/// <param name="Low95">Lower end of the 95 % interval.</param>
/// <param name="High95">Its upper end.</param>
/// <param name="Revenue">Minor units of the base currency, of products whose price is known; null if none is.</param>
/// <param name="ProductsWithoutPrice">Products that the revenue leaves out.</param>
internal sealed record DemandTotal(
    string Group,
    int Products,
    double Units,
    double Low80,
    double High80,
    double Low95,
    double High95,
    long? Revenue,
    int ProductsWithoutPrice);
