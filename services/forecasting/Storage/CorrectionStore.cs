using Ecom.ServiceDefaults;
using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Forecasting.Storage;

/// <summary>Corrections of forecasts by hand, and whether they helped: table <c>corrections</c>.</summary>
internal sealed class CorrectionStore(NpgsqlDataSource database, Shop shop, TimeProvider clock)
{
    /// <summary>Corrections of some products that end after a day.</summary>
    public async Task<ILookup<string, Correction>> ReadAsync(
        string[] productIds, DateOnly after, CancellationToken cancellation)
    {
        var rows = await database.QueryAsync<Correction>(
            "select * from corrections where product_id = any(@productIds) and last_day > @after",
            new { productIds, after },
            cancellation);
        return rows.ToLookup(correction => correction.ProductId, StringComparer.Ordinal);
    }

    /// <summary>Corrections, the newest first, with what was sold on their days once these are over.</summary>
    /// <param name="productId">Only of this product; null for all.</param>
    /// <param name="skip">Rows to leave out.</param>
    /// <param name="count">Most rows.</param>
    /// <param name="cancellation">Stops the query.</param>
    public async Task<IReadOnlyList<Correction>> ReadAllAsync(
        string? productId, int skip, int count, CancellationToken cancellation)
    {
        const string Sql = """
            select *, case when last_day < @today then (
                select coalesce(sum(units), 0)::bigint from order_lines
                where product_id = corrections.product_id and day between first_day and last_day
                  and not exists (select from cancelled_orders c where c.order_id = order_lines.order_id)) end as sold,
                case when judged_until < @today then (
                    select coalesce(sum(units), 0)::bigint from order_lines
                    where product_id = corrections.product_id and day between judged_from and judged_until
                      and not exists (select from cancelled_orders c where c.order_id = order_lines.order_id))
                end as judged_sold
            from corrections
            where @productId is null or product_id = @productId
            order by made_at desc, correction_id
            offset @skip limit @count
            """;

        return await database.QueryAsync<Correction>(
            Sql, new { productId, skip, count, today = shop.DayOf(clock.GetUtcNow()) }, cancellation);
    }

    /// <summary>Saves a correction, in place of the one that had its id.</summary>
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

        return await database.ExecuteAsync(Sql, correction, cancellation) > 0;
    }

    /// <returns>False if there is none of this id.</returns>
    public async Task<bool> DeleteAsync(Guid correctionId, CancellationToken cancellation)
    {
        return await database.ExecuteAsync(
            "delete from corrections where correction_id = @correctionId", new { correctionId }, cancellation) > 0;
    }

    /// <summary>Keeps what a forecast says of days that have not begun, to be compared with what comes.</summary>
    public async Task KeepAsync(IReadOnlyCollection<Correction> corrections, CancellationToken cancellation)
    {
        if (corrections.Count > 0)
        {
            await database.ExecuteAsync(
                """
                update corrections
                set uncorrected = @Uncorrected, corrected = @Corrected, judged_from = @JudgedFrom,
                    judged_until = @JudgedUntil
                where correction_id = @CorrectionId and factor = @Factor
                """,
                corrections,
                cancellation);
        }
    }
}

/// <summary>More or less demand than a forecast knows of, on some days.</summary>
internal sealed record Correction
{
    public required Guid CorrectionId { get; init; }

    public required string ProductId { get; init; }

    /// <summary>Demand against what is forecast without it: 1.5 is half as much again.</summary>
    public required double Factor { get; init; }

    public required DateOnly FirstDay { get; init; }

    /// <summary>Last day, which still counts.</summary>
    public required DateOnly LastDay { get; init; }

    public required string Reason { get; init; }

    public required DateTimeOffset MadeAt { get; init; }

    /// <summary>Client of the key that made it.</summary>
    public required string MadeBy { get; init; }

    /// <summary>First of its days that were forecast, on which it is judged; null until there are any.</summary>
    public DateOnly? JudgedFrom { get; init; }

    /// <summary>Last of these days: before its own last day if it is longer than the horizon.</summary>
    public DateOnly? JudgedUntil { get; init; }

    /// <summary>Units sold on the judged days; null until they are over.</summary>
    public long? JudgedSold { get; init; }

    /// <summary>Units that were forecast for the judged days without it.</summary>
    public double? Uncorrected { get; init; }

    /// <summary>Units that were forecast for them with it.</summary>
    public double? Corrected { get; init; }

    /// <summary>Units sold on its days; null until they are over.</summary>
    public long? Sold { get; init; }

    /// <summary>
    /// Whether the forecast was nearer with it than without; null until the judged days are over, and for a factor
    /// of 0.
    /// </summary>
    public bool? HasHelped => JudgedSold is { } sold && Uncorrected is { } before && Corrected is { } after
        ? Math.Abs(after - sold) < Math.Abs(before - sold)
        : null;
}
