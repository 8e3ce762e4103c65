using System.Data;
using Dapper;
using Ecom.Contracts.Forecasts;
using Ecom.Forecasting.Algorithms.Methods;
using Ecom.Forecasting.Sales;
using Ecom.Messaging;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.Forecasts;

/// <summary>Stores forecasts and their runs in the tables <c>forecasts</c> and <c>forecast_runs</c>.</summary>
internal sealed class ForecastStore(NpgsqlDataSource database, Outbox outbox, TimeProvider clock)
{
    private const string Matching = $"""
        from forecasts
        left join outlooks using (product_id, forecasted_at)
        left join products using (product_id)
        where {StockStore.OnSale} and {StockStore.IsGoods}
          and (@category::text is null or {StockStore.InCategory})
          and (@change::text is null
               or (change_warning is not null and (@change = '{DemandWarnings.Any}' or @change = any(change_kinds))))
          and {SearchQuery.Matches}
        """;

    static ForecastStore()
    {
        JsonColumn.Map<IReadOnlyList<MethodBacktest>>();
        JsonColumn.Map<ForecastSeason>();
        JsonColumn.Map<ForecastExplanation>();
    }

    /// <summary>Saves a batch, advances the run's cursor and publishes the demand in one transaction.</summary>
    /// <param name="runId">The run.</param>
    /// <param name="forecasts">The forecasts to serve, ordered by product ID.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public async Task SaveAsync(long runId, IReadOnlyList<ProductForecast> forecasts, CancellationToken cancellation)
    {
        const string Progress = """
            update forecast_runs
            set state = 'running', product_cursor = @cursor, products = products + @Count
            where run_id = @runId
            """;

        await using var connection = await database.OpenTransactionAsync(cancellation);
        await PublishAsync(connection, forecasts, cancellation);
        await ForecastWriter.SaveAsync(connection, forecasts, cancellation);
        await connection.ExecuteAsync(
            Progress, new { runId, cursor = forecasts[^1].ProductId, forecasts.Count }, cancellation);
        await connection.CommitAsync(cancellation);
    }

    /// <summary>
    /// Replaces and publishes the forecasts that have been stale longest, in one transaction. Accuracy records are
    /// unchanged.
    /// </summary>
    /// <param name="count">The maximum number of products.</param>
    /// <param name="forecast">
    /// Forecasts the products. A product that it omits no longer sells, and its forecast is deleted.
    /// </param>
    /// <param name="cancellation">Cancels the operation.</param>
    public async Task UpdateStaleAsync(
        int count, Func<string[], Task<ProductForecast[]>> forecast, CancellationToken cancellation)
    {
        // Runs first, so that an order that commits later leaves its row for the next update.
        const string Take = """
            with taken as (
                delete from stale_forecasts
                where product_id = any(array(
                    select product_id from stale_forecasts group by product_id order by min(noted_at) limit @count))
                returning product_id
            )
            select distinct product_id from taken
            """;

        await using var connection = await database.OpenTransactionAsync(cancellation);
        string[] stale = [.. await connection.QueryAsync<string>(Take, new { count }, cancellation)];
        var updated = await forecast(stale);
        await PublishAsync(connection, updated, cancellation);
        await ForecastWriter.SaveAsync(connection, updated, cancellation);
        await connection.ExecuteAsync(
            "delete from forecasts where product_id = any(@Gone)",
            new { Gone = stale.Except(updated.Select(one => one.ProductId)).ToArray() },
            cancellation);
        await connection.CommitAsync(cancellation);
    }

    /// <summary>Clears the stale markers and requests for another run, because this one will see all changes.</summary>
    public Task BeginRunAsync(long runId, CancellationToken cancellation)
    {
        const string Sql = """
            delete from stale_forecasts;
            update forecast_runs set again = false where run_id = @runId and again;
            """;

        return database.ExecuteAsync(Sql, new { runId }, cancellation);
    }

    /// <summary>Returns the newest run and whether any forecast is stale.</summary>
    /// <returns>Null before the first run.</returns>
    public Task<LastRun?> FindLastRunAsync(CancellationToken cancellation)
    {
        const string Sql = """
            select run_id, origin, finished_at, exists (select from stale_forecasts) as has_stale,
                   exists (select from arriving_history where began_at > requested_at)
                       and not exists (select from forecasts) as awaits_history
            from forecast_runs order by run_id desc limit 1
            """;

        return database.QuerySingleOrDefaultAsync<LastRun>(Sql, null, cancellation);
    }

