using Ecom.Forecasting.Api;
using Ecom.Shops;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Forecasts;

/// <summary>Stores manual forecast corrections, and whether they helped, in the table <c>corrections</c>.</summary>
internal sealed class CorrectionStore(NpgsqlDataSource database, Shop shop, TimeProvider clock)
{
    /// <summary>Returns the given products' corrections that end after a day.</summary>
    public async Task<ILookup<string, Correction>> ReadAsync(
        string[] productIds, DateOnly after, CancellationToken cancellation)
    {
        var rows = await database.QueryAsync<Correction>(
            "select * from corrections where product_id = any(@productIds) and last_day > @after",
            new { productIds, after },
            cancellation);
        return rows.ToLookup(correction => correction.ProductId, StringComparer.Ordinal);
    }

    /// <summary>Returns corrections, newest first, with the actual sales once their days have passed.</summary>
    /// <param name="productId">The product to filter by, or null for all.</param>
    /// <param name="skip">The number of rows to skip.</param>
    /// <param name="count">The maximum number of rows.</param>
    /// <param name="cancellation">Cancels the query.</param>
    public async Task<IReadOnlyList<Correction>> ReadAllAsync(
        string? productId, int skip, int count, CancellationToken cancellation)
    {
        const string Sql = """
            select *, case when last_day < @today then (
                select coalesce(sum(units), 0)::bigint from demand_lines as line
                where product_id = corrections.product_id and day between first_day and last_day
                  and not exists (select from cancelled_orders c where c.order_id = line.order_id)) end as sold,
                case when judged_until < @today then (
                    select coalesce(sum(units), 0)::bigint from demand_lines as line
                    where product_id = corrections.product_id and day between judged_from and judged_until
                      and not exists (select from cancelled_orders c where c.order_id = line.order_id))
                end as judged_sold
            from corrections
            where @productId is null or product_id = @productId
            order by made_at desc, correction_id
            offset @skip limit @count
            """;

        return await database.QueryAsync<Correction>(
            Sql, new { productId, skip, count, today = shop.GetDay(clock.GetUtcNow()) }, cancellation);
    }

    public Task<long> CountAsync(string? productId, CancellationToken cancellation) =>
        database.ExecuteScalarAsync<long>(
            "select count(*) from corrections where @productId is null or product_id = @productId",
            new { productId },
            cancellation);

    /// <summary>Adds or replaces a correction.</summary>
    /// <returns>False if another correction covers some of its days.</returns>
    public async Task<bool> SaveAsync(Correction correction, CancellationToken cancellation)
    {
        const string Sql = """
            insert into corrections (
                correction_id, product_id, factor, first_day, last_day, reason, made_at, made_by)
            select @CorrectionId, @ProductId, @Factor, @FirstDay, @LastDay, @Reason, @MadeAt, @MadeBy
            where not exists (
                select from corrections
                where product_id = @ProductId and first_day <= @LastDay and last_day >= @FirstDay
                  and correction_id <> @CorrectionId)
            on conflict (correction_id) do update
            set factor = excluded.factor, reason = excluded.reason, made_at = excluded.made_at,
                made_by = excluded.made_by,
                corrected = case when corrections.factor = excluded.factor then corrections.corrected end,
                uncorrected = case when corrections.factor = excluded.factor then corrections.uncorrected end
            """;

        return await GetRow(correction.CorrectionId).ChangeAsync(database, Sql, correction, cancellation) > 0;
    }

    /// <returns>False if the correction does not exist.</returns>
    public async Task<bool> DeleteAsync(Guid correctionId, CancellationToken cancellation)
    {
        const string Sql = "delete from corrections where correction_id = @correctionId";

        return await GetRow(correctionId).ChangeAsync(database, Sql, new { correctionId }, cancellation) > 0;
    }

    /// <summary>Stores the forecast units for the corrected days, for later comparison with actual sales.</summary>
    public async Task RecordForecastsAsync(IReadOnlyCollection<Correction> corrections, CancellationToken cancellation)
    {
        const string Sql = """
            update corrections
            set uncorrected = sent.uncorrected, corrected = sent.corrected, judged_from = sent.judged_from,
                judged_until = sent.judged_until
            from json_populate_recordset(null::corrections, @rows::json) as sent
            where corrections.correction_id = sent.correction_id and corrections.factor = sent.factor
            """;

        if (corrections.Count > 0)
        {
            await database.ExecuteAsync(Sql, new { rows = JsonRows.Serialize(corrections) }, cancellation);
        }
    }

    private static AuditedRow GetRow(Guid correctionId) => new(
        $"correction:{correctionId}",
        "select product_id, factor, first_day, last_day, reason from corrections where correction_id = @correctionId");
}
