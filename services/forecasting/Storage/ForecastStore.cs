using System.Data;
using System.Text.Json;
using Dapper;
using Ecom.Algorithms.Forecasting;
using Ecom.Contracts.Forecasts;
using Ecom.Forecasting.Demand;
using Ecom.ServiceDefaults.Messaging;
using Ecom.ServiceDefaults.Storage;
using Npgsql;

namespace Ecom.Forecasting.Storage;

/// <summary>Forecasts and the runs that make them: tables <c>forecasts</c> and <c>forecast_runs</c>.</summary>
internal sealed class ForecastStore(NpgsqlDataSource database, Outbox outbox, TimeProvider clock)
{
    // A forecast takes the place of the one that its product had.
    private const string Save = """
        insert into forecasts (product_id, origin, method, point, low80, high80, low95, high95, backtests,
            history_days, next28_days, safety_stock, reorder_point, order_up_to, lead_time_days,
            service_level, units_set_aside, forecasted_at, run_id, price_ratios, total_low80, total_high80,
            total_low95, total_high95, elasticity, elasticity_deviation, elasticity_own_share, expected_price,
            list_ratios, total_errors, advertising, sold_until, orders_set_aside, fixed_method, units_today)
        values (@ProductId, @Origin, @Method, @Point, @Low80, @High80, @Low95, @High95, @Backtests::jsonb,
            @HistoryDays, @Next28Days, @SafetyStock, @ReorderPoint, @OrderUpTo, @LeadTimeDays,
            @ServiceLevel, @UnitsSetAside, @ForecastedAt, @RunId, @PriceRatios, @TotalLow80, @TotalHigh80,
            @TotalLow95, @TotalHigh95, @Elasticity, @ElasticityDeviation, @ElasticityOwnShare, @ExpectedPrice,
            @ListRatios, @TotalErrors, @Advertising, @SoldUntil, @OrdersSetAside::jsonb, @FixedMethod, @UnitsToday)
        on conflict (product_id) do update
        set origin = excluded.origin, method = excluded.method, point = excluded.point, low80 = excluded.low80,
            high80 = excluded.high80, low95 = excluded.low95, high95 = excluded.high95,
            backtests = excluded.backtests, history_days = excluded.history_days,
            next28_days = excluded.next28_days, safety_stock = excluded.safety_stock,
            reorder_point = excluded.reorder_point, order_up_to = excluded.order_up_to,
            lead_time_days = excluded.lead_time_days, service_level = excluded.service_level,
            units_set_aside = excluded.units_set_aside, orders_set_aside = excluded.orders_set_aside,
            forecasted_at = excluded.forecasted_at, run_id = excluded.run_id,
            price_ratios = excluded.price_ratios, total_low80 = excluded.total_low80,
            total_high80 = excluded.total_high80, total_low95 = excluded.total_low95,
            total_high95 = excluded.total_high95, elasticity = excluded.elasticity,
            elasticity_deviation = excluded.elasticity_deviation,
            elasticity_own_share = excluded.elasticity_own_share, expected_price = excluded.expected_price,
            list_ratios = excluded.list_ratios, total_errors = excluded.total_errors,
            advertising = excluded.advertising, sold_until = excluded.sold_until,
            fixed_method = excluded.fixed_method, units_today = excluded.units_today
        """;

    static ForecastStore() => SqlMapper.AddTypeHandler(new BacktestsHandler());

