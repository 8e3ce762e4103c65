using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Recommendation.Visitors;

/// <summary>Keeps the day of each product's first view or order in the table <c>first_days</c>.</summary>
internal static class FirstDayWriter
{
    /// <summary>Writes in the open transaction. It locks only the rows that it changes, in key order.</summary>
    public static Task AddAsync(NpgsqlConnection connection, ProductDay[] days, CancellationToken cancellation)
    {
        const string Sql = """
            insert into first_days (product_id, day)
            select product_id, min(day)::date from unnest(@Products, @Days) as seen (product_id, day)
            group by product_id
            having min(day)::date
                < coalesce((select day from first_days f where f.product_id = seen.product_id), 'infinity')
            order by product_id
            on conflict (product_id) do update set day = least(first_days.day, excluded.day)
            """;

        var parameters = new
        {
            Products = Array.ConvertAll(days, one => one.ProductId),
            Days = Array.ConvertAll(days, one => one.Day.ToDateTime(TimeOnly.MinValue)),
        };
        return days.Length == 0 ? Task.CompletedTask : connection.ExecuteAsync(Sql, parameters, cancellation);
    }
}
