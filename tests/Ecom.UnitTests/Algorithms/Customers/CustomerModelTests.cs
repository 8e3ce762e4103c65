using Ecom.Algorithms.Customers;
using Ecom.Algorithms.Trees;

namespace Ecom.UnitTests.Algorithms.Customers;

/// <summary>
/// Uses a shop in which a third of the customers spend 100 about every 20 days, and the others buy once a year.
/// </summary>
[Trait("Category", "Slow")]
public sealed class CustomerModelTests
{
    private const long Day = 86_400_000;
    private const long Now = 250 * Day;
    private static readonly CustomerTrainingConfig _config = new() { Days = 30, Origins = 3 };
    private static readonly CustomerOrder[][] _shop = [.. Enumerable.Range(0, 900).Select(CreateOrders)];
    private static readonly CustomerModel _model = Fit(_shop);

    [Fact]
    public void A_frequent_buyer_is_predicted_to_return_with_reasons()
    {
        var (often, seldom) = (_model.Score(_shop[0], [], Now)!, _model.Score(_shop[1], [], Now)!);

        Assert.InRange(often.Buys, 0.6, 0.95);
        Assert.InRange(seldom.Buys, 0.01, 0.25);
        Assert.All(often.WhyBuys, reason => Assert.True(reason.Weight > 0, reason.ToString()));
        Assert.Equal(3, often.WhyBuys.DistinctBy(reason => reason.Name).Count());
    }

    [Fact]
    public void Probabilities_and_means_add_up_to_the_actual_outcomes()
    {
        var forecasts = _shop.Select(orders => _model.Score(orders, [], Now)!).ToArray();
        var later = _shop.Select(orders => orders.Where(order => order.AtMs is >= Now and < Now + (30 * Day)).ToArray())
            .ToArray();

        Assert.InRange(forecasts.Sum(one => one.Buys) / later.Count(orders => orders.Length > 0), 0.85, 1.15);
        Assert.InRange(
            forecasts.Sum(one => one.MeanSpend) / later.Sum(orders => orders.Sum(order => order.Value)), 0.8, 1.2);
    }

    [Fact]
    public void Later_events_change_neither_model_nor_score()
    {
        CustomerOrder[][] known = [.. _shop.Select(orders => orders.Where(order => order.AtMs < Now).ToArray())];

        Assert.Equal(_model.ToBytes(), Fit(known).ToBytes());
        Assert.Equal(_model.Score(known[0], [], Now)!.Buys, _model.Score(_shop[0], [], Now)!.Buys);
        Assert.Null(_model.Score(_shop[0], [], _shop[0][0].AtMs));
    }

    [Fact]
    public void A_model_round_trips_through_serialization()
    {
        var bytes = _model.ToBytes();
        var before = _model.Score(_shop[4], [], Now)!;
        var after = CustomerModel.FromBytes(bytes).Score(_shop[4], [], Now)!;

        Assert.Equal((before.Buys, before.MeanSpend), (after.Buys, after.MeanSpend));
        Assert.Throws<InvalidDataException>(() => CustomerModel.FromBytes(bytes[..^9]));
        Assert.Throws<InvalidDataException>(() => CustomerModel.FromBytes([1, 2, 3]));
    }

    [Fact]
    public void Ten_customers_are_too_few()
    {
        var tooFew = Assert.Throws<CustomerDataException>(() => Fit(_shop[..10]));

        Assert.StartsWith("Too few customers to learn from: 10 ", tooFew.Message);
        Assert.Throws<CustomerDataException>(() => Fit([]));
    }

    // Customers who visit order within the month and the others do not. Both groups have the same order history.
    [Fact]
    public void Visits_add_signal_beyond_orders_and_count_only_once_they_are_known()
    {
        CustomerActivity[] shop = [.. Enumerable.Range(0, 900).Select(CreateVisitor)];
        var model = _config.Fit(shop, Now);
        var last = Now - Day;
        CustomerVisit[] visited = [new(last, last, 5, 1, 1)];
        double Buys(params CustomerVisit[] visits) => model.Score(shop[1].Orders, visits, Now)!.Buys;

        Assert.True(Buys(visited) > 2 * Buys(), $"{Buys(visited)} {Buys()}");
        Assert.Equal(Buys(), Buys(visited[0] with { KnownMs = Now + Day }));
        Assert.Equal(Buys(), Buys(visited[0] with { AtMs = Now }));
        Assert.Equal(Buys(visited), CustomerModel.FromBytes(model.ToBytes()).Score(shop[1].Orders, visited, Now)!.Buys);
        Assert.Equal(CustomerRow.OrderFeatureCount, _model.Width);
    }

    // Twice as many orders a day in the last 60 days of a year: the same days a year later are as busy.
    [Fact]
    public void A_season_is_known_from_the_year_before()
    {
        long[] orders = [.. Enumerable.Range(0, 700).SelectMany(
            day => Enumerable.Repeat(day * Day, day % 364 >= 304 ? 20 : 10))];
        var season = new Season(orders, 660 * Day);

        Assert.InRange(season.GetIndex(668 * Day, 50), 1.6, 1.8);
        Assert.InRange(season.GetIndex(500 * Day, 50), 0.9, 0.97);
        Assert.InRange(new Season(orders, 330 * Day).GetIndex(330 * Day, 20), 1.2, 1.6);
    }

    // The same number of orders each day from January to August.
    [Fact]
    public void The_first_Christmas_of_a_shop_is_expected_to_be_as_busy_as_that_of_others()
    {
        var season = new Season([.. Enumerable.Range(0, 240).Select(day => day * Day)], 240 * Day);

        Assert.Equal(season.GetIndex(100 * Day, 50), season.GetIndex(240 * Day, 30), 9);
        Assert.Equal(1.19 / 0.94, season.GetIndex(273 * Day, 90) / season.GetIndex(100 * Day, 50), 9);
    }

    private static CustomerModel Fit(CustomerOrder[][] shop) =>
        _config.Fit([.. shop.Select(orders => new CustomerActivity(orders, []))], Now);

    // Every customer has one old order. In some months they visit, and order a week later.
    private static CustomerActivity CreateVisitor(int customer)
    {
        var random = new Random(customer);
        var (orders, visits) = (new List<CustomerOrder> { new((10 + (customer % 5)) * Day, 100, 1, 1) },
            new List<CustomerVisit>());
        for (var month = 60; month < 250; month += 30)
        {
            if (random.Next(3) == 0)
            {
                var at = (month + random.Next(20)) * Day;
                visits.Add(new CustomerVisit(at, at, 4, 1, 0));
                orders.Add(new CustomerOrder(at + (7 * Day), 100, 1, 1));
            }
        }

        return new CustomerActivity([.. orders], [.. visits]);
    }

    private static CustomerOrder[] CreateOrders(int customer)
    {
        var random = new Random(customer);
        var gap = customer % 3 == 0 ? 20 : 350;
        var orders = new List<CustomerOrder>();
        for (var day = 100 * random.NextDouble(); day < 300; day -= gap * Math.Log(1 - random.NextDouble()))
        {
            orders.Add(new CustomerOrder((long)(day * Day), 80 + (40 * random.NextDouble()), 2, 3));
        }

        return [.. orders];
    }
}
