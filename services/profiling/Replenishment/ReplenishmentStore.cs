using Ecom.Algorithms.Repurchase;
using Ecom.Shops;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Profiling.Replenishment;

/// <summary>Stores when products are due for customers, according to their <see cref="Habit"/>.</summary>
internal sealed class ReplenishmentStore(NpgsqlDataSource database, Shop shop, TimeProvider clock)
{
    private const int BatchSize = 500;

    private static readonly DateOnly _epoch = DateOnly.FromDateTime(DateTime.UnixEpoch);

    /// <summary>Recomputes the replenishments of customers who have a profile, in the current transaction.</summary>
    public async Task UpdateAsync(NpgsqlConnection connection, string[] ids, CancellationToken cancellation)
    {
        const string Sql = """
            with due as (
                select customer_id, product_id, date 'epoch' + first_day, date 'epoch' + last_day
                from unnest(@Customers, @Products, @FirstDays, @LastDays)
                    as due (customer_id, product_id, first_day, last_day)
            ), outdated as (
                delete from replenishments
                where customer_id = any(@ids)
                  and (customer_id, product_id) not in (select customer_id, product_id from due)
            )
            insert into replenishments (customer_id, product_id, due_on, expires_on)
            select * from due
            except select customer_id, product_id, due_on, expires_on from replenishments where customer_id = any(@ids)
            on conflict (customer_id, product_id) do update
            set due_on = excluded.due_on, expires_on = excluded.expires_on
            """;

        if (ids is [])
        {
            return;
        }

        var today = shop.GetDay(clock.GetUtcNow()).DayNumber - _epoch.DayNumber;
        var buyers = Array.ConvertAll(ids, id => new Buyer(id, GuestId: null));
        var due = (
            from purchases in await PurchaseReader.ReadAsync(connection, buyers, shop.TimeZone, cancellation)
            let series = new PurchaseSeries(purchases.Lines)
            let days = series.ToHabit().GetDueDays(purchases.TypicalDays)
            where days?.Last >= today
            select (purchases.BuyerId, series.UsualVariant, Days: days.GetValueOrDefault())).ToArray();
        var values = new
        {
            ids,
            Customers = Array.ConvertAll(due, one => one.BuyerId),
            Products = Array.ConvertAll(due, one => one.UsualVariant),
            FirstDays = Array.ConvertAll(due, one => one.Days.First),
            LastDays = Array.ConvertAll(due, one => one.Days.Last),
        };
        await connection.ExecuteAsync(Sql, values, cancellation);
    }

    /// <summary>Continues the pass over all customers that follows a change of the typical intervals.</summary>
    /// <returns>Whether a pass was running.</returns>
    public async Task<bool> StepAsync(CancellationToken cancellation)
    {
        const string Cursor = "select replenished_after from audience_calendar";
        const string Next = """
            select customer_id from profiles where customer_id > @after
            order by customer_id limit @BatchSize for key share
            """;
        const string Advance = """
            update audience_calendar set replenished_after = @last, day = case when @last is not null then day end
            """;

        await using var connection = await database.OpenConnectionAsync(cancellation);
        if (await connection.ExecuteScalarAsync<string?>(Cursor, null, cancellation) is null)
        {
            return false;
        }

        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        var after = await connection.ExecuteScalarAsync<string>($"{Cursor} for update", null, cancellation);
        string[] ids = [.. await connection.QueryAsync<string>(Next, new { after, BatchSize }, cancellation)];
        await UpdateAsync(connection, ids, cancellation);
        await connection.ExecuteAsync(Advance, new { last = ids.Length == BatchSize ? ids[^1] : null }, cancellation);
        await transaction.CommitAsync(cancellation);
        return true;
    }

    /// <summary>Estimates the typical intervals from a sample of buyers, and starts a pass if any changed.</summary>
    public async Task EstimateAsync(CancellationToken cancellation)
    {
        const string Sql = """
            with typical as (
                select * from unnest(@groups, @days) as estimated (group_id, days) where days <> 0
            ), outdated as (
                delete from repurchase_intervals where group_id not in (select group_id from typical) returning 1
            ), changed as (
                insert into repurchase_intervals (group_id, days)
                select * from typical except select group_id, days from repurchase_intervals
                on conflict (group_id) do update set days = excluded.days
                returning 1
            )
            update audience_calendar set replenished_after = ''
            where exists (select from outdated) or exists (select from changed)
            """;

        await using var connection = await database.OpenConnectionAsync(cancellation);
        var (counts, lines) = (new Dictionary<string, RepurchaseCounts>(), 0);
        var buyers = await PurchaseReader.SampleAsync(connection, cancellation);
        foreach (var batch in buyers.Chunk(BatchSize).TakeWhile(_ => lines < RepurchaseCounts.MaxLines))
        {
            foreach (var purchases in await PurchaseReader.ReadAsync(connection, batch, shop.TimeZone, cancellation))
            {
                counts.TryAdd(purchases.GroupId, new RepurchaseCounts());
                counts[purchases.GroupId].Add(new PurchaseSeries(purchases.Lines));
                lines += purchases.Lines.Length;
            }
        }

        int[] days = [.. counts.Values.Select(one => (int)one.GetTypicalDays())];
        await connection.ExecuteAsync(Sql, new { groups = counts.Keys.ToArray(), days }, cancellation);
    }

    /// <summary>Returns totals that change when a new estimate is worthwhile.</summary>
    /// <returns>Null while the profiles of an import are not built yet.</returns>
    public async Task<(long Rows, long Orders, long Refunded, long Variants)?> FindTotalsAsync(
        CancellationToken cancellation)
    {
        const string Sql = """
            select count(*), coalesce(sum(orders), 0), coalesce(sum(refunded), 0)::bigint,
                   (select count(group_id) from products)
            from profiles having (select max(imported_at) from changed_customers) is null
            """;

        var rows = await database.QueryAsync<(long, long, long, long)>(Sql, null, cancellation);
        return rows is [var totals] ? totals : null;
    }
}
