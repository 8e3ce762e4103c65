using System.Text.Json;
using Dapper;
using DbUp;
using Ecom.Api.Forecasting;
using Ecom.Forecasting;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>Data stored by release 1.0.0 survives an upgrade.</summary>
public sealed class UpgradeTests(Backends backends) : IClassFixture<Backends>
{
    // Three units on each of the 56 days up to 20 November 2026, as the release wrote them.
    private const string Stored = """
        insert into order_lines (order_id, product_id, day, units, revenue)
        select 'o' || back, 'tea', date '2026-11-20' - back, 3, 600 from generate_series(0, 55) back;

        insert into products (product_id, version, name, active, stock, stock_live)
        values ('tea', 0, 'Tea', true, 5, true);

        insert into reorder_proposals (proposal_id, product_id, quantity, stock, safety_stock, reorder_point,
            order_up_to, lead_time_days, service_level, state, proposed_at, decided_at, decided_by)
        values (gen_random_uuid(), 'coffee', 40, 2, 1, 9, 42, 7, 0.95, 'accepted', '2026-11-02Z', '2026-11-03Z', 'Ann');
        """;

    // The release forecast four a day half an hour ago, and proposed an order. Its replica still has the job.
    private const string Planned = """
        insert into leases values ('forecast', 'old replica', now() + interval '1 hour');

        insert into forecasts (product_id, origin, method, point, low80, high80, low95, high95, backtests, history_days,
            next28_days, safety_stock, reorder_point, order_up_to, lead_time_days, service_level, forecasted_at)
        values ('tea', '2026-11-20', 'theta', array_fill(4, array[28]), array_fill(2, array[28]),
            array_fill(6, array[28]), array_fill(1, array[28]), array_fill(7, array[28]),
            '[{"method": "theta", "origins": 4, "rmse": 1.5, "mase": null, "rmsse": null, "wape": 0.3, "bias": 0.1,
               "coverage80": 0.8, "coverage95": 0.95}]',
            50, 112, 4, 36, 92, 7, 0.95, '2026-11-21 07:30Z');

        insert into forecast_runs (state, product_cursor, products, finished_at)
        values ('succeeded', 'tea', 1, '2026-11-21 07:30Z');

        insert into reorder_proposals (proposal_id, product_id, quantity, stock, safety_stock, reorder_point,
            order_up_to, lead_time_days, service_level, state, proposed_at)
        values ('0193a000-0000-7000-8000-000000000001', 'tea', 87, 5, 4, 36, 92, 7, 0.95, 'open', '2026-11-21 07:31Z');
        """;

    [Fact]
    public async Task A_forecast_and_an_open_proposal_of_the_first_release_still_work()
    {
        var id = Guid.Parse("0193a000-0000-7000-8000-000000000001");
        await using var shop = await RunningForecasting.StartAsync(
            backends, database => StoreAsync(database, Stored + Planned));
        await shop.ReviseAsync();

        var stored = Assert.Single(await shop.ReadAsync<List<Forecast>>("/v1/forecasts"));
        var open = Assert.Single(await shop.ReadAsync<List<Proposal>>("/v1/reorder-proposals?state=open"));
        Assert.Equal((112, new Backtest("theta", 4, 1.5)), (stored.Next28Days, stored.Backtest));
        Assert.Equal(new ForecastDay(new DateOnly(2026, 11, 21), 4, 2, 6, 1, 7), stored.Days[0]);
        Assert.Equal((id, (int)Math.Ceiling(open.OrderUpTo - 28)), (open.ProposalId, open.Quantity));

        // Once the new release has the job, it computes the coming year without a request.
        await shop.Service.Services.GetRequiredService<NpgsqlDataSource>()
            .ExecuteAsync("delete from leases where name = 'forecast'", null, CancellationToken.None);
        var fresh = await Eventually.ReadAsync(
            () => shop.ReadAsync<Forecast>("/v1/products/tea/forecast"), forecast => forecast.HistoryDays == 56);
        await shop.ReviseAsync();
        var revised = Assert.Single(await shop.ReadAsync<List<Proposal>>("/v1/reorder-proposals?state=open"));
        Assert.Equal(84, fresh.Next28Days, 0.5);
        Assert.Equal((id, (int)Math.Ceiling(fresh.OrderUpTo - 21)), (revised.ProposalId, revised.Quantity));

        using var accepted = await shop.Service.CreateClient("ops")
            .PostAsync($"/v1/reorder-proposals/{id}/accept", null);
        Assert.True(accepted.IsSuccessStatusCode, await accepted.Content.ReadAsStringAsync());
        Assert.Equal(1, await shop.CountAsync(
            $"purchase_orders where order_id = '{id}' and quantity = {revised.Quantity}"));
    }

