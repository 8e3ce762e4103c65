using Ecom.Forecasting.Algorithms.Inventory;

namespace Ecom.UnitTests.Algorithms.Inventory;

public sealed class ReturnModelTests
{
    [Fact]
    public void Sales_whose_returns_are_not_yet_due_do_not_lower_the_rate()
    {
        var dress = Sell(new("dress"), days: 15, rate: 0.5);

        var model = ReturnModel.Learn([dress])["dress"];

        Assert.Equal(1.0 / 6, dress.Returned / dress.Sold, 0.001);
        Assert.Equal(0.5, model.Rate, 0.005);
        Assert.Equal(10, model.MeanDelay, 0.001);
        Assert.Equal(Enumerable.Repeat(40.0, 10), model.GetOutlook(dress).Due.Select(units => Math.Round(units)));
    }

    [Theory]
    [InlineData("wrap", "Dresses", 0.6)]
    [InlineData("new", "Dresses", 0.45)]
    [InlineData("new", "Hats", 0.3)]
    [InlineData("new", "Soap", 0)]
    public void A_new_product_follows_its_group_category_or_shop(string group, string category, double rate)
    {
        var models = ReturnModel.Learn(
        [
            Sell(new("wrap-s", "wrap", "Dresses"), 100, 0.6),
            Sell(new("maxi", null, "Dresses"), 100, 0.3),
            Sell(new("soap", null, "Soap"), 100, 0),
            Sell(new("wrong", "wrap", "Dresses") { Excess = 9_000 }, 100, 1),
            new("new", group, category),
        ]);

        Assert.Equal(rate, models["new"].Rate, 0.005);
        Assert.Equal(0, models["wrong"].Rate);
    }

    // It sells 100 a day. Returns take ten days, and four in five can be sold again.
    private static ReturnHistory Sell(ReturnHistory history, int days, double rate)
    {
        for (var age = 0; age < days; age++)
        {
            history.AddSales(age, 100);
        }

        history.AddReturns(10, 100 * rate * (days - 10), 80 * rate * (days - 10));
        return history;
    }
}
