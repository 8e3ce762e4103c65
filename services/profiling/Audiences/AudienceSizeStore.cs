using Ecom.Shops;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Audiences;

/// <summary>Keeps a year of each audience's daily sizes in the table <c>audience_sizes</c>.</summary>
internal sealed class AudienceSizeStore(NpgsqlDataSource database, Shop shop, TimeProvider clock)
{
    private DateOnly Today => shop.GetDay(clock.GetUtcNow());

    public Task RecordAsync(CancellationToken cancellation)
    {
        const string Sql = $"""
            insert into audience_sizes (audience_id, day, size)
            select audience_id, @Today, size from ({AudienceStore.Read}) counted
            where retired_at is null and filled_at is not null
            on conflict (audience_id, day) do update set size = excluded.size;
            delete from audience_sizes where day < @Today - 365;
            """;

        return database.ExecuteAsync(Sql, new { Today }, cancellation, timeoutSeconds: 0);
    }

    /// <summary>Returns the sizes of past days, followed by the current one.</summary>
    public async Task<IReadOnlyList<DailySize>> ReadAsync(Audience audience, CancellationToken cancellation) =>
    [
        .. await database.QueryAsync<DailySize>(
            "select day, size from audience_sizes where audience_id = @AudienceId and day < @Today order by day",
            new { audience.AudienceId, Today },
            cancellation),
        new DailySize(Today, audience.Size ?? 0),
    ];
}
