using Ecom.Forecasting.Histories;
using Ecom.Forecasting.Sales;

namespace Ecom.UnitTests.Forecasting;

/// <summary>Days without stock are missing, not days without demand.</summary>
public sealed class DemandSeriesTests
{
    private static readonly DateOnly _first = new(2026, 6, 1);

    [Fact]
    public void Days_without_a_sale_are_zero_up_to_the_origin() =>
        Assert.Equal([2, 0, 3, 0, 0], Series([(0, 2), (2, 3)], origin: 4));

    [Fact]
    public void Full_stockout_weeks_are_dropped_and_the_remaining_days_are_imputed_by_weekday()
    {
        // Eight days were sold out: one week is dropped, and a Monday gets the previous Monday's sales.
        (int, int)[] week = [(0, 7), (1, 1), (2, 1), (3, 1), (4, 1), (5, 1), (6, 1)];

        Assert.Equal([7, 1, 1, 1, 1, 1, 1, 7], Series(week, origin: 14, Out(inStock: null, back: null)));
        Assert.Equal([7, 1, 1, 1, 1, 1, 1, 7, 0], Series(week, origin: 15, Out(inStock: null, back: 15)));
    }

    [Fact]
    public void Stock_reported_after_the_last_sale_counts_as_available() =>
        Assert.Equal([4, 0, 0], Series([(0, 4)], origin: 3, Out(inStock: 2, back: null)));

    [Fact]
    public void A_first_report_of_no_stock_does_not_explain_the_pause_of_a_slow_seller()
    {
        var series = Series([(0, 1), (2, 1)], origin: 98, Out(null, null) with { Reported = _first.AddDays(92) });

        Assert.Equal([1, 0, 1, .. new double[89]], series);
    }

    [Fact]
    public void A_first_report_of_no_stock_explains_the_pause_of_a_good_seller()
    {
        (int, int)[] sales = [.. Enumerable.Range(0, 28).Select(day => (day, 2))];

        var series = Series(sales, origin: 97, Out(null, null) with { Reported = _first.AddDays(98) });

        Assert.Equal(Enumerable.Repeat(2.0, 28), series);
    }

    [Fact]
    public void A_product_that_sells_at_zero_stock_is_not_out_of_stock() =>
        Assert.Equal([4, 0, 0, 4, 0, 0, 4], Series([(0, 4), (3, 4), (6, 4)], origin: 6, Out(null, null)));

    [Fact]
    public void Shop_sales_are_aligned_with_the_remaining_days()
    {
        (int, int)[] week = [(0, 7), (1, 1), (2, 1), (3, 1), (4, 1), (5, 1), (6, 1)];

        Assert.Equal([0, 1, 2, 3, 4, 5, 6, 7, 15], Create(week, origin: 15, Out(inStock: null, back: 15)).Shop);
    }

    [Fact]
    public void Orders_are_aligned_with_the_units_of_the_same_days()
    {
        (int, int)[] week = [(0, 7), (1, 1), (2, 1), (4, 1), (5, 1), (6, 1)];

        Assert.Equal([1, 1, 1, 0, 1, 1, 1, 1, 0], Create(week, origin: 15, Out(inStock: null, back: 15)).Orders);
    }

    private static double[] Series((int Day, int Units)[] sales, int origin, params StockOut[] stockOuts) =>
        Create(sales, origin, stockOuts).Units;

    private static DemandSeries Create((int Day, int Units)[] sales, int origin, params StockOut[] stockOuts) =>
        DemandSeries.From(
            new ProductSales
            {
                ProductId = "tea",
                Days = [.. sales.Select(sale => _first.AddDays(sale.Day))],
                Units = [.. sales.Select(sale => (long)sale.Units)],
                Orders = [.. sales.Select(sale => sale.Units > 0 ? 1L : 0)],
                UnitsSetAside = 0,
            },
            stockOuts,
            Enumerable.Range(0, 100).ToDictionary(_first.AddDays, day => (long)day),
            _first.AddDays(origin),
            maxDays: 100);

    private static StockOut Out(int? inStock, int? back) => new()
    {
        ProductId = "tea",
        InStock = inStock is { } known ? _first.AddDays(known) : null,
        Back = back is { } day ? _first.AddDays(day) : null,
    };
}
