using Ecom.Algorithms.Demand;
using Ecom.Forecasting.Algorithms.Methods;
using Ecom.Forecasting.Algorithms.Trees;

namespace Ecom.UnitTests.Algorithms.Forecasting;

/// <summary>Uses a shop in which half of the products grow by one percent a day and the others shrink.</summary>
[Trait("Category", "Slow")]
public sealed class DemandModelTrainerTests
{
    private const string Trees = "boosted-mean";
    private const string Shares = "shop-share";
    private const int Products = 650;
    private const int Days = 220;
    private const int Horizon = 28;
    private const int EvaluatedDays = 83;

    private static readonly double[] _shop = [.. Enumerable.Repeat(100.0, Days)];
    private static readonly double[][] _products = [.. Enumerable.Range(0, Products).Select(CreateUnits)];
    private static readonly DemandModel _model = Learn(_products);

    [Fact]
    public void The_shared_model_forecasts_each_product_better_than_its_mean()
    {
        var (error, errorOfMean) = (0.0, 0.0);
        foreach (var units in _products)
        {
            var (known, sold) = (Known(units), units[^Horizon..].Sum());
            error += Math.Abs(_model.GetForecaster(known, Trees)!.Forecast(known.Units, Horizon).Sum() - sold);
            errorOfMean += Math.Abs(DemandPlanner.Mean.Forecast(known.Units, Horizon).Sum() - sold);
        }

        Assert.True(error < 0.6 * errorOfMean, $"{error / errorOfMean:0.00} of the mean's error");
    }

    [Fact]
    public void A_forecast_of_the_past_uses_a_model_without_later_data()
    {
        double[][] otherwise =
            [.. _products.Select(units => (double[])[.. units[..^40], .. units[^40..].Select(sold => 3 * sold)])];
        var product = Known(_products[0]);
        var learnt = _model.GetForecaster(product, Trees)!;
        var other = Learn(otherwise).GetForecaster(product, Trees)!;
        var past = _products[0][..^60];

        Assert.Equal(learnt.Forecast(past, Horizon), other.Forecast(past, Horizon));
        Assert.NotEqual(learnt.Forecast(product.Units, Horizon), other.Forecast(product.Units, Horizon));
    }

    [Fact]
    public void Too_few_products_train_no_trees_and_even_fewer_no_shares()
    {
        Assert.Null(Learn(_products[..100]).GetForecaster(Known(_products[0]), Trees));
        Assert.Null(Learn(_products[..19]).GetForecaster(Known(_products[0]), Shares));
        Assert.Null(_model.GetForecaster(Known(new double[41 + Horizon]), Shares));
    }

    [Fact]
    public void A_small_shop_whose_shares_keep_changing_gets_a_short_memory()
    {
        var product = Known(_products[0]);
        var brief = new ShopShare(product, new ExponentialDecay(halfLife: 14));

        Assert.Equal(
            brief.Forecast(product.Units, Horizon).Sum(),
            Learn(_products[..100]).GetForecaster(product, Shares)!.Forecast(product.Units, Horizon).Sum(),
            9);
    }

    [Fact]
    public void No_trees_are_used_where_plain_means_are_accurate()
    {
        double[][] steady =
            [.. Enumerable.Range(1, Products).Select(units => Enumerable.Repeat(1.0 * units, Days).ToArray())];

        Assert.Null(Learn(steady).GetForecaster(Known(steady[2]), Trees));
    }

    [Fact]
    public void Order_counts_predict_better_than_units_when_some_orders_are_large()
    {
        var random = new Random(11);
        var sales = Enumerable.Range(0, Products).Select(_ => CreateSales(random)).ToArray();

        double Error(Func<DemandHistory, DemandHistory> seen)
        {
            var learning = new DemandModelTrainer();
            foreach (var one in sales)
            {
                learning.Add(seen(one.Sold));
            }

            var model = learning.Fit(EvaluatedDays);
            return sales.Sum(
                one => Math.Abs(
                    one.Expected
                    - model.GetForecaster(seen(one.Sold), Shares)!.Forecast(one.Sold.Units, Horizon).Sum()));
        }

        var (known, unknown) = (Error(sold => sold), Error(sold => sold with { Orders = sold.Units }));
        Assert.True(known < 0.95 * unknown, $"{known / unknown:0.00} of the error without orders");
    }

    // One order in ten is for thirty units. The product's popularity changes every sixty days.
    private static (DemandHistory Sold, double Expected) CreateSales(Random random)
    {
        var (units, orders, rate) = (new double[Days], new double[Days], 0.0);
        for (var day = 0; day < Days; day++)
        {
            rate = day % 60 == 0 ? 2 + (10 * random.NextDouble()) : rate;
            orders[day] = Math.Round(rate * (0.5 + random.NextDouble()));
            units[day] = Enumerable.Range(0, (int)orders[day]).Sum(_ => random.Next(10) == 0 ? 30 : 1);
        }

        return (new DemandHistory(units, orders, _shop), Horizon * rate * 3.9);
    }

    private static DemandModel Learn(double[][] products)
    {
        var learning = new DemandModelTrainer();
        foreach (var units in products)
        {
            learning.Add(Known(units));
        }

        return learning.Fit(EvaluatedDays);
    }

    // All days except the last four weeks, with one unit per order.
    private static DemandHistory Known(double[] units) =>
        new(units[..^Horizon], units[..^Horizon], _shop[..(units.Length - Horizon)]);

    private static double[] CreateUnits(int product)
    {
        var random = new Random(product);
        var growth = product % 2 == 0 ? 0.01 : -0.01;
        var rate = 5 + (20 * random.NextDouble());
        return [.. Enumerable.Range(-Days / 2, Days)
            .Select(day => Math.Round(rate * Math.Exp(growth * day) * (0.5 + random.NextDouble())))];
    }
}
