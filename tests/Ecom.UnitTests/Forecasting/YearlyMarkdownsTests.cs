using Ecom.Api.Forecasting;
using Ecom.Forecasting.Histories;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Sales;
using Ecom.Forecasting.Seasons;

namespace Ecom.UnitTests.Forecasting;

public sealed class YearlyMarkdownsTests
{
    [Theory]
    [InlineData(2024, 0.7)]
    [InlineData(2025, 1)]
    [InlineData(2024, 0.7, 60, 1_000)]
    [InlineData(2024, 0.7, 60, 1_100)]
    [InlineData(2024, 0.7, 300, 800)]
    [InlineData(2024, 1, 60, 800)]
    [InlineData(2024, 1, 220, 1_000)]
    public void A_markdown_that_has_recurred_is_expected_unless_a_plan_replaces_it(
        int firstYear, double inAugust, int plannedDay = 0, int price = 0)
    {
        DateOnly[] days = [.. Enumerable.Range(0, 1_096).Select(new DateOnly(2024, 1, 1).AddDays)];
        var (past, coming) = (days[..731], days[731..]);
        var reduced = past.Where(day => day.Month == 8 && day.Year >= firstYear);
        var plan = new PlannedPrice
        {
            ProductId = "hat",
            FirstDay = coming[plannedDay],
            Price = price,
            UpdatedAt = default,
            UpdatedBy = "planner",
        };
        PlannedPrice[] plans = price > 0 ? [plan] : [];
        var product = new ProductHistory(
            ProductSales.None("hat"),
            DemandSeries.Empty with { Days = past },
            new ProductPrices { ProductId = "hat", Category = "Hats", Price = 1_000, Planned = plans },
            Supply: null,
            Corrections: []);

        var ratios = YearlyMarkdowns.GetRatios(
            product, new SalesCalendar([], reduced.ToDictionary(day => ("Hats", day), _ => 0.7)), coming);

        Assert.Equal(1, ratios?[160] ?? 1, 6);
        Assert.Equal(inAugust, ratios?[226] ?? 1, 6);
    }
}
