using System.Text.Json;
using Ecom.Contracts.Models;
using Ecom.Messaging;
using Ecom.Shops;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Evaluation;

/// <summary>
/// Stores served and backtested forecasts with the sales that followed in the table <c>accuracy_records</c>. The
/// backtest's state is in <c>backtest_progress</c>, and sharp drops in accuracy are in <c>accuracy_falls</c>.
/// </summary>
internal sealed class AccuracyStore(NpgsqlDataSource database, Outbox outbox, Shop shop, TimeProvider clock)
{
    public const int RetentionDays = 400;

    private const string MeanDays = "56";

    // The maximum ratio of a week's error to that of the previous eight weeks. In stable shops they differ by a
    // quarter. A drop is reported once, even if the following weeks stay bad.
    private const double Tolerance = 1.3;
    private const int MinWeeks = 4;
    private const int MinSold = 100;
    private const int QuietDays = 28;

    private const string Lines = """
        demand_lines as line where not exists (select from cancelled_orders c where c.order_id = line.order_id offset 0)
        """;

    private const string OwnLines = $"{Lines} and line.product_id = record.product_id";
    private const string Ended = "least(cardinality(expected), (@lastDay::date - origin) / days)";

    // The newest forecast of a day wins.
    private const string Add = """
        insert into accuracy_records (source, days, origin, product_id, method, expected, bounds, due_on)
        select @source, days, @origin::date, product_id, method, expected, bounds, @origin::date + days
        from json_populate_recordset(null::accuracy_records, @json::json)
        where expected <> '{}'
        on conflict (source, days, origin, product_id) do update
        set method = excluded.method, expected = excluded.expected, bounds = excluded.bounds, plain = null,
            sold = '{}', days_in_stock = '{}', due_on = excluded.due_on;
        """;

    // A product that sold without a forecast gets one of 0. The days of a stock-out begin after its last sale.
    private const string Compare = $"""
        insert into accuracy_records (source, days, origin, product_id, method, expected, due_on)
        select @source, days, origin, product_id, '{Accuracy.NoMethod}', array_fill(0, array[periods]), origin + days
        from (select days, origin, max(cardinality(expected)) as periods, min(due_on) - days as compared_until
              from accuracy_records where source = @source and due_on <= @lastDay::date group by days, origin) as due
        cross join lateral (
            select distinct product_id from {Lines}
              and day > compared_until and day <= least(@lastDay::date, origin + days * periods)
              and (@sample::text[] is null or product_id = any(@sample))) as bought
        on conflict do nothing;

        update accuracy_records as record
        set (sold, days_in_stock) = (
                select sold || array_agg(units order by since), days_in_stock || array_agg(stocked order by since)
                from generate_series(days * cardinality(sold), days * ({Ended} - 1), days) as since
                cross join lateral (
                    select coalesce(sum(units), 0) as units from {OwnLines}
                      and day > origin + since and day <= origin + since + days) as sales
                cross join lateral (
                    select (days - coalesce(sum(last_day - greatest(first_day - 1, (
                        select max(day) from {OwnLines} and day between first_day and last_day))), 0))::smallint
                        as stocked
                    from (select greatest(origin + since + 1, (out_at at time zone @zone)::date) as first_day,
                                 least(origin + since + days, (back_at at time zone @zone)::date - 1) as last_day
                          from stock_outs where product_id = record.product_id) as gaps
                    where first_day <= last_day) as stock),
            plain = coalesce(plain, (
                select days * coalesce(sum(units), 0)::float8 from {OwnLines}
                  and day > origin - {MeanDays} and day <= origin)
                / greatest(1, least({MeanDays}, origin + 1 - (select min(day) from order_lines)))),
            due_on = case when {Ended} < cardinality(expected) then origin + days * ({Ended} + 1) end
        where source = @source and due_on <= @lastDay::date;
        """;

    private static readonly JsonSerializerOptions _columns =
        new() { PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower };

    /// <summary>The groupings of accuracy, each with the days of its periods, its SQL key and its order.</summary>
    public static OrderedDictionary<string, (int Days, string Key, string Order)> Groupings { get; } = new()
    {
        ["shop"] = (AccuracyRecord.FourWeeks, "'shop'", "1"),
        ["category"] = (AccuracyRecord.FourWeeks, "coalesce(category, '')", "sum(units) desc, 1"),
        ["method"] = (AccuracyRecord.FourWeeks, "method", "sum(units) desc, 1"),
        ["product"] = (AccuracyRecord.FourWeeks, "product_id", "sum(units) desc, 1"),
        ["day"] = (AccuracyRecord.FourWeeks, "origin::text", "1 desc"),
        [Accuracy.ByWeek] = (AccuracyRecord.Week, "ahead::text", "min(ahead)"),
        [Accuracy.ByMonth] = (AccuracyRecord.Month, "ahead::text", "min(ahead)"),
    };

