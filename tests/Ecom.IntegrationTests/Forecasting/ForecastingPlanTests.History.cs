using Dapper;
using Ecom.Api.Forecasting;
using Ecom.Forecasting.Evaluation;
using Ecom.Forecasting.Events;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Reorders;
using Ecom.Forecasting.Sales;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>Tests the queries on past years' plans and records, and those that read the entire catalogue.</summary>
public sealed partial class ForecastingPlanTests
{
    // Twenty products remain, with the history of all. The shop never reported a delivery, and p2 is a one-time
    // purchase.
    private const string FewProducts = """
        set local session_replication_role = replica;
        delete from products where substr(product_id, 2)::int > 20;
        delete from forecasts where substr(product_id, 2)::int > 20;
        update purchase_orders
        set expected_at = now() - make_interval(days => case when received_quantity = 0 then 2 else 90 end),
            received_quantity = 0;
        update supply set policy = 'once', last_day = current_date + 20, last_day_since = now() where product_id = 'p2';
        truncate stale_projections;
        insert into stale_projections select product_id from products;
        analyze products, forecasts, purchase_orders, stale_projections;
        """;

    [Fact]
    public async Task Plan_and_record_queries_read_only_the_rows_they_return()
    {
        foreach (var from in new DateOnly?[] { _today.AddDays(-100), _today })
        {
            await AssertCheapAsync<EventStore>(store => store.ReadAsync(from, 0, Page, default));
            await AssertCheapAsync<PromotionStore>(store => store.ReadAsync(from, null, 0, Page, default));
            await AssertCheapAsync<PromotionStore>(store => store.ReadAsync(from, "p1", 0, Page, default));
        }

        await AssertCheapAsync<EventStore>(store => store.ReadAsync(null, Page, Page, default));
        await AssertCheapAsync<PromotionStore>(store => store.ReadAsync(null, null, Page, Page, default));
        await AssertCheapAsync<CorrectionStore>(store => store.ReadAllAsync(null, Page, Page, default));
        await AssertCheapAsync<CorrectionStore>(store => store.ReadAllAsync("p1", 0, Page, default));
        await AssertCheapAsync<CorrectionStore>(store => store.ReadAsync(["p1"], _today.AddYears(-1), default));
        await AssertCheapAsync<AccuracyStore>(store => store.ReadDropsAsync(Page, Page, default));
        await AssertCheapAsync<AccuracyStore>(store => store.FindDropAsync(1, _today, default));
        await AssertCheapAsync<AccuracyStore>(store => store.ReadAsync("live", "horizon", 35, 0, Page, default));
        await AssertCheapAsync<AccuracyStore>(store => store.ReadAsync("live", "method", 35, 0, Page, default));

        // The periods that ended yesterday are due. Today's would rightly read today's sales of all products.
        await AssertCheapAsync<AccuracyStore>(store => store.CompareAsync(_today.AddDays(-1), default));
    }

    [Fact]
    public async Task Catalogue_queries_do_not_scan_history()
    {
        await RunAsync(FewProducts);
        foreach (var by in DemandTotalReader.Groups)
        {
            await AssertCheapAsync<DemandTotalReader>(totals => totals.ReadAsync(by, null, 0, Page, default));
        }

        await AssertCheapAsync<DemandTotalReader>(totals => totals.ReadBaselineAsync(default));
        await AssertCheapAsync<AccuracyStore>(store => store.ReadAsync("live", "category", 35, 0, Page, default));
        await AssertCheapAsync<StockHealthStore>(stock => stock.ReadAsync(new(), 0, Page, default));
        await RunAsync("insert into stock_outs (product_id, out_at) values ('p3', now() - interval '3 days')");
        await AssertCheapAsync<LostSalesReader>(lost => lost.ReadAsync(new(), default));
        await AssertCheapAsync<StockStore>(stock => stock.SubtractSalesAsync(default));
        await RunAsync("update products set stock = 1 where product_id = 'p2'");

        // A batch may read the suppliers once.
        await AssertCheapAsync<ReorderStore>(store => store.ReviseAsync(_now, default), max: Many / 10);
    }

    [Fact]
    public async Task Stock_is_counted_down_only_until_it_is_gone()
    {
        await RunAsync(FewProducts);
        await RunAsync($"""
            update products set told_at = now() - interval '400 days' where product_id = 'p1';
            insert into order_lines (order_id, product_id, day, units, revenue, placed_at)
            select 'often' || i, 'p1', {_day} - i % 300, 1, 500, now() - make_interval(days => i % 300)
            from generate_series(1, {Many}) i;
            insert into cancelled_orders select 'never' || i from generate_series(1, {Many}) i;
            analyze order_lines, cancelled_orders;
            """);

        await AssertCheapAsync<StockStore>(stock => stock.SubtractSalesAsync(default));

        Assert.Equal(0, (await Get<ProductStockReader>().FindAsync("p1", default))?.Stock);
    }

    [Fact]
    public async Task Only_changed_products_are_projected_again_until_time_passes()
    {
        await RunAsync(FewProducts);
        var clock = new SetClock(DateTimeOffset.UtcNow);
        var store = Get<ReorderStore>();
        await SettleAsync(20);
        foreach (var table in new[] { "products", "forecasts", "supply", "purchase_orders" })
        {
            await RunAsync($"update {table} set product_id = product_id where product_id = 'p1'");
            await SettleAsync();
        }

        await RunAsync("update suppliers set pack_size = 2 where supplier_id = 's1'");
        await SettleAsync(10);

        // A change that commits after a revision is not lost.
        await using (var connection = await Database.OpenConnectionAsync())
        {
            await using var transaction = await connection.BeginTransactionAsync();
            await connection.ExecuteAsync("update products set stock = 1 where product_id = 'p1'");
            await store.ReviseAsync(clock.Now, default);
            await transaction.CommitAsync();
        }

        await SettleAsync();
        await Get<ProposalStore>().DismissAsync(Assert.Single(await OpenAsync()).ProposalId, "test", default);
        await SettleAsync();
        Assert.Empty(await OpenAsync());
        clock.Now += TimeSpan.FromHours(25);
        await SettleAsync(20);
        Assert.Single(await OpenAsync());

        async Task<IEnumerable<ReorderProposal>> OpenAsync() =>
            (await Get<ProposalStore>().ReadAsync(new("open"), 0, Page, default))
                .Where(proposal => proposal.ProductId == "p1");

        async Task SettleAsync(int products = 1)
        {
            Assert.Equal(products, await store.ReviseAsync(clock.Now, default));
            Assert.Equal(0, await store.ReviseAsync(clock.Now, default));
        }
    }
}