    /// <summary>Saves a batch, moves the run's cursor and announces the demand, all or nothing.</summary>
    /// <param name="runId">The run.</param>
    /// <param name="forecasts">What is served, by product id.</param>
    /// <param name="kept">What accuracy is judged by: the same without the sales of today, which they forecast.</param>
    /// <param name="cancellation">Stops it.</param>
    public async Task SaveAsync(
        long runId,
        IReadOnlyList<ProductForecast> forecasts,
        IReadOnlyList<ProductForecast> kept,
        CancellationToken cancellation)
    {
        const string Progress = """
            update forecast_runs
            set state = 'running', product_cursor = @cursor, products = products + @Count
            where run_id = @runId
            """;

        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        await AnnounceAsync(connection, forecasts, cancellation);

        // Weeks are added up from the stored rows.
        await connection.ExecuteAsync(Save, kept, cancellation);
        await ForecastRecords.AddAsync(connection, kept, cancellation);
        await ForecastWeeks.AddAsync(connection, kept, cancellation);
        await connection.ExecuteAsync(Save, forecasts.Except(kept).ToArray(), cancellation);
        await connection.ExecuteAsync(
            Progress, new { runId, cursor = forecasts[^1].ProductId, forecasts.Count }, cancellation);
        await transaction.CommitAsync(cancellation);
    }

    /// <summary>
    /// Replaces and announces the forecasts that have been stale longest, all or nothing. The kept ones stay.
    /// </summary>
    /// <param name="count">Most products.</param>
    /// <param name="forecast">Forecasts them; one that it leaves out sells no more, and loses its forecast.</param>
    /// <param name="cancellation">Stops it.</param>
    public async Task UpdateStaleAsync(
        int count, Func<string[], Task<ProductForecast[]>> forecast, CancellationToken cancellation)
    {
        // First: an order that commits later leaves its row for the next time.
        const string Take = """
            with taken as (
                delete from stale_forecasts
                where product_id = any(array(
                    select product_id from stale_forecasts group by product_id order by min(noted_at) limit @count))
                returning product_id
            )
            select distinct product_id from taken
            """;

        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var transaction = await connection.BeginTransactionAsync(cancellation);
        string[] stale = [.. await connection.QueryAsync<string>(Take, new { count }, cancellation)];
        var made = await forecast(stale);
        await AnnounceAsync(connection, made, cancellation);
        await connection.ExecuteAsync(Save, made, cancellation);
        await connection.ExecuteAsync(
            "delete from forecasts where product_id = any(@Gone)",
            new { Gone = stale.Except(made.Select(one => one.ProductId)).ToArray() },
            cancellation);
        await transaction.CommitAsync(cancellation);
    }

    /// <summary>For a run that has all products before it: it will see every change so far.</summary>
    public Task ForgetStaleAsync(CancellationToken cancellation) =>
        database.ExecuteAsync("delete from stale_forecasts", null, cancellation);

    /// <summary>The newest run and whether forecasts are stale, in one query, as it is asked each second.</summary>
    /// <returns>Null before the first run.</returns>
    public Task<LastRun?> FindLastRunAsync(CancellationToken cancellation)
    {
        const string Sql = """
            select run_id, origin, finished_at, exists (select from stale_forecasts) as has_stale
            from forecast_runs order by run_id desc limit 1
            """;

        return database.QuerySingleOrDefaultAsync<LastRun>(Sql, null, cancellation);
    }

    /// <summary>The forecast of a product that is on sale.</summary>
    public async Task<ProductForecast?> FindAsync(string productId, CancellationToken cancellation)
    {
        const string Sql = $"""
            select forecasts.*, name, category from forecasts
            left join products using (product_id)
            where product_id = @productId and {StockStore.OnSale}
            """;

        return await database.QuerySingleOrDefaultAsync<ProductForecast>(
            Sql, new { productId, now = clock.GetUtcNow() }, cancellation);
    }

    /// <summary>What forecasts can be sorted by, with the greatest first where it is a number.</summary>
    public static IReadOnlyList<string> Orders { get; } = ["units", "revenue", "name", "productId"];

