using Ecom.Api.Forecasting;
using Ecom.Forecasting;
using Ecom.Forecasting.Reorders;

namespace Ecom.UnitTests.Forecasting;

public sealed class StockReviewTests
{
    private static readonly DateOnly _today = new(2027, 1, 1);

    private static readonly ProductSupply _terms =
        new() { ProductId = "kettle", UpdatedAt = default, UpdatedBy = "test" };

    [Theory]
    [InlineData(0, 5, "out_of_stock", 0.0)]
    [InlineData(0, 0.01f, "out_of_stock", 0.0)]
    [InlineData(120, 5, "healthy", null)]
    public void No_stock_is_missing_long_before_a_season(int firstDay, float rate, string state, double? cover)
    {
        var review = Review(Create(0, day => day < firstDay ? 0.001f : rate));

        Assert.Equal((state, cover), (review.State, review.DaysOfCover));
    }

    // The one unit in stock lasts 100 days, and is below the safety stock.
    [Theory]
    [InlineData(39, 61, "healthy")]
    [InlineData(40, 60, "low")]
    [InlineData(120, -20, "low")]
    public void An_order_is_not_due_while_its_last_day_is_over_60_days_away(int leadTime, int lastDay, string state)
    {
        var review = Review(Create(1, _ => 0.01f) with { Supply = _terms with { LeadTimeDays = leadTime } });

        Assert.True(review.Order.Levels.ReorderPoint >= 1);
        Assert.Equal((_today.AddDays(lastDay), state, state == "low"), (review.OrderBy, review.State, review.IsDue));
        Assert.Equal(Math.Max(0, lastDay - 60), review.Product.Projection.Plan(365).Orders[0].Day);
    }

    [Fact]
    public void A_planners_own_terms_get_their_stock_early()
    {
        ProductSupply[] terms =
        [
            _terms with { LeadTimeDays = 39, ServiceLevel = 0.95 },
            _terms with { LeadTimeDays = 39, Policy = "base_stock", CoverDays = 0 },
            _terms with { LeadTimeDays = 39, LeadTimeDeviation = 10 },
        ];

        Assert.All(terms, own => Assert.True(Review(Create(1, _ => 0.01f) with { Supply = own }).IsDue));
    }

    [Fact]
    public void A_sold_out_product_that_is_not_worth_ordering_is_not_overdue()
    {
        var review = Review(Create(0, _ => 0.003f));

        Assert.Equal((false, null), (review.IsDue, review.OrderBy));
    }

    [Fact]
    public void An_empty_shelf_does_not_run_out_later()
    {
        var review = Review(Create(0, _ => 1) with { Deliveries = [new(default, _today, 24, Late: false)] });
        var trickle = Review(Create(0, day => day < 40 ? 0.002f : 0.02f));

        Assert.Equal(("out_of_stock", null), (review.State, review.RunsOutOn));
        Assert.Equal(("out_of_stock", null), (trickle.State, trickle.RunsOutOn));
    }

    private static StockReview Review(ProductStock product) => new(product.WithProjection(new ForecastingOptions()));

    private static ProductStock Create(int stock, Func<int, float> demand) => new()
    {
        ProductId = "kettle",
        Stock = stock,
        IsStocked = true,
        Today = _today,
        Outlook = new("kettle", _today.AddDays(-1), new([.. Enumerable.Range(0, 400).Select(demand)], 1, 0, 0)),
    };
}
