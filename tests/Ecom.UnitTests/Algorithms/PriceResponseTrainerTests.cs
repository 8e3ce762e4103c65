using System.Globalization;
using Ecom.Forecasting.Algorithms.Pricing;

namespace Ecom.UnitTests.Algorithms;

[Trait("Category", "Slow")]
public sealed class PriceResponseTrainerTests
{
    private const int Days = 336;

    private readonly Random _chance = new(7);

    [Fact]
    public void Elasticities_are_recovered_within_their_reported_uncertainty()
    {
        var learning = new PriceResponseTrainer();
        var truth = new Dictionary<string, double>();
        for (var product = 0; product < 200; product++)
        {
            var elasticity = -1.5 - (product % 4 * 0.5);
            truth.Add($"p{product}", elasticity);
            Add(learning, $"p{product}", $"c{product % 4}", 0.5 + (product % 7), elasticity);
        }

        var found = learning.Fit();

        var within = truth.Average(one =>
        {
            var response = found.Find(one.Key, null)!;
            return Math.Abs(response.Elasticity - one.Value) <= 1.96 * response.Deviation ? 1.0 : 0.0;
        });
        Assert.InRange(within, 0.9, 1);
        Assert.InRange(truth.Average(one => Math.Abs(found.Find(one.Key, null)!.Elasticity - one.Value)), 0, 0.25);
        Assert.Equal(-1.5, found.Find("new", "c0")!.Elasticity, 0.3);
        Assert.Equal(-3, found.Find("new", "c3")!.Elasticity, 0.3);
        Assert.Equal(0, found.Find("new", "c3")!.OwnShare);
    }

    [Fact]
    public void No_elasticity_is_estimated_without_price_changes()
    {
        var learning = new PriceResponseTrainer();
        double[] units = [.. Enumerable.Range(0, Days).Select(day => (double)(day % 3))];
        learning.Add("p", "c", units, [.. units.Select(_ => 1.0)]);

        Assert.Null(learning.Fit().Find("p", "c"));
        Assert.Null(PriceResponses.None.Find("p", "c"));
    }

    [Fact]
    public void Growth_during_a_price_decline_is_not_attributed_to_the_price()
    {
        var learning = new PriceResponseTrainer();
        double[] units = [.. Enumerable.Range(0, Days).Select(day => 1.0 + (day / 28))];
        double[] prices = [.. Enumerable.Range(0, Days).Select(day => 1 - (day / 56 * 0.05))];
        learning.Add("p", "c", units, prices);

        Assert.Null(learning.Fit().Find("p", "c"));
    }

    [Fact]
    public void The_effect_of_advertising_is_separated_from_that_of_the_price()
    {
        var learning = new PriceResponseTrainer();
        for (var product = 0; product < 56; product++)
        {
            var (units, prices, promoted) = (new double[Days], new double[Days], new bool[Days]);
            for (var day = 0; day < Days; day++)
            {
                // Promotions of 10 to 40 % every four weeks, and another list price every eight.
                var at = day + product;
                promoted[day] = at % 28 < 5;
                prices[day] = promoted[day] ? 0.9 - (at / 28 % 4 * 0.1) : at % 56 < 28 ? 1 : 1.1;
                units[day] = Poisson(3 * (promoted[day] ? 1.5 : 1) * Math.Pow(prices[day], -2));
            }

            learning.Add($"p{product}", null, units, prices, promoted);
        }

        var found = learning.Fit().Find("p1", null)!;

        Assert.Equal(-2, found.Elasticity, 0.3);
        Assert.Equal(1.5, found.Advertising, 0.15);
        Assert.Equal(1.5 * Math.Pow(0.8, -2), found.FactorAt(0.8, isPromoted: true), 0.3);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(5)]
    public void Prices_that_all_move_together_are_not_mistaken_for_traffic(int products)
    {
        var learning = new PriceResponseTrainer();
        double[] prices = [.. Enumerable.Range(0, 140).Select(day => 0.85 + (day / 10 * 3 % 4 * 0.12))];
        for (var product = 0; product < products; product++)
        {
            learning.Add($"p{product}", "c", [.. prices.Select(price => Poisson(10 * Math.Pow(price, -4)))], prices);
        }

        Assert.Equal(-4, learning.Fit().Find("p0", "c")!.Elasticity, 0.5);
    }