    /// <summary>Forecasts of products that are on sale.</summary>
    /// <param name="category">Only of the products in it and below it; null for all.</param>
    /// <param name="search">Only of products whose id or name holds this, in any letter case; null for all.</param>
    /// <param name="sort">One of <see cref="Orders"/>.</param>
    /// <param name="skip">Rows to leave out.</param>
    /// <param name="count">Most rows.</param>
    /// <param name="cancellation">Stops the query.</param>
    public async Task<IReadOnlyList<ProductForecast>> ReadAllAsync(
        string? category, string? search, string sort, int skip, int count, CancellationToken cancellation)
    {
        var order = sort switch
        {
            "revenue" => "next28_days * expected_price desc nulls last,",
            "name" => "lower(name),",
            "productId" => "",
            _ => "next28_days desc,",
        };
        var sql = $"""
            select forecasts.*, name, category from forecasts
            left join products using (product_id)
            where {StockStore.OnSale}
              and (@category::text is null or {StockStore.InCategory})
              and (@search::text is null or strpos(lower(product_id), lower(@search)) > 0
                   or strpos(lower(name), lower(@search)) > 0)
            order by {order} product_id
            offset @skip limit @count
            """;

        return await database.QueryAsync<ProductForecast>(
            sql, new { category, search, skip, count, now = clock.GetUtcNow() }, cancellation);
    }

    /// <summary>Asks for a run; one that waits or is at work already is that run.</summary>
    public Task<ForecastRun> RequestRunAsync(CancellationToken cancellation) => QueueAsync(again: false, cancellation);

    /// <summary>Has all products forecast again with what is known now; after a run that is at work already.</summary>
    public Task RequestFreshRunAsync(CancellationToken cancellation) => QueueAsync(again: true, cancellation);

    // One statement, so that a run that ends meanwhile takes no request with it.
    private Task<ForecastRun> QueueAsync(bool again, CancellationToken cancellation)
    {
        const string Sql = """
            insert into forecast_runs (state) values ('queued')
            on conflict ((true)) where state in ('queued', 'running')
            do update set again = forecast_runs.again or @again
            returning *
            """;

        return database.QuerySingleAsync<ForecastRun>(Sql, new { again }, cancellation);
    }

    /// <summary>The newest runs, newest first.</summary>
    public async Task<IReadOnlyList<ForecastRun>> ReadRunsAsync(int count, CancellationToken cancellation)
    {
        return await database.QueryAsync<ForecastRun>(
            "select * from forecast_runs order by run_id desc limit @count", new { count }, cancellation);
    }

    /// <summary>Ends a run, and with it the forecasts that it did not make again: they sell no more.</summary>
    public async Task FinishRunAsync(long runId, DateOnly origin, CancellationToken cancellation)
    {
        const string Sql = """
            delete from forecasts where run_id is distinct from @runId;
            update forecast_runs
            set state = 'succeeded', finished_at = @now, origin = @origin, shop_correlation = @shop,
                category_correlation = @categories
            where run_id = @runId;
            insert into forecast_runs (state) select 'queued' from forecast_runs where run_id = @runId and again;
            """;

        await using var connection = await database.OpenConnectionAsync(cancellation);
        var (shop, categories) = await ReadCorrelationsAsync(connection, runId, cancellation);
        await connection.ExecuteAsync(
            Sql, new { runId, origin, now = clock.GetUtcNow(), shop, categories }, cancellation);
    }

    // How far the errors of products go together, in the whole shop and within categories.
    private static async Task<(double? Shop, double? Categories)> ReadCorrelationsAsync(
        NpgsqlConnection connection, long runId, CancellationToken cancellation)
    {
        const string Sql = """
            select coalesce(category, ''), total_errors from forecasts
            left join products using (product_id)
            where run_id = @runId and total_errors is not null
            """;

        var (shop, categories) = (new ErrorCorrelation(), new ErrorCorrelation());
        foreach (var (category, errors) in await connection.QueryAsync<(string, double[])>(
            Sql, new { runId }, cancellation))
        {
            shop.Add("", errors);
            categories.Add(category, errors);
        }

        return (shop.Fit(), categories.Fit());
    }

