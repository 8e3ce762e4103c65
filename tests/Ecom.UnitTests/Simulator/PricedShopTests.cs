using Ecom.Lab.Simulations;

namespace Ecom.UnitTests.Simulator;

[Trait("Category", "Slow")]
public sealed class PricedShopTests
{
    private static readonly DateOnly _last = new(2026, 6, 30);

    private static readonly PricedShopOptions _busy = new()
    {
        Products = 40,
        Days = 210,
        UnitsPerDay = 8_000,
        Seed = 3,
    };

    [Fact]
    public void The_same_seed_gives_the_same_sales_and_another_seed_does_not()
    {
        var options = new PricedShopOptions { Products = 20, Days = 28, UnitsPerDay = 50 };

        var first = PricedShop.Generate(options, _last);

        Assert.Equal(Sales(first), Sales(PricedShop.Generate(options, _last)));
        Assert.NotEqual(Sales(first), Sales(PricedShop.Generate(options with { Seed = 2 }, _last)));

        static string Sales(PricedHistory shop) => string.Join(' ', shop.Products.SelectMany(one => one.Units));
    }

    [Fact]
    public void Demand_follows_list_prices_by_the_elasticity_that_is_given()
    {
        var shop = PricedShop.Generate(_busy, _last);

        // Compares the week after a change with the week before it, without promotions.
        var (expected, found) = (0.0, 0.0);
        foreach (var one in shop.Products)
        {
            for (var day = 7; day + 7 <= one.Units.Length; day++)
            {
                var change = Math.Log(one.ListPrices[day] / one.ListPrices[day - 1]);
                if (change != 0 && !IsPromoted(shop, one, day - 7, day + 6)
                    && one.ListPrices[day - 7] == one.ListPrices[day - 1]
                    && one.ListPrices[day + 6] == one.ListPrices[day])
                {
                    var response = one.Elasticity * change;
                    expected += response * response;
                    found += response * Math.Log(one.Units[day..(day + 7)].Sum() / one.Units[(day - 7)..day].Sum());
                }
            }
        }

        Assert.Equal(1, found / expected, 0.15);
        Assert.All(shop.Products, one => Assert.Equal(1, one.ListPrices[^1]));
    }

    [Fact]
    public void Promotions_have_the_combined_effect_of_their_price_and_advertising()
    {
        var shop = PricedShop.Generate(_busy, _last);

        // Compares the days of a promotion with the same weekdays a week earlier.
        var ratios = shop.Products.SelectMany(one => shop.Promotions
            .Where(promotion => promotion.Category == one.Product.Category)
            .Select(promotion => (
                Promotion: promotion,
                From: promotion.From.DayNumber - shop.FirstDay.DayNumber,
                To: promotion.Until.DayNumber - shop.FirstDay.DayNumber))
            .Where(days => days.From >= 7 && days.To < one.Units.Length
                && one.ListPrices[days.From - 7] == one.ListPrices[days.To]
                && !IsPromoted(shop, one, days.From - 7, days.To - 7))
            .Select(days => one.Units[days.From..(days.To + 1)].Sum()
                / one.Units[(days.From - 7)..(days.To - 6)].Sum()
                / (1.3 * Math.Pow(1 - days.Promotion.Discount, one.Elasticity)))).ToArray();

        Assert.True(ratios.Length > 10);
        Assert.Equal(1, Math.Exp(ratios.Average(Math.Log)), 0.1);
    }

    private static bool IsPromoted(PricedHistory shop, PricedProduct one, int from, int to) =>
        shop.Promotions.Any(promotion => promotion.Category == one.Product.Category
            && promotion.From <= shop.FirstDay.AddDays(to) && promotion.Until >= shop.FirstDay.AddDays(from));
}
