using Ecom.Algorithms.Customers;
using MathNet.Numerics;

namespace Ecom.UnitTests.Algorithms.Customers;

/// <summary>Checks the models against published CDNOW figures and against cohorts with known parameters.</summary>
public sealed class LifetimeModelTests
{
    private const double Weeks = 39;
    private static readonly BetaGeometricModel _betaGeometric = new([0.243, 4.414, 0.793, 2.426], 0, 0);
    private static readonly ParetoModel _pareto = new([0.5534, 10.5802, 0.6061, 11.6562], Weeks, 0);

    // Fader, Hardie and Lee 2005, and the note on P(alive) of Fader and Hardie 2008.
    [Fact]
    public void Published_customers_get_the_published_figures()
    {
        Assert.Equal(1.226, _betaGeometric.ExpectedPurchases(new PurchaseHistory(2, 30.43, 38.86), Weeks), 0.001);
        Assert.Equal(0.9979, _pareto.ProbabilityAlive(new PurchaseHistory(26, 30.86, 31)), 0.0001);
    }

    [Fact]
    public void A_one_time_buyer_is_alive_in_only_one_of_the_models()
    {
        var once = new PurchaseHistory(0, 0, Weeks);

        Assert.Equal(1, _betaGeometric.ProbabilityAlive(once));
        Assert.InRange(_pareto.ProbabilityAlive(once), 0.1, 0.6);
    }

    [Fact]
    public void Expected_purchases_fall_each_week_as_customers_churn()
    {
        var history = new PurchaseHistory(3, 20, 30);
        foreach (var model in (ILifetimeModel[])[_betaGeometric, _pareto])
        {
            var rates = Enumerable.Range(1, 20)
                .Select(week => model.ExpectedPurchases(history, week) - model.ExpectedPurchases(history, week - 1))
                .ToArray();

            Assert.True(rates.Zip(rates.Skip(1)).All(pair => pair.First > pair.Second && pair.Second > 0));
            Assert.InRange(rates[0], 0.02, 0.2);
        }
    }

    [Fact]
    [Trait("Category", "Slow")]
    public void A_fit_predicts_the_later_purchases_of_a_cohort()
    {
        var (histories, later) = Cohort(seed: 5, customers: 4_000, leaves: true);
        foreach (var model in FitAll(histories))
        {
            var expected = histories.Sum(history => model.ExpectedPurchases(history, Weeks));

            Assert.Null(model.FitError);
            Assert.InRange(expected / later, 0.9, 1.1);
        }
    }

    [Fact]
    [Trait("Category", "Slow")]
    public void Without_churn_each_fit_reports_that_it_is_degenerate()
    {
        var (histories, _) = Cohort(seed: 5, customers: 500, leaves: false);

        Assert.All(FitAll(histories), model => Assert.Contains("no customer ever leaves", model.FitError));
    }

    [Fact]
    public void Without_repeat_purchases_there_is_no_model()
    {
        PurchaseHistory[] histories = [new(0, 0, 3), new(0, 0, 9)];

        Assert.Throws<ArgumentException>(() => BetaGeometricModel.Fit(histories, leavesAfterFirst: true));
        Assert.Throws<ArgumentException>(() => ParetoModel.Fit(histories));
        Assert.Throws<ArgumentException>(() => SpendModel.Fit([(0, 0)]));
    }

    [Fact]
    public void Purchases_on_the_same_day_count_as_one() =>
        Assert.Equal(new PurchaseHistory(2, 2, 4), PurchaseHistory.FromDays([114, 100, 107, 107, 100], 128, 7));

    [Theory]
    [InlineData(0.5, 0.57236494292470008707)]
    [InlineData(1, 0)]
    [InlineData(10.5, 13.940625219403763)]
    [InlineData(171, 706.57306224578734)]
    public void The_gamma_function_is_exact(double x, double expected) =>
        Assert.Equal(expected, SpecialFunctions.GammaLn(x), 1e-12 * Math.Max(1, expected));

    private static ILifetimeModel[] FitAll(PurchaseHistory[] histories) =>
    [
        BetaGeometricModel.Fit(histories, leavesAfterFirst: false),
        BetaGeometricModel.Fit(histories, leavesAfterFirst: true),
        ParetoModel.Fit(histories),
    ];

    // Customers begin in the first 12 weeks, buy at rates around 0.15 a week, and may leave after each purchase.
    private static (PurchaseHistory[] Histories, int Later) Cohort(int seed, int customers, bool leaves)
    {
        var random = new Random(seed);
        double Exponential() => -Math.Log(1 - random.NextDouble());
        var (histories, later) = (new PurchaseHistory[customers], 0);
        for (var customer = 0; customer < customers; customer++)
        {
            var (rate, leaving) = (0.15 * Exponential(), leaves ? 0.4 * random.NextDouble() : 0);
            var (age, repeats, last) = (Weeks - (12 * random.NextDouble()), 0, 0.0);
            for (var at = Exponential() / rate;
                at < age + Weeks && random.NextDouble() >= leaving;
                at += Exponential() / rate)
            {
                (repeats, last, later) = at <= age ? (repeats + 1, at, later) : (repeats, last, later + 1);
            }

            histories[customer] = new PurchaseHistory(repeats, last, age);
        }

        return (histories, later);
    }
}