    // Before they are saved: prices are compared with the stored ones.
    private async Task AnnounceAsync(
        NpgsqlConnection connection, IReadOnlyList<ProductForecast> forecasts, CancellationToken cancellation)
    {
        var repriced = await FindRepricedAsync(connection, forecasts, cancellation);
        await outbox.AddAsync(
            connection,
            [.. forecasts.Chunk(100).Select(Announce), .. repriced.Select(AnnouncePrice)],
            cancellation);
    }

    // Those whose expected price is new, or whose elasticity is another one by more than chance.
    private static async Task<IEnumerable<ProductForecast>> FindRepricedAsync(
        NpgsqlConnection connection, IReadOnlyList<ProductForecast> forecasts, CancellationToken cancellation)
    {
        const string Sql = """
            select product_id, expected_price, elasticity from forecasts where product_id = any(@Products)
            """;

        var rows = await connection.QueryAsync<(string ProductId, long? Price, double? Elasticity)>(
            Sql, new { Products = forecasts.Select(forecast => forecast.ProductId).ToArray() }, cancellation);
        var before = rows.ToDictionary(row => row.ProductId);
        return forecasts.Where(forecast =>
        {
            var sent = before.GetValueOrDefault(forecast.ProductId);
            return forecast.ExpectedPrice is not null
                && (forecast.ExpectedPrice != sent.Price
                    || forecast.Elasticity is null != sent.Elasticity is null
                    || Math.Abs(forecast.Elasticity - sent.Elasticity ?? 0) > forecast.ElasticityDeviation / 2);
        });
    }

    private static OutboxMessage AnnouncePrice(ProductForecast forecast) => new(
        Guid.CreateVersion7(),
        new PriceForecasted
        {
            ProductId = forecast.ProductId,
            ExpectedPrice = forecast.ExpectedPrice!.Value,
            Elasticity = forecast.Elasticity,
            ForecastedAt = forecast.ForecastedAt,
        });

    private static OutboxMessage Announce(ProductForecast[] forecasts) => new(
        Guid.CreateVersion7(),
        new DemandForecasted
        {
            Products = [.. forecasts.Select(forecast => new ProductDemand
            {
                ProductId = forecast.ProductId,
                Method = forecast.Method,
                Next7Days = forecast.Point.Take(7).Sum(),
                Next28Days = forecast.Next28Days,
            })],
            Origin = forecasts[0].Origin,
            ForecastedAt = forecasts[0].ForecastedAt,
        });

    private sealed class BacktestsHandler : SqlMapper.TypeHandler<IReadOnlyList<MethodBacktest>>
    {
        public override IReadOnlyList<MethodBacktest> Parse(object value) =>
            JsonSerializer.Deserialize<List<MethodBacktest>>((string)value, JsonSerializerOptions.Web) ?? [];

        public override void SetValue(IDbDataParameter parameter, IReadOnlyList<MethodBacktest>? value) =>
            parameter.Value = JsonSerializer.Serialize(value, JsonSerializerOptions.Web);
    }
}

/// <summary>The newest run, as the job needs to know it.</summary>
internal sealed record LastRun
{
    public required long RunId { get; init; }

    /// <summary>Its last whole day; null until it has ended.</summary>
    public DateOnly? Origin { get; init; }

    public DateTimeOffset? FinishedAt { get; init; }

    /// <summary>Whether sales or the method of any product changed since it was forecast.</summary>
    public required bool HasStale { get; init; }
}

/// <summary>One pass over all products.</summary>
internal sealed record ForecastRun
{
    /// <summary>The sequence number of the run.</summary>
    public required long RunId { get; init; }

    /// <summary>queued, running or succeeded.</summary>
    public required string State { get; init; }

    /// <summary>Last product that is done.</summary>
    public required string ProductCursor { get; init; }

    /// <summary>Products done.</summary>
    public required int Products { get; init; }

    public required DateTimeOffset RequestedAt { get; init; }

    public DateTimeOffset? FinishedAt { get; init; }
}
