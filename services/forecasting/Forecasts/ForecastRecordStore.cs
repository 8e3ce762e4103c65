using Ecom.Shops;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Forecasts;

/// <summary>Stores four-week forecasts and the actual sales in the table <c>forecast_records</c>.</summary>
internal sealed class ForecastRecordStore(NpgsqlDataSource database, Shop shop)
{
    public const int RetentionDays = 400;

    /// <summary>The SQL aggregates of an <see cref="Accuracy"/>.</summary>
    public const string Measures = """
        count(*)::int as forecasts, sum(sold)::bigint as sold, sum(expected) as expected,
        sum(abs(expected - sold)) / nullif(sum(sold), 0) as wape,
        sum(abs(plain - sold)) / nullif(sum(sold), 0) as plain_mean_wape,
        sum(expected) / nullif(sum(sold), 0) - 1 as bias,
        avg((sold between low80 and high80)::int)::float8 as within80,
        avg((sold between low95 and high95)::int)::float8 as within95
        """;

    /// <summary>The supported groupings of accuracy.</summary>
    public static IReadOnlyList<string> Groups { get; } = ["shop", "category", "method", "product", "day"];

    /// <summary>Returns the SQL key and order of one of <see cref="Groups"/>.</summary>
    public static (string Key, string Order) GetGrouping(string by) => (
        by switch
        {
            "category" => "coalesce(category, '')",
            "method" => "method",
            "product" => "product_id",
            "day" => "origin::text",
            _ => "'shop'",
        },
        by == "day" ? "1 desc" : "sum(sold) desc, 1");

    /// <summary>Records forecasts in the connection's open transaction. The newest forecast of a day wins.</summary>
    public static Task AddAsync(
        NpgsqlConnection connection, IReadOnlyList<ProductForecast> forecasts, CancellationToken cancellation)
    {
        const string Sql = """
            insert into forecast_records (
                product_id, origin, method, expected, plain, low80, high80, low95, high95)
            select * from unnest(
                @Products, @Origins, @Methods, @Expected, @Plain, @Low80, @High80, @Low95, @High95)
            on conflict (origin, product_id) do update
            set method = excluded.method, expected = excluded.expected, plain = excluded.plain, low80 = excluded.low80,
                high80 = excluded.high80, low95 = excluded.low95, high95 = excluded.high95
            """;

        // A shorter horizon is not compared with four weeks.
        var complete = forecasts.Where(forecast => forecast.Point.Length >= 28).ToArray();
        return connection.ExecuteAsync(
            Sql,
            new
            {
                Products = complete.Select(forecast => forecast.ProductId).ToArray(),
                Origins = complete.Select(forecast => forecast.Origin.ToDateTime(TimeOnly.MinValue)).ToArray(),
                Methods = complete.Select(forecast => forecast.Method).ToArray(),
                Expected = complete.Select(forecast => forecast.Next28Days).ToArray(),
                Plain = complete.Select(forecast => forecast.PlainTotal).ToArray(),
                Low80 = complete.Select(forecast => forecast.TotalLow80).ToArray(),
                High80 = complete.Select(forecast => forecast.TotalHigh80).ToArray(),
                Low95 = complete.Select(forecast => forecast.TotalLow95).ToArray(),
                High95 = complete.Select(forecast => forecast.TotalHigh95).ToArray(),
            },
            cancellation);
    }

    /// <summary>
    /// Adds the actual sales to forecasts whose four weeks have ended, and deletes the oldest records.
    /// </summary>
    /// <param name="lastDay">Last day whose sales are known.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public async Task CompareAsync(DateOnly lastDay, CancellationToken cancellation)
    {
        const string Sql = """
            update forecast_records as record
            set sold = (
                    select coalesce(sum(units), 0) from demand_lines as line
                    where product_id = record.product_id and day > origin and day <= origin + 28
                      and not exists (select from cancelled_orders c where c.order_id = line.order_id)),
                was_out = exists (
                    select from stock_outs
                    where product_id = record.product_id and (out_at at time zone @zone)::date <= origin + 28
                      and coalesce((back_at at time zone @zone)::date > origin, true))
            where sold is null and origin <= @lastDay::date - 28;

            delete from forecast_records where origin < @lastDay::date - @RetentionDays;
            """;

        await database.ExecuteAsync(Sql, new { lastDay, RetentionDays, zone = shop.TimeZone.Id }, cancellation);
    }

    /// <summary>
    /// Returns the forecast accuracy by group, with the most units first, or newest first when grouped by day.
    /// </summary>
    /// <param name="by">One of <see cref="Groups"/>.</param>
    /// <param name="from">The earliest forecast day to include.</param>
    /// <param name="skip">The number of rows to skip.</param>
    /// <param name="count">The maximum number of rows.</param>
    /// <param name="cancellation">Cancels the query.</param>
    public async Task<IReadOnlyList<Accuracy>> ReadAsync(
        string by, DateOnly from, int skip, int count, CancellationToken cancellation)
    {
        var (key, order) = GetGrouping(by);
        var sql = $"""
            select {key} as "group", {Measures}
            from forecast_records
            left join products using (product_id)
            where sold is not null and not was_out and origin >= @from
            group by 1
            order by {order}
            offset @skip limit @count
            """;

        return await database.QueryAsync<Accuracy>(sql, new { from, skip, count }, cancellation);
    }
}
