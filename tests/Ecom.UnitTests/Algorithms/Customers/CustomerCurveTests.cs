using CsCheck;
using Ecom.Algorithms.Customers;
using Ecom.Algorithms.Trees;
using Ecom.Profiling.Predictions;

namespace Ecom.UnitTests.Algorithms.Customers;

/// <summary>Uses shops whose customers order for about 50.00, each at their own rate, until they leave.</summary>
[Trait("Category", "Slow")]
public sealed class CustomerCurveTests
{
    private const long Day = 86_400_000;
    private const long Now = 20_000 * Day;

    private static readonly CustomerActivity[] _shop = CreateShop(meanStayDays: 400);
    private static readonly RepeatModel _repeats = RepeatModel.Fit(_shop, Now);
    private static readonly PurchaseModels _purchases = new(Train(30), Train(90));

    private static readonly CustomerPredictor[] _predictors =
    [
        new(_repeats, _purchases),
        new(_repeats, null),
        new(RepeatModel.Fit(CreateShop(meanStayDays: 1e9), Now), null),
        new(RepeatModel.Fit([], Now), _purchases),
        new(_repeats with { NextSeason = 2, PastSeason = 0.5 }, _purchases),
        new(_repeats with { NextSeason = 0.5, PastSeason = 2 }, null),
    ];

    [Fact]
    public void No_figures_of_any_customer_contradict_each_other()
    {
        var days = Gen.Double[-6, 8].Select(Math.Exp);
        var value = Gen.Frequency((1, Gen.Const(0.0)), (4, Gen.Double[0, 20].Select(Math.Exp)));
        var irregular = Gen.Select(days, value, Order).Array[1, 30]
            .Select(orders => new CustomerActivity([.. orders.OrderBy(order => order.AtMs)], []));
        var regular = Gen.Select(Gen.Int[1, 150], Gen.Int[1, 100], days, value, Regular);

        Gen.Select(Gen.OneOf(irregular, regular, Pick(_shop)), Pick(_predictors)).Sample(
            (past, predictor) => AssertConsistent(past, predictor.Predict(past, Now)!), iter: 10_000, threads: 1);
    }

    [Fact]
    public void No_figures_of_a_customer_without_an_order_contradict_each_other() =>
        Gen.Select(Gen.Double[0, 1], Gen.Double[0, 1], Pick(_predictors)).Sample(
            (soon, later, predictor) => AssertConsistent(new([], []), predictor.PredictFirstOrder(soon, later)),
            iter: 2_000,
            threads: 1);

    [Theory]
    [InlineData(0, 0.15)]
    [InlineData(1, 0.25)]
    public void The_values_add_up_to_the_next_year_and_their_intervals_cover_it(int predictor, double maxError)
    {
        var all = Array.ConvertAll(_shop, past => (
            Curve: _predictors[predictor].Predict(past, Now)!,
            Spent: past.Orders.Where(order => order.AtMs >= Now).Sum(order => order.Value)));
        var covered = all.Count(
            one => one.Curve.SpendInterval(365) is var (low, high) && one.Spent >= low && one.Spent <= high);

        Assert.Equal(1, all.Sum(one => one.Curve.ExpectedSpend(365)) / all.Sum(one => one.Spent), maxError);
        Assert.InRange(covered / (double)all.Length, 0.75, 0.95);
    }

    [Theory]
    [InlineData(8, 0.5, 6, 9)]
    [InlineData(8, 6, 1, 4)]
    [InlineData(28, 2, 22, 30)]
    [InlineData(28, 25, 2, 8)]
    [InlineData(60, 55, 3, 12)]
    [InlineData(60, 3, 48, 62)]
    public void A_regular_customer_is_expected_after_their_usual_interval(int gap, double since, int min, int max) =>
        Assert.All(_predictors[..3], predictor =>
            Assert.InRange(predictor.Predict(Regular(16, gap, since, 5_000), Now)!.DaysUntilNextOrder ?? 0, min, max));

    [Fact]
    public void A_new_customers_year_is_worth_about_four_quarters_at_most() => Assert.All(
        _predictors[..4].Select(predictor => predictor.Predict(Regular(1, 1, 15, 2_190), Now)!),
        curve => Assert.InRange(curve.ExpectedSpend(365) / curve.ExpectedSpend(90), 1.5, 4.3));

    [Fact]
    public void A_customer_who_returned_everything_is_worth_less_than_one_order() => Assert.All(
        _predictors[..4],
        predictor => Assert.InRange(predictor.Predict(Regular(4, 20, 5, 0), Now)!.ExpectedSpend(365), 0, 4_000));

