using Ecom.Forecasting.Algorithms.Methods;
using Ecom.Forecasting.Markdowns;
using Ecom.Forecasting.Reorders;

namespace Ecom.UnitTests.Forecasting;

public sealed class MarkdownReturnTests
{
    [Fact]
    public void Goods_that_come_back_have_to_be_cleared_too()
    {
        var origin = new DateOnly(2027, 3, 1);
        var demand = new DemandOutlook([.. Enumerable.Repeat(10f, DemandOutlook.YearDays)], 0, 0, 0);
        var stock = new ProductStock
        {
            ProductId = "dress",
            Stock = 400,
            Today = origin.AddDays(1),
            Outlook = new("dress", origin, demand),
            Returns = new() { ProductId = "dress", Origin = origin, Rate = 0.5, Shares = [0, 0, 0.5], Due = [5, 5] },
        }.WithProjection(new());
        var request = new MarkdownRequest { ClearBy = origin.AddDays(40), Elasticity = -2 };

        var plan = Assert.Single(
            ClearedProduct.Plan([new(request, new() { ProductId = "dress", Price = 5_000 }, stock, new())], 1));

        // Ten a day would take all 400, but five come back on each of the 39 days before the last.
        Assert.Equal(("clears", 410, 195), (plan.Outcome, plan.Units, plan.WithoutMarkdown.Leftover));
    }
}