    /// <summary>
    /// Records served forecasts, unless their four weeks have already passed, as in a run in the middle of an import.
    /// </summary>
    public async Task AddAsync(DateOnly origin, IEnumerable<AccuracyRecord> records, CancellationToken cancellation)
    {
        if (origin.AddDays(AccuracyRecord.FourWeeks) >= shop.GetDay(clock.GetUtcNow()))
        {
            var json = JsonSerializer.Serialize(records, _columns);
            await database.ExecuteAsync(Add, new { source = Accuracy.Live, origin, json }, cancellation);
        }
    }

    /// <summary>Adds the sales to served forecasts whose period has ended, and deletes the oldest records.</summary>
    public Task CompareAsync(DateOnly lastDay, CancellationToken cancellation)
    {
        const string Sql = $"""
            {Compare}
            delete from accuracy_records
            where source = @source and days in (7, 28) and origin < @lastDay::date - @RetentionDays;
            """;

        return database.ExecuteAsync(
            Sql,
            new { source = Accuracy.Live, lastDay, RetentionDays, sample = (string[]?)null, zone = shop.TimeZone.Id },
            cancellation);
    }

    /// <summary>Returns the accuracy by group. Both forecasts count in proportion to the days in stock.</summary>
    /// <param name="source">Served forecasts or the backtest.</param>
    /// <param name="by">One of <see cref="Groupings"/>. Months ahead use all origins.</param>
    /// <param name="pastDays">How far the origins may lie before today, or before the backtest's last day.</param>
    /// <param name="skip">The number of rows to skip.</param>
    /// <param name="count">The maximum number of rows.</param>
    /// <param name="cancellation">Cancels the query.</param>
    public async Task<IReadOnlyList<Accuracy>> ReadAsync(
        string source, string by, int pastDays, int skip, int count, CancellationToken cancellation)
    {
        var (days, key, order) = Groupings[by];
        var (lastDay, sampleShare) = source == Accuracy.Live
            ? ("@today::date", "1")
            : ("(select last_day from backtest_progress)", "(select sample_share from backtest_progress)");
        var sql = $"""
            select {key} as "group", @source as source, {sampleShare}::float8 as sample_share,
                   count(*) filter (where share > 0)::int as forecasts, sum(units)::bigint as sold,
                   sum(share * forecast) as expected, sum(share * plain) as plain_mean_expected,
                   sum((1 - share) * forecast) as expected_while_sold_out,
                   sum(case when method = '{Accuracy.NoMethod}' then units else 0 end)::bigint as sold_without_forecast,
                   sum(abs(share * forecast - units)) / nullif(sum(units), 0) as wape,
                   sum(abs(share * plain - units)) / nullif(sum(units), 0) as plain_mean_wape,
                   sum(share * forecast) / nullif(sum(units), 0) - 1 as bias,
                   avg((units between bounds[ahead][1] and bounds[ahead][2])::int)
                       filter (where share = 1)::float8 as within80,
                   avg((units between bounds[ahead][3] and bounds[ahead][4])::int)
                       filter (where share = 1)::float8 as within95
            from accuracy_records
            left join products using (product_id)
            cross join unnest(sold) with ordinality as period (units, ahead)
            cross join lateral (select expected[ahead] as forecast, days_in_stock[ahead]::float8 / days as share) as one
            where source = @source and days = @days and origin >= {lastDay} - @pastDays
            group by 1
            having max(share) > 0
            order by {order}
            offset @skip limit @count
            """;

        pastDays = by == Accuracy.ByMonth ? RetentionDays : pastDays;
        return await database.QueryAsync<Accuracy>(
            sql, new { source, days, today = shop.GetDay(clock.GetUtcNow()), pastDays, skip, count }, cancellation);
    }

    /// <summary>
    /// Stores and announces a sharp drop in the accuracy of the served forecasts of products that stayed in stock. A
    /// drop appears with a new day of sales, so the run that finds it has already learnt again.
    /// </summary>
    public async Task<AccuracyDrop?> FindDropAsync(long runId, DateOnly lastDay, CancellationToken cancellation)
    {
        const string Sql = $"""
            with weeks as (
                select (@lastDay::date - 28 - origin) / 7 as back, sum(sold[1]) as sold,
                       sum(abs(expected[1] - sold[1])) / nullif(sum(sold[1]), 0) as error
                from accuracy_records
                where source = '{Accuracy.Live}' and days = 28 and origin > @lastDay::date - 28 - 63
                  and days_in_stock[1] = days and method <> '{Accuracy.NoMethod}'
                group by 1
            ), before as (
                select percentile_cont(0.5) within group (order by error) as error
                from weeks
                where back > 0 and sold >= @MinSold
                having count(*) >= @MinWeeks
            )
            insert into accuracy_falls (found_on, accuracy, expected)
            select @lastDay, 1 - weeks.error, 1 - before.error
            from weeks, before
            where back = 0 and sold >= @MinSold and weeks.error > @Tolerance * before.error
              and not exists (select from accuracy_falls where found_on > @lastDay::date - @QuietDays)
            on conflict do nothing
            returning *
            """;

        await using var connection = await database.OpenTransactionAsync(cancellation);
        var drop = await connection.QuerySingleOrDefaultAsync<AccuracyDrop>(
            Sql, new { lastDay, MinSold, MinWeeks, Tolerance, QuietDays }, cancellation);
        if (drop is not null)
        {
            var message = new ModelQualityDegraded
            {
                Model = "demand",
                Version = (int)runId,
                Metric = "accuracy28Days",
                Value = drop.Accuracy,
                Expected = drop.Expected,
                DetectedAt = clock.GetUtcNow(),
            };
            await outbox.AddAsync(connection, [new OutboxMessage(Guid.CreateVersion7(), message)], cancellation);
        }

        await connection.CommitAsync(cancellation);
        return drop;
    }