    /// <summary>The forecast of a product that is on sale, with its outlook.</summary>
    public async Task<ProductForecast?> FindAsync(string productId, CancellationToken cancellation)
    {
        const string Sql = $"""
            select forecasts.*, name, category, group_share, launch_weight, season, change_warning, explanation
            from forecasts
            left join outlooks using (product_id, forecasted_at)
            left join products using (product_id)
            where product_id = @productId and {StockStore.OnSale}
            """;

        await using var connection = await database.OpenTransactionAsync(cancellation, IsolationLevel.RepeatableRead);
        var forecast = await connection.QuerySingleOrDefaultAsync<ProductForecast>(
            Sql, new { productId, now = clock.GetUtcNow() }, cancellation);
        if (forecast is null)
        {
            return null;
        }

        var outlook = (await OutlookReader.ReadAsync(connection, [productId], cancellation))[productId];
        return forecast with { Outlook = outlook.Demand, EconomicDays = outlook.EconomicDays };
    }

    /// <summary>The supported sort keys. Numbers are sorted in descending order.</summary>
    public static IReadOnlyList<string> Orders { get; } = ["units", "revenue", "name", "productId"];

    /// <summary>Forecasts of products that are on sale.</summary>
    /// <param name="category">The category to filter by, including subcategories, or null for all.</param>
    /// <param name="search">The words to search for, or null for all.</param>
    /// <param name="change">One of <see cref="DemandWarnings.Filters"/>, or null for all.</param>
    /// <param name="sort">One of <see cref="Orders"/>.</param>
    /// <param name="skip">The number of rows to skip.</param>
    /// <param name="count">The maximum number of rows.</param>
    /// <param name="cancellation">Cancels the query.</param>
    public async Task<IReadOnlyList<ProductForecast>> ReadAllAsync(
        string? category, string? search, string? change, string sort, int skip, int count,
        CancellationToken cancellation)
    {
        var order = sort switch
        {
            "revenue" => "next28_days * expected_price desc nulls last,",
            "name" => "lower(name),",
            "productId" => "",
            _ => "next28_days desc,",
        };
        var sql = $"""
            select forecasts.*, name, category, group_share, launch_weight, season, change_warning {Matching}
            order by {order} product_id
            offset @skip limit @count
            """;

        return await database.QueryAsync<ProductForecast>(
            sql, new { category, search, change, skip, count, now = clock.GetUtcNow() }, cancellation);
    }

    public Task<long> CountAsync(string? category, string? search, string? change, CancellationToken cancellation) =>
        database.ExecuteScalarAsync<long>(
            $"select count(*) {Matching}", new { category, search, change, now = clock.GetUtcNow() }, cancellation);

    /// <summary>
    /// Finishes a run and deletes the forecasts that it did not renew, because those products no longer sell.
    /// </summary>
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

    // Returns the correlation of the products' errors, across the shop and within categories.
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

    // Call it before the forecasts are saved, because prices are compared with the stored ones.
    private async Task PublishAsync(
        NpgsqlConnection connection, IReadOnlyList<ProductForecast> forecasts, CancellationToken cancellation)
    {
        var repriced = await FindRepricedAsync(connection, forecasts, cancellation);
        await outbox.AddAsync(
            connection,
            [.. forecasts.Chunk(100).Select(ToDemandMessage), .. repriced.Select(ToPriceMessage)],
            cancellation);
    }

    // Returns the forecasts whose expected price has changed or whose elasticity has changed significantly.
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
            var hasNewPrice = forecast.ExpectedPrice != sent.Price;
            var shift = Math.Abs(forecast.Elasticity - sent.Elasticity ?? 0);
            var hasNewElasticity =
                forecast.Elasticity.HasValue != sent.Elasticity.HasValue || shift > forecast.ElasticityDeviation / 2;
            return forecast.ExpectedPrice is not null && (hasNewPrice || hasNewElasticity);
        });
    }

    private static OutboxMessage ToPriceMessage(ProductForecast forecast) => new(
        Guid.CreateVersion7(),
        new PriceForecasted
        {
            ProductId = forecast.ProductId,
            ExpectedPrice = forecast.ExpectedPrice!.Value,
            Elasticity = forecast.Elasticity,
            ForecastedAt = forecast.ForecastedAt,
        });

    private static OutboxMessage ToDemandMessage(ProductForecast[] forecasts) => new(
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
}

/// <summary>The state of the newest run, as the forecast job needs it.</summary>
internal sealed record LastRun
{
    public required long RunId { get; init; }

    /// <summary>The run's last complete day, or null until it has finished.</summary>
    public DateOnly? Origin { get; init; }

    public DateTimeOffset? FinishedAt { get; init; }

    /// <summary>Whether sales or the method of any product changed since it was forecast.</summary>
    public required bool HasStale { get; init; }

    /// <summary>Whether it was waiting for the shop's first sales when an import began.</summary>
    public required bool AwaitsHistory { get; init; }
}
