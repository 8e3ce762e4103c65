using Ecom.Api.Forecasting;
using Ecom.Forecasting.Advice;
using Ecom.Forecasting.Prices;

namespace Ecom.UnitTests.Forecasting;

/// <summary>A product at 19.95 that costs 10.00. Its price is best at an elasticity of -2.</summary>
public sealed class PriceAdvisorTests
{
    private static readonly Offer _offer = new()
    {
        Variants = [new ProductPrices { ProductId = "tea", Price = 1995, MinTried = 1400, MaxTried = 2100 }],
        Cost = 1000,
        Units = 1000,
        Deviation = 0.2,
        Rules = new() { Endings = [95] },
    };

    [Theory]
    [InlineData(-1.0, 0.2, null, "raise", 2195, "tried_prices")]
    [InlineData(-1.0, 0.2, 2000, "raise", 2095, "market")]
    [InlineData(-1.0, 0.2, 1500, "keep", 1995, "market")]
    [InlineData(-2.0, 0.2, null, "keep", 1995, null)]
    [InlineData(-2.3, 0.1, null, "lower", 1795, null)]
    [InlineData(-5.0, 0.2, null, "lower", 1695, "max_change")]
    [InlineData(-5.0, 0.2, 2100, "lower", 1895, "market")]
    [InlineData(-1.6, 0.9, null, "test", 1995, "min_chance")]
    [InlineData(null, 0, null, "test", 1995, null)]
    public void Advice_names_the_limit_that_applied(
        double? elasticity, double deviation, int? market, string action, long price, string? limit)
    {
        var advice = Advise(_offer with { Elasticity = elasticity, Deviation = deviation, MarketPrice = market });

        Assert.Equal((action, price, limit), (advice.Action, advice.AdvisedPrice, advice.Limit));
    }

    [Fact]
    public void Nobody_is_asked_for_the_cost_of_a_product_that_no_longer_sells() => Assert.EndsWith(
        "It is not expected to sell in the next 28 days.",
        Advise(_offer with { Cost = null, Units = 0 }).Reason,
        StringComparison.Ordinal);

    [Fact]
    public void A_reduction_needs_margin_and_stock()
    {
        var elastic = _offer with { Elasticity = -5 };
        var floored = Advise(elastic with { Rules = new() { MinMargin = 0.45, Endings = [49, 99] } });

        Assert.Equal((1849, "min_margin"), (floored.AdvisedPrice, floored.Limit));
        Assert.Equal("stock", Advise(elastic with { IsShort = true }).Limit);
    }

    [Theory]
    [InlineData(499, 519)]
    [InlineData(1295, 1345)]
    [InlineData(2595, 2695)]
    public void By_default_a_price_keeps_its_ending(long today, long raised) =>
        Assert.Equal(raised, new PriceRules().Round(today, 1.04 * today));

    // A clear result takes about five years at 30 units in 28 days, and a year and a half at 100.
    [Theory]
    [InlineData(3, "keep")]
    [InlineData(30, "keep")]
    [InlineData(100, "test")]
    public void No_test_is_advised_if_a_clear_result_would_take_over_two_years(double units, string action) =>
        Assert.Equal(action, Advise(_offer with { Units = units }).Action);

    [Theory]
    [InlineData(0, "keep")]
    [InlineData(75, "test")]
    public void A_test_has_to_fit_into_the_season(double later, string action) =>
        Assert.Equal(action, Advise(_offer with { Units = 100, LaterUnits = later }).Action);

    [Fact]
    public void A_test_respects_the_competitors() =>
        Assert.InRange(Advise(_offer with { MarketPrice = 1500 }).Test!.Price, 1596, 1895);

    [Fact]
    public void The_chance_is_that_of_an_elasticity_beyond_the_break_even_point()
    {
        var breakEven = Math.Log(995.0 / 1195) / Math.Log(2195.0 / 1995);

        Assert.Equal(0.841, (_offer with { Elasticity = breakEven + 0.2 }).GetChance(2195), 0.001);
    }

    [Fact]
    public void One_test_stands_for_the_untried_prices_of_a_category()
    {
        var (cup, mug, pen) = (Untried("cup", "Kitchen", 50), Untried("mug", "Kitchen", 90), Untried("pen", null, 70));
        var tested = mug with { WasTested = true, Variants = [mug.Variants[0] with { MaxTried = 2400 }] };

        Assert.Equal([("keep", null), ("test", null), ("test", null)], AdviseAll(cup, mug, pen));
        Assert.Equal([("keep", null), ("keep", null)], AdviseAll(cup with { PlanKind = "test" }, mug));
        Assert.Equal([("raise", 0.9), ("raise", 0.99), ("test", null)], AdviseAll(cup, tested, pen));
        Assert.Equal([("raise", 0.75)], AdviseAll(cup with { Rules = new() { MinChance = 0.75 } }));

        // A test whose price the shop never charged shows nothing.
        Assert.Equal([("keep", null), ("test", null)], AdviseAll(cup, mug with { WasTested = true }));

        static (string, double?)[] AdviseAll(params Offer[] offers) =>
            [.. CategoryTests.Assign(offers).Select(Advise).Select(one => (one.Action, one.ChanceOfGain))];
    }

    private static Offer Untried(string id, string? category, double units) => _offer with
    {
        Variants = [new ProductPrices { ProductId = id, Category = category, Price = 2000 }],
        Units = units,
        Elasticity = -1,
    };

    private static PriceAdvice Advise(Offer offer) => new PriceAdvisor(offer).Advise();
}
