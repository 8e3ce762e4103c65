using Ecom.Algorithms.Customers;

namespace Ecom.UnitTests.Algorithms.Customers;

[Trait("Category", "Slow")]
public sealed class FirstOrderModelTests
{
    private const long Day = 86_400_000;
    private const long Now = 1_000 * Day;

    [Theory]
    [InlineData(0.001)]
    [InlineData(0.005)]
    public void The_probabilities_match_the_rate_of_the_shop(double dailyRate)
    {
        var shop = CreateShop(dailyRate);

        var (within30, within90) = FirstOrderModel.Fit(shop, Now).Predict(shop[50], Now);

        Assert.InRange(within30 / (1 - Math.Exp(-30 * dailyRate)), 0.8, 1.2);
        Assert.InRange(within90 / (1 - Math.Exp(-90 * dailyRate)), 0.75, 1.25);
    }

    [Fact]
    public void People_who_became_known_by_ordering_change_nothing()
    {
        var shop = CreateShop(0.001);
        var buyers = Enumerable.Range(1, 90).Select(ago => Now - (ago * Day))
            .Select(at => new Prospect(at, Now - (200 * Day), [new(at - (3 * Day), at, 5, 2, 0)], at));

        Assert.Equal(FirstOrderModel.Fit(shop, Now).Weights, FirstOrderModel.Fit([.. shop, .. buyers], Now).Weights);
    }

    [Fact]
    public void A_shop_that_reports_only_buyers_gets_the_documented_prior()
    {
        var model = FirstOrderModel.Fit(CreateShop(0.005).Where(one => one.FirstOrderMs < Now), Now);

        Assert.Equal(0.036, model.Predict(new(Now, Now, []), Now).Within30, 3);
        Assert.Equal(0.30, model.Predict(new(Now, Now, [new(Now - 1, Now - 1, 2, 1, 0)]), Now).Within30, 2);
        Assert.Equal(0.009, model.Predict(new(null, Now - (365 * Day), []), Now).Within30, 3);
    }

    private static Prospect[] CreateShop(double dailyRate) =>
    [
        .. from at in Enumerable.Range(0, 2_000)
           let known = Now - ((100 + (at * 37 % 100)) * Day)
           select new Prospect(known, known, [], known - (long)(Math.Log((at + 0.5) / 2_000) / dailyRate * Day)),
    ];
}
