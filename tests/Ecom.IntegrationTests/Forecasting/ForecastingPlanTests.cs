using Ecom.Contracts;
using Ecom.Contracts.Catalogue;
using Ecom.Contracts.Orders;
using Ecom.Forecasting;
using Ecom.Forecasting.Advice;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Outlooks;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Purchasing;
using Ecom.Forecasting.Reorders;
using Ecom.Forecasting.Returns;
using Ecom.Forecasting.Runs;
using Ecom.Forecasting.Sales;
using Ecom.Forecasting.Suppliers;
using Ecom.Forecasting.Variants;
using Ecom.IntegrationTests.Infrastructure;
using Ecom.IntegrationTests.Orders;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Xunit;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>
/// The cost of forecasting's paged and recurring queries depends on the result, not on the number of sales and orders.
/// </summary>
public sealed partial class ForecastingPlanTests(Backends backends)
    : PlanTests(backends, "forecasting", builder => builder.AddForecasting())
{
    private static readonly DateTimeOffset _now = DateTimeOffset.UtcNow;
    private static readonly DateOnly _today = DateOnly.FromDateTime(_now.UtcDateTime);

    // The same day in SQL, also if midnight passes before the tables are filled.
    private static readonly string _day = $"date '{_today:yyyy-MM-dd}'";

    protected override TimeProvider Clock { get; } = new SetClock(_now);

    // Each product sold today and in each of the last four quarters; of the purchase orders and proposals a few are
    // open. Five products have records of the last hundred days, all have older ones.
    protected override string Fill => $"""
        insert into products (product_id, version, name, category, price, active, stock, told_at, told_stock)
        select 'p' || i, 1, 'Tea ' || i, 'Drinks / Tea ' || i % 100, 500, true, 100, now(), 100
        from generate_series(1, {Many}) i;
        insert into order_lines (order_id, product_id, day, units, revenue, placed_at)
        select 'o' || product_id || '-' || back, product_id, {_day} - 90 * back, 1, 500,
               now() - make_interval(days => 90 * back)
        from products cross join generate_series(0, 4) back;
        insert into cancelled_orders select order_id from order_lines where order_id like '%00-1';
        insert into return_lines
        select 'o' || product_id || '-1', 'r', product_id, now() - interval '80 days', 1, 1, null, false from products;
        insert into return_estimates
        select product_id, {_day} - 1, 0.2, 0, 1, 0, array[0.2], array[0], 5, 1, 1, 0 from products;
        insert into price_changes select product_id, now() - interval '1 year', 500, 400 from products;
        insert into stock_levels
        select product_id, {_day} - back, now() - make_interval(days => back), 100
        from products cross join generate_series(1, 2) back;
        insert into market_prices
        select product_id, 'other', {_day} - 1, 490, 'EUR', now() - interval '1 day', null from products;
        insert into forecasts (product_id, origin, method, point, low80, high80, low95, high95, backtests, history_days,
            next28_days, safety_stock, reorder_point, order_up_to, lead_time_days, service_level, forecasted_at, run_id)
        select product_id, {_day} - 1, 'mean', days, days, days, days, days, '[]', 730, row_number() over (), 1,
               5, 20, 7, 0.95, now(), 1
        from products cross join (select array_fill(1::float8, array[28]) as days) as ahead;
        insert into outlooks (product_id, forecasted_at, daily_units, dispersion, level_variance, drift_variance)
        select product_id, forecasted_at, array_fill(1::real, array[793]), 1, 0, 0 from forecasts;
        insert into forecast_runs (state, finished_at) select 'succeeded', now() from generate_series(1, {Many});
        insert into suppliers (supplier_id, name, updated_at, updated_by)
        select 's' || i, 'Supplier', now(), 'test' from generate_series(0, {Many / 10} - 1) i;
        insert into supply (product_id, supplier, updated_at, updated_by)
        select product_id, 's' || row_number() over () % {Many / 10}, now(), 'test' from products;
        insert into purchase_orders (order_id, product_id, supplier, quantity, received_quantity, placed_at, placed_by,
            expected_at)
        select gen_random_uuid(), product_id, supplier, 10,
               case when substr(product_id, 2)::int % {Rare} = 0 then 0 else 10 end,
               now() - make_interval(hours => row_number() over ()::int), 'test', now() + interval '1 day'
        from supply;
        insert into purchase_order_headers (header_id, number, supplier, placed_at, placed_by)
        select order_id, product_id, supplier, placed_at, placed_by from purchase_orders;
        insert into purchase_order_lines (order_id, header_id) select order_id, order_id from purchase_orders;
        insert into supplier_articles select product_id, supplier, 'A' from supply;
        insert into reorder_proposals (proposal_id, product_id, quantity, stock, safety_stock, reorder_point,
            order_up_to, lead_time_days, service_level, state, proposed_at)
        select order_id, product_id, 10, 1, 1, 5, 20, 7, 0.95,
               case when received_quantity = 0 then 'open' else 'accepted' end, placed_at
        from purchase_orders;
        insert into accuracy_records (
            source, days, origin, product_id, method, expected, plain, sold, days_in_stock, due_on)
        select 'live', days, {_day} - back, 'p' || i, 'mean', array_fill(1, array[28 / days]), 1,
               array_fill(1, array[ended]), array_fill(days, array[ended]),
               case when ended < 28 / days then {_day} - back + days * (ended + 1) end
        from (select i, 100 + i % 300 from generate_series(1, {Many}) i
              union all select i, back from generate_series(1, 5) i, generate_series(2, 99) back) as made (i, back),
             unnest(array[7, 28]) as days, least(28 / days, (back - 2) / days) as ended;
        insert into accuracy_falls select {_day} - i, 0.5, 0.8 from generate_series(1, {Many}) i;
        insert into corrections
        select gen_random_uuid(), 'p' || i, 2, {_day} - 9, {_day} - 2, '', now() - i * interval '1 minute',
               'test'
        from generate_series(1, {Many}) i;
        insert into events
        select 'e' || i, 'Fair', 'other', null, day, day, now(), 'test'
        from generate_series(1, {Many}) i, lateral (select {_day} + 20 - i / 2 as day) as held;
        insert into promotions
        select event_id, name, null, array['p2'], first_day, last_day, 0.1, now(), 'test' from events;
        """;

    [Fact]
    public async Task List_queries_read_only_the_rows_they_return()
    {
        await AssertCheapAsync<OutlookReport>(async report =>
        {
            var tea = await report.SelectAsync(new OutlookScope("p1", null, null), default);
            await report.GetTotalsAsync(tea!, tea!.Year, DayRange.Month, default);
        });
        foreach (var sort in new[] { "units", "revenue", "productId" })
        {
            await AssertCheapAsync<ForecastStore>(
                store => store.ReadAllAsync("Drinks", "tea", "any", sort, Page, Page, default));
        }

        foreach (var state in new[] { null, "open", "accepted", "dismissed" })
        {
            await AssertCheapAsync<ProposalStore>(store => store.ReadAsync(new(state), 0, Page, default));
        }

        await AssertCheapAsync<ProposalStore>(store => store.ReadAsync(new(), Page, Page, default));
        await AssertCheapAsync<ProposalStore>(store => store.ReadAsync(new("open", "s0"), 0, Page, default));
        await AssertCheapAsync<SupplierStore>(store => store.ReadAsync(null, 2 * Page, Page, default));
        await AssertCheapAsync<ProposalStore>(
            store => store.ReadAsync(new("open", Sort: "-revenueAtRisk"), 0, Page, default));
        await AssertCheapAsync<ProposalStore>(store => store.CountAsync(new("open"), default));
        await AssertCheapAsync<SupplyStore>(store => store.ReadOwnAsync("s1", null, 0, Page, default));
        await AssertCheapAsync<SupplierTotalReader>(store => store.ReadAsync(0, Page, default));
    }

    [Fact]
    public async Task Reading_one_product_or_supplier_does_not_scan_the_others()
    {
        var year = _today.AddYears(-1);
        await AssertCheapAsync<ForecastStore>(store => store.FindAsync("p1", default));
        await AssertCheapAsync<StockStore>(store => store.ReadDaysAsync("p1", _today.AddDays(-27), _today, default));
        await AssertCheapAsync<PriceStore>(store => store.ReadPaidAsync("p1", year, default));
        await AssertCheapAsync<PriceStore>(store => store.ReadAsync(["p1"], default));
        await AssertCheapAsync<OfferReader>(offers => offers.FindAsync("p1", default));
        await AssertCheapAsync<MarketPriceStore>(store => store.ReadAsync("p1", "EUR", year, default));
        await AssertCheapAsync<SalesStore>(store => store.FindUnknownAsync(["p1", "x"], default));
        await AssertCheapAsync<SupplyStore>(store => store.FindAsync("p1", default));
        await AssertCheapAsync<ProposalStore>(store => store.FindAsync(Guid.NewGuid(), default));
        await AssertCheapAsync<SupplierStore>(store => store.FindAsync("s1", default));
        await AssertCheapAsync<SupplierStore>(store => store.DeleteAsync("s0", default));
    }

    [Fact]
    public async Task Purchase_orders_are_read_and_changed_without_scanning_the_others()
    {
        foreach (var filter in new StockFilter[] { new(), new(null, "s1"), new(Sort: "expectedOn") { Open = true } })
        {
            await AssertCheapAsync<PurchaseReader>(orders => orders.ReadAsync(filter, 0, Page, default));
        }

        await AssertCheapAsync<PurchaseReader>(orders => orders.ReadTermsAsync(["p1", "x"], default));
        await AssertCheapAsync<PurchaseStore>(
            store => store.ChangeAsync($"p{Rare}", order => order!.Cancel(), "test", default));
    }

    [Fact]
    public async Task Event_queries_do_not_scan_other_events()
    {
        var now = DateTimeOffset.UtcNow;
        var price = new Money { Amount = 500, Currency = "EUR", BaseAmount = 500, BaseCurrency = "EUR" };
        var order = new OrderPlaced
        {
            EventId = Guid.NewGuid(),
            OrderId = "new",
            Lines = [new OrderLine { ProductId = "p1", Quantity = 1, UnitPrice = price }],
            Total = price,
            Source = new Source(),
            PlacedAt = now,
            ReceivedAt = now,
            PartitionKey = "new",
        };
        var soldOut = new ProductChanged
        {
            EventId = Guid.NewGuid(),
            ProductId = "p1",
            Version = 2,
            Name = "Tea",
            Stock = 0,
            ChangedAt = now,
            ReceivedAt = now,
            PartitionKey = "p1",
        };
        await AssertCheapAsync<SalesStore>(store => store.SaveAsync(order, default));
        await AssertCheapAsync<SalesStore>(store => store.SaveAsync(SampleOrder.Cancel(order), default));
        await AssertCheapAsync<SalesStore>(store => store.SaveAsync(SampleOrder.Replace(order), default));
        await AssertCheapAsync<ReturnStore>(store => store.SaveAllAsync([new("op1-1", 2, [])], default));
        await AssertCheapAsync<ReturnHistoryReader>(reader => reader.ReadVersionAsync(default));
        await AssertCheapAsync<StockStore>(store => store.UpsertAsync([soldOut], default));
        await AssertCheapAsync<AssortmentStore>(store => store.SaveAsync([soldOut with { Group = "teas" }], default));
    }

    [Fact]
    public async Task Stock_by_day_reads_each_sale_since_the_last_count_once()
    {
        await RunAsync($"""
            insert into stock_levels values ('mug', {_day} - 200, now() - interval '1 year', 500);
            insert into order_lines (order_id, product_id, day, units, revenue, placed_at)
            select 'm' || back, 'mug', {_day} - back, 1, 500, now() from generate_series(0, 200) back;
            truncate cancelled_orders;
            insert into cancelled_orders values ('m100');
            """);

        await AssertCheapAsync<StockStore>(async store =>
        {
            var days = await store.ReadDaysAsync("mug", _today.AddDays(-27), _today, default);
            Assert.Equal(Enumerable.Range(300, 28).Reverse(), days.Select(day => day.Stock ?? 0));
        });
    }

    [Fact]
    public async Task A_run_reads_the_sales_of_its_next_products_only()
    {
        await AssertCheapAsync<RunStore>(store => store.ReadRunsAsync(1, default));
        await AssertCheapAsync<RunStore>(store => store.RequestRunAsync(default));
        await AssertCheapAsync<ForecastStore>(store => store.FindLastRunAsync(default));
        var window = new SalesWindow(_today.AddDays(-730), _today.AddDays(-180), _today.AddDays(-1), _today, 1);

        // A page may read the cancellations once, where that is cheaper than looking up each of its orders.
        await AssertCheapAsync<SalesStore>(
            store => store.ReadAsync([.. Enumerable.Range(1, Page).Select(number => $"p{number}")], window, default),
            max: Math.Max(MaxRows, Many / 100));
        await AssertCheapAsync<AssortmentStore>(store => store.ReadAsync(["p1", "p2"], default));
        await AssertCheapAsync<AssortmentStore>(store => store.HasDemandAsync(["p1", "p2"], default));
        await AssertCheapAsync<SalesStore>(store => store.ReadAsync(["p1", "p2"], window, default));
        await AssertCheapAsync<StockStore>(store => store.ReadStockOutsAsync(["p1"], default));
    }
}