    /// <summary>Returns the detected drops, newest first.</summary>
    public Task<List<AccuracyDrop>> ReadDropsAsync(int skip, int count, CancellationToken cancellation) =>
        database.QueryAsync<AccuracyDrop>(
            "select * from accuracy_falls order by found_on desc offset @skip limit @count",
            new { skip, count },
            cancellation);

    /// <summary>
    /// Starts a backtest if the last one is a week old, or its history, catalogue or past plans have changed.
    /// </summary>
    /// <param name="lastDay">The last day of known sales.</param>
    /// <param name="daysBack">The origins. Those in the first half of the history are left out.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public Task StartBacktestIfDueAsync(DateOnly lastDay, int[] daysBack, CancellationToken cancellation)
    {
        static string Count(string day) => $"(select count(*) from order_lines where day <= {day})";
        static string Plans(string day) => $"""
            (select count(*) from promotions where first_day <= {day})
                + (select count(*) from events where first_day <= {day})
            """;

        var sql = $"""
            insert into backtest_progress (last_day, lines, products, plans, days_back)
            select @lastDay::date, {Count("@lastDay::date")}, (select count(*) from products),
                   {Plans("@lastDay::date")},
                   array(select back from unnest(@daysBack) as back
                         where 2 * back <= @lastDay::date + 1 - (select min(day) from order_lines) order by back)
            where not exists (
                select from backtest_progress as old
                where @lastDay::date - old.last_day between 0 and 6
                  and abs({Count("old.last_day")} - old.lines) <= old.lines / 100
                  and abs((select count(*) from products) - old.products) <= old.products / 10
                  and {Plans("old.last_day")} = old.plans)
            on conflict (single) do update
            set last_day = excluded.last_day, lines = excluded.lines, products = excluded.products,
                plans = excluded.plans, days_back = excluded.days_back
            """;

        return database.ExecuteAsync(sql, new { lastDay, daysBack }, cancellation);
    }

    /// <summary>Returns the next origin and the days of sales after it. They are 0 if no origin remains.</summary>
    public Task<(DateOnly Origin, int KnownDays)> FindNextOriginAsync(CancellationToken cancellation) =>
        database.QuerySingleOrDefaultAsync<(DateOnly, int)>(
            "select last_day - days_back[1], days_back[1] from backtest_progress where days_back <> '{}'",
            null,
            cancellation);

    /// <summary>
    /// Returns a fixed random sample of the products that have sold since a day, and its share of them. A group counts
    /// as one product, up to an average of five variants.
    /// </summary>
    public Task<(string[] Products, double Share)> ReadSampleAsync(
        DateOnly since, int count, CancellationToken cancellation)
    {
        const string Sql = """
            select coalesce(array_agg(product_id) filter (where taken), '{}'), coalesce(avg(taken::int), 1)::float8
            from (select product_id,
                         dense_rank() over shuffled <= @count and rank() over shuffled <= 5 * @count as taken
                  from (select distinct product_id from demand_lines where day >= @since) as sold
                  left join products using (product_id)
                  window shuffled as (order by md5(coalesce(group_id, product_id)))) as drawn
            """;

        return database.QuerySingleOrDefaultAsync<(string[], double)>(Sql, new { since, count }, cancellation);
    }

    /// <summary>Saves an origin's forecasts with their sales. The first one replaces the previous backtest.</summary>
    public Task SaveBacktestAsync(
        DateOnly origin,
        DateOnly lastDay,
        bool isFirst,
        (string[] Products, double Share) sample,
        IEnumerable<AccuracyRecord> records,
        CancellationToken cancellation)
    {
        const string Sql = $"""
            delete from accuracy_records where source = @source and @isFirst;
            {Add}
            {Compare}
            update backtest_progress
            set days_back = array_remove(days_back, last_day - @origin::date),
                sample_share = case when @isFirst then @Share else sample_share end;
            """;

        var (source, json, zone) = (Accuracy.Backtest, JsonSerializer.Serialize(records, _columns), shop.TimeZone.Id);
        return database.ExecuteAsync(
            Sql,
            new { source, origin, lastDay, isFirst, sample = sample.Products, sample.Share, json, zone },
            cancellation);
    }
}

/// <summary>A week whose forecasts were much less accurate than those of the previous weeks.</summary>
/// <param name="FoundOn">
/// The last day of sales when the drop was detected. The forecasts are four to five weeks older.
/// </param>
/// <param name="Accuracy">One minus the sum of absolute errors divided by the units sold.</param>
/// <param name="Expected">The accuracy of the previous weeks.</param>
internal sealed record AccuracyDrop(DateOnly FoundOn, double Accuracy, double Expected);
