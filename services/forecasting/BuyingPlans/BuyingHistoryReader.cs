using Ecom.Forecasting.Purchasing;
using Ecom.Forecasting.Suppliers;
using Ecom.Shops;
using Ecom.Storage.Postgres;
using Npgsql;

namespace Ecom.Forecasting.BuyingPlans;

/// <summary>Reads what was sold and ordered, by product and month.</summary>
internal sealed class BuyingHistoryReader(NpgsqlDataSource database, Shop shop, TimeProvider clock)
{
    private const int SalesTimeoutSeconds = 120;

    private readonly Lock _lock = new();
    private (object Version, Task<List<MonthlyUnits>> Rows)? _sales;

    /// <summary>Returns the sales from last year's month 0 until yesterday, as of the latest forecast run.</summary>
    public async Task<List<MonthlyUnits>> ReadSalesAsync(PlanYear year, CancellationToken cancellation)
    {
        const string Sql = """
            select product_id, date_trunc('month', day::timestamp)::date as month, sum(units) as units
            from demand_lines as line
            where day >= @from and day < @Today
              and not exists (select from cancelled_orders where order_id = line.order_id)
            group by 1, 2
            """;

        var version = (year.Today, await database.ExecuteScalarAsync<long?>(
            "select max(run_id) from forecast_runs where state = 'succeeded'", null, cancellation));
        Task<List<MonthlyUnits>> rows;
        lock (_lock)
        {
            // Requests share the query, so none of them may cancel it.
            rows = _sales is { Rows.IsFaulted: false } known && known.Version.Equals(version)
                ? known.Rows
                : database.QueryAsync<MonthlyUnits>(
                    Sql,
                    new { from = year.Start.AddYears(-1), year.Today },
                    CancellationToken.None,
                    SalesTimeoutSeconds);
            _sales = (version, rows);
        }

        return await rows.WaitAsync(cancellation);
    }

    /// <summary>Returns the purchase orders of this year and the last.</summary>
    /// <param name="year">The months.</param>
    /// <param name="byDelivery">Whether units count in the month of their delivery instead of their order.</param>
    /// <param name="late">The overdue lines that are still expected. They are delivered in the current month.</param>
    /// <param name="cancellation">Cancels the query.</param>
    public Task<List<MonthlyUnits>> ReadOrdersAsync(
        PlanYear year, bool byDelivery, Guid[] late, CancellationToken cancellation)
    {
        const string Sql = $"""
            select product_id, line.supplier, date_trunc('month', day::timestamp)::date as month, sum(units) as units,
                   coalesce(sum(units * coalesce(unit_price * minor_rate, unit_cost)), 0)::float8 as value,
                   coalesce(sum(units) filter (where unit_cost is null), 0) as units_without_cost
            from purchase_orders as line
            join purchase_order_lines using (order_id)
            join purchase_order_headers using (header_id)
            cross join lateral (values
                (received_quantity, coalesce((received_at at time zone @zone)::date, least({PurchaseReader.ExpectedOn},
                    @Today))),
                (case when cancelled_at is null then quantity - received_quantity end,
                    case when order_id = any(@late) then @Today else {PurchaseReader.ExpectedOn} end)
            ) as parts (units, delivered_on)
            cross join lateral (
                select case when @byDelivery then delivered_on else (line.placed_at at time zone @zone)::date end
            ) as dated (day)
            where units > 0 and day >= @from and day < @to
            group by 1, 2, 3
            """;

        var (from, to) = (year.Start.AddYears(-1), year.Start.AddYears(1));
        return database.QueryAsync<MonthlyUnits>(
            Sql, new { from, to, year.Today, byDelivery, late, zone = shop.TimeZone.Id }, cancellation);
    }

    /// <summary>Returns the day of the first purchase order.</summary>
    public Task<DateOnly?> FindFirstOrderAsync(CancellationToken cancellation) => database.QuerySingleAsync<DateOnly?>(
        "select (min(placed_at) at time zone @Id)::date from purchase_orders", new { shop.TimeZone.Id }, cancellation);

    /// <summary>Returns all products with a catalogue entry or supply terms.</summary>
    public async Task<Dictionary<string, BoughtProduct>> ReadProductsAsync(CancellationToken cancellation)
    {
        const string Sql = $"""
            select product_id, name, supplier, stock,
                   coalesce(supplier_price * rate, unit_cost, cost)::float8 as unit_cost
            from products
            full join ({SupplyStore.Terms}) as terms using (product_id)
            left join {ExchangeRate.Table} on code = supplier_currency
            """;

        var (currencies, rates) = ExchangeRate.ToArrays(shop, clock.GetUtcNow());
        var rows = await database.QueryAsync<BoughtProduct>(Sql, new { currencies, rates }, cancellation);
        return rows.ToDictionary(row => row.ProductId);
    }
}

/// <summary>A product with its usual supplier and its unrounded cost in the base currency.</summary>
internal sealed record BoughtProduct(string ProductId, string? Name, string? Supplier, int? Stock, double? UnitCost);

/// <summary>The sales or purchases of one product in one month.</summary>
internal sealed record MonthlyUnits
{
    public required string ProductId { get; init; }

    public string? Supplier { get; init; }

    public DateOnly Month { get; init; }

    public long Units { get; init; }

    public double Value { get; init; }

    public long UnitsWithoutCost { get; init; }
}