    [Fact]
    public void A_customer_who_orders_without_visiting_is_judged_by_their_orders()
    {
        static CustomerActivity AddVisits(CustomerActivity past) =>
            past with { Visits = [.. past.Orders.Select(order => new CustomerVisit(order.AtMs, order.AtMs, 3, 1, 0))] };
        var model = new CustomerTrainingConfig { Origins = 1 }.Fit(Array.ConvertAll(_shop, AddVisits), Now);
        var (predictor, inStore) = (new CustomerPredictor(_repeats, new(model, model)), Regular(3, 30, 20, 5_000));

        var expected = _predictors[1].Predict(inStore, Now)!.Active;
        Assert.Equal(expected, predictor.Predict(inStore, Now)!.Active);
        Assert.Empty(predictor.Explain(inStore, Now));
        Assert.NotEqual(expected, predictor.Predict(AddVisits(inStore), Now)!.Active);
    }

    [Fact]
    public void Neither_later_orders_nor_a_gap_after_the_history_change_the_fit()
    {
        var known = Array.ConvertAll(
            _shop, past => past with { Orders = Array.FindAll(past.Orders, order => order.AtMs < Now) });

        Assert.Equivalent(_repeats, RepeatModel.Fit(known, Now));
        Assert.Equal(_repeats.Timing, RepeatModel.Fit(known, Now + (200 * Day)).Timing);
    }

    private static void AssertConsistent(CustomerActivity past, CustomerCurve curve)
    {
        var now = DateTimeOffset.FromUnixTimeMilliseconds(Now);
        var stored = CustomerScores.From("c", null, past, curve, now);
        var all = PredictionResponses.From(stored, curve, []);
        var next = all.NextOrder?.DayNumber - DateOnly.FromDateTime(now.UtcDateTime).DayNumber ?? int.MaxValue;

        AssertAscending(0, all.BuysWithin30Days, all.BuysWithin90Days, all.Active, Math.Min(1, all.ExpectedOrders));
        AssertAscending(0, all.TypicalSpend, all.ExpectedSpend, all.LifetimeValue, (9 * all.ExpectedSpend) + 9);
        AssertAscending(0, all.LifetimeValueLow, all.LifetimeValue, all.LifetimeValueHigh);
        AssertAscending([.. all.Curve.Select(point => point.Buys)]);
        AssertAscending([.. all.Curve.Select(point => (double)point.Spend)]);
        AssertAscending([.. all.Curve.Select(point => point.Orders)]);
        Assert.Equal(1, all.Leaves + all.BuysWithin90Days, 1e-9);
        Assert.Equal((stored.ExpectedSpend, stored.LifetimeValue), (all.ExpectedSpend, all.LifetimeValue));
        Assert.True(next >= 1 && (all.TypicalSpend == 0 || all.BuysWithin90Days >= 0.5));
        Assert.All(all.Curve, point => Assert.True(next <= point.Days ? point.Buys >= 0.5 : point.Buys <= 0.5));
        Assert.All(all.Curve, point => AssertAscending(point.Buys, point.Orders, point.Days));
    }

    private static void AssertAscending(params double[] values)
    {
        if (!values.Zip(values.Skip(1)).All(pair => pair.First <= pair.Second))
        {
            Assert.Fail($"Not ascending: {string.Join(", ", values)}");
        }
    }

    private static Gen<T> Pick<T>(T[] items) => Gen.Int[0, items.Length - 1].Select(at => items[at]);

    private static CustomerOrder Order(double daysAgo, double value) => new(Now - (long)(daysAgo * Day), value, 1, 1);

    private static CustomerActivity Regular(int orders, int gap, double since, double value) =>
        new([.. Enumerable.Range(1, orders).Select(at => Order(since + (gap * (orders - at)), value))], []);

    private static CustomerModel Train(int days) =>
        new CustomerTrainingConfig { Days = days, Origins = 2 }.Fit(_shop, Now);

    private static CustomerActivity[] CreateShop(double meanStayDays)
    {
        var random = new Random(1);
        return [.. Enumerable.Range(0, 1_500).Select(_ => new CustomerActivity([.. CreateOrders()], []))];

        IEnumerable<CustomerOrder> CreateOrders()
        {
            var (first, gap) = (random.Next(1, 800), 50 / Draw());
            var last = Math.Max(-365, first - (meanStayDays * Draw()));
            for (double ago = first; ago >= last; ago -= gap * Draw())
            {
                yield return Order(ago, random.Next(2_000, 8_000));
            }
        }

        double Draw() => -Math.Log(1 - random.NextDouble());
    }
}