    [Theory]
    [InlineData(2, 10, false)]
    [InlineData(5, 10, true)]
    [InlineData(2, 2, true)]
    [InlineData(5, 2, false)]
    public void A_yearly_peak_is_not_attributed_to_the_sale_that_comes_with_it(int peak, int reduced, bool isPromoted)
    {
        var learning = new PriceResponseTrainer();
        for (var product = 0; product < 10; product++)
        {
            bool[] sale =
                [.. Enumerable.Range(0, 1095).Select(day => product < reduced && day % 365 is > 300 and < 325)];
            learning.Add(
                $"p{product}",
                "c",
                [.. sale.Select(isOn => Poisson(isOn ? 5 * peak : 5))],
                [.. sale.Select(isOn => isOn ? 0.8 : 1)],
                isPromoted ? sale : []);
        }

        Assert.Null(learning.Fit().Find("p0", "c"));
    }

    [Fact]
    public void A_markdown_at_the_end_of_a_life_does_not_hide_the_effect_of_the_price()
    {
        var learning = new PriceResponseTrainer();
        for (var product = 0; product < 20; product++)
        {
            Add(learning, $"p{product}", "c", 3, -2);
            int[] left = [.. Enumerable.Range(0, Days).Select(day => 150 + product - day)];
            learning.Add(
                $"old{product}",
                "c",
                [.. left.Select(days => Poisson(Math.Clamp(days / 20.0, 0, 3) * (days < 25 ? 2 : 1)))],
                [.. left.Select(days => days < 25 ? 0.7 : 1)]);
        }

        Assert.Equal(-2, learning.Fit().Find("old0", "c")!.Elasticity, 0.4);
    }

    [Theory]
    [InlineData(-0.8, 0.7)]
    [InlineData(-2.5, 0.7)]
    [InlineData(-2.5, 0.85)]
    public void Fading_demand_is_not_taken_for_a_weak_response(double elasticity, double reduced)
    {
        var learning = new PriceResponseTrainer();
        learning.Add("steady", null, [.. Enumerable.Repeat(50_000.0, Days)], [.. Enumerable.Repeat(1.0, Days)]);
        for (var cut = 100; cut < 300; cut += 2)
        {
            double[] prices = [.. Enumerable.Range(0, Days).Select(day => day < cut ? 1 : reduced)];
            var means = prices.Select((price, day) =>
                200 * Math.Exp(-0.015 * Math.Max(0, day - cut + 40)) * Math.Pow(price, elasticity));
            learning.Add($"p{cut}", null, [.. means.Select(Poisson)], prices);
        }

        Assert.Equal(elasticity, learning.Fit().Find("p200", null)!.Elasticity, 0.2);
    }

    private void Add(PriceResponseTrainer learning, string product, string category, double level, double elasticity)
    {
        var (units, shop, prices) = (new double[Days], new double[Days], new double[Days]);
        for (var day = 0; day < Days; day++)
        {
            // A one-week sale every two months, in a different week for each product.
            shop[day] = 80 + (20 * Math.Sin(day / 58.0));
            prices[day] = (day + (int.Parse(product[1..], CultureInfo.InvariantCulture) * 9)) % 56 < 7 ? 0.75 : 1;
            units[day] = Poisson(level * shop[day] / 80 * Math.Pow(prices[day], elasticity));
        }

        learning.Add(product, category, units, prices);
    }

    private int Poisson(double mean)
    {
        var (count, product) = (0, _chance.NextDouble());
        for (var limit = Math.Exp(-mean); product > limit; count++)
        {
            product *= _chance.NextDouble();
        }

        return count;
    }
}