    [Fact]
    public async Task Sales_and_stock_of_the_first_release_are_kept()
    {
        await using var shop = await RunningForecasting.StartAsync(backends, database => StoreAsync(database, Stored));

        var forecast = await shop.ForecastAsync("tea", f => f.HistoryDays == 56);
        var proposal = Assert.Single(await shop.ReadProposalsAsync(list => list.Count > 0, "?state=open"));

        Assert.Equal(84, forecast.Next28Days, 0.5);
        Assert.Equal(("tea", 5), (proposal.ProductId, proposal.Stock));
        var numbered = await shop.ReadAsync<JsonElement>("/v1/purchasing/orders/PO-00001");
        Assert.Equal("2026-11-10", numbered.GetProperty("expectedOn").GetString());
        Assert.Equal(40, numbered.GetProperty("lines")[0].GetProperty("outstanding").GetInt32());
    }

    [Fact]
    public async Task Stock_that_was_imported_before_the_upgrade_raises_a_proposal()
    {
        await using var shop = await RunningForecasting.StartAsync(backends, async database =>
        {
            await StoreAsync(database, Stored + "update products set stock_live = false;");
            OldDatabase.MigrateTo("035", "forecasting", typeof(ForecastingOptions).Assembly, database);
        });

        var forecast = await shop.ForecastAsync("tea", f => f.HistoryDays == 56);
        var proposal = Assert.Single(await shop.ReadProposalsAsync(list => list.Count > 0, "?state=open"));

        Assert.Equal((5, (int)Math.Ceiling(forecast.OrderUpTo - 21)), (proposal.Stock, proposal.Quantity));
    }

    [Fact]
    public async Task Past_forecasts_keep_their_accuracy_and_waiting_ones_are_compared()
    {
        // Of each kind, one period had a stock-out. The four weeks and the last week up to 20 November are waiting.
        const string Records = """
            insert into forecast_records values
                ('tea', '2026-10-01', 'mean', 90, 60, 85, 95, 70, 110, 80, false),
                ('tea', '2026-10-02', 'mean', 90, 60, 85, 95, 70, 110, 7, true),
                ('tea', '2026-10-23', 'mean', 42, 99, 30, 50, 20, 60, null, null);
            insert into forecast_weeks values ('2026-10-30', 'tea', '{10, 20, 30}', 14, '{20, null}', '2026-11-20');
            insert into backtest_records values
                ('2026-06-01', 'tea', 30, 1, 'mean', 10, 15, 5, 25, 1, 30, 20),
                ('2026-06-01', 'tea', 30, 3, 'mean', 45, 15, 40, 50, 30, 60, 30);
            insert into backtest_progress values (true, '2026-11-20', 56, 1, 0, '{}');
            """;
        await using var shop = await RunningForecasting.StartAsync(backends, async database =>
        {
            await StoreAsync(database, Stored);
            OldDatabase.MigrateTo("072", "forecasting", typeof(ForecastingOptions).Assembly, database);
            await using var connection = new NpgsqlConnection(database);
            await connection.ExecuteAsync(Records);
        });

        await shop.ForecastAllAsync();

        Assert.Equal([("2026-10-23", 42, 84, 84, 0, 0), ("2026-10-01", 90, 60, 80, 0, 1)], await ReadAsync("day"));
        Assert.Equal([("1", 10, 14, 20, null, null), ("3", 30, 14, 21, null, null)], await ReadAsync("horizon"));
        Assert.Equal([("1", 10, 15, 20, 1, 1), ("3", 45, 15, 30, 0, 1)], await ReadAsync("month"));

        async Task<IEnumerable<(string, double, double, long, double?, double?)>> ReadAsync(string by) =>
            from row in await shop.ReadAsync<Accuracy[]>($"/v1/accuracy?by={by}")
            select (row.Group, row.Expected, row.PlainMeanExpected, row.Sold, row.Within80, row.Within95);
    }

    private static async Task StoreAsync(string connectionString, string rows)
    {
        var result = DeployChanges.To
            .PostgresqlDatabase(connectionString)
            .WithScriptsEmbeddedInAssembly(
                typeof(Migrator).Assembly, name => name.EndsWith(".sql", StringComparison.Ordinal))
            .WithScriptsEmbeddedInAssembly(
                typeof(ForecastingOptions).Assembly,
                name => name.EndsWith("001_forecasting.sql", StringComparison.Ordinal))
            .JournalToPostgresqlTable("forecasting", "schema_migrations")
            .WithVariablesDisabled()
            .Build()
            .PerformUpgrade();
        Assert.True(result.Successful, result.Error?.Message);
        await using var connection = new NpgsqlConnection(connectionString);
        await connection.ExecuteAsync(rows);
    }
}
