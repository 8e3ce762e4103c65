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

    // The three units in stock last 150 days, and are below the safety stock.
    [Theory]
    [InlineData(89, 61, "healthy")]
    [InlineData(90, 60, "low")]
    [InlineData(170, -20, "low")]
    public void An_order_is_not_due_while_its_last_day_is_over_60_days_away(int leadTime, int lastDay, string state)
    {
        var review = Review(Create(3, _ => 0.02f) with { Supply = _terms with { LeadTimeDays = leadTime } });

        Assert.True(review.Order.Levels.ReorderPoint >= 3);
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

    // Its orders of about five units come every 100 days.
    [Theory]
    [InlineData(null, 7, 2.1)]
    [InlineData(null, 90, 4.55)]
    [InlineData(0.95, 7, null)]
    public void A_slow_seller_keeps_six_weeks_or_its_lead_time_as_safety_stock_unless_a_planner_asks_for_more(
        double? serviceLevel, int leadTime, double? limit)
    {
        var product = Create(0, _ => 0.05f, dispersion: 10);
        var terms = _terms with { ServiceLevel = serviceLevel, LeadTimeDays = leadTime };

        var proposal = Review(product with { Supply = terms }).ToProposal(default, default);

        Assert.InRange(proposal.SafetyStock, limit - 0.01 ?? 4, limit + 0.01 ?? 10);
        Assert.Equal(limit is not null, proposal.SafetyStockLimited);
        Assert.Equal(limit is not null, ReorderReason.Describe(proposal).Contains("limited", StringComparison.Ordinal));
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

    // About 30 of the 40 units are not needed.
    [Theory]
    [InlineData(100L, "healthy")]
    [InlineData(1_000L, "overstock")]
    [InlineData(null, "overstock")]
    public void Only_excess_that_ties_up_real_money_is_overstock(long? unitCost, string state) =>
        Assert.Equal(state, Review(Create(40, _ => 0.1f) with { UnitCost = unitCost, Price = null }).State);

    private static StockReview Review(ProductStock product) => new(product.WithProjection(new ForecastingOptions()));

    private static ProductStock Create(int stock, Func<int, float> demand, double dispersion = 1) => new()
    {
        ProductId = "kettle",
        Stock = stock,
        IsStocked = true,
        Today = _today,
        Outlook = new(
            "kettle", _today.AddDays(-1), new([.. Enumerable.Range(0, 400).Select(demand)], dispersion, 0, 0)),
    };
}
