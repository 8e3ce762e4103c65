using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Outlooks;

/// <summary>Finds the days whose sales are known, from one order line of each day.</summary>
internal sealed class KnownDaysReader(NpgsqlDataSource database)
{
    public async Task<KnownDays> ReadAsync(DateOnly last, CancellationToken cancellation)
    {
        const string Sql = """
            with recursive sold as (
                (select day, imported_at from order_lines order by day limit 1)
                union all
                select later.day, later.imported_at from sold cross join lateral (
                    select day, imported_at from order_lines where day > sold.day order by day limit 1) as later
            )
            select day, imported_at is not null from sold where day <= @last order by day
            """;

        return new(await database.QueryAsync<(DateOnly, bool)>(Sql, new { last }, cancellation), last);
    }
}
