using Ecom.Forecasting.Algorithms.Pricing;
using Ecom.Forecasting.PricePlans;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Reorders;
using Ecom.Shops;

namespace Ecom.Forecasting.PriceTests;

/// <summary>Completes a valid request for a price test from the product's forecast and price rules.</summary>
internal sealed class PriceTestPlanner(
    PricedProductReader products, ProductStockReader stocks, PriceRuleStore priceRules, PromotionStore promotions)
{
    private const int DefaultWeeks = 8;

    public async Task<PriceTestPlan> ProposeAsync(
        PriceTestRequest sent, PricedProduct product, CancellationToken cancellation)
    {
        var stock = (await stocks.FindAsync(product.ProductId, cancellation))!;
        var rules = AllowedPrices.FindRules(await priceRules.ReadAsync(cancellation), stock.Category);
        var (price, first) = (sent.Price ?? product.Price!.Value, sent.FirstDay ?? stock.Today.AddDays(1));
        var (demand, days) = (stock.Projection.Outlook, 7 * (sent.Weeks ?? DefaultWeeks));
        var group = await products.ReadAsync(product.ProductId, product.GroupId, null, stock.Today, cancellation);
        var tested = group.FindAll(one => one.Price == product.Price);
        var all = await stocks.ReadAsync([.. tested.Select(one => one.ProductId)], cancellation);
        var start = Math.Clamp(first.DayNumber - stock.Today.DayNumber, 0, demand.Units.Length - days);
        var daily = all.Sum(one => one.Projection.Outlook.Sum(start, days)) / days;
        var breakEven = (long?)(stock.Cost * stock.TaxFactor / stock.PaidShare.ToDecimal());
        var floor = rules.GetFloor(stock.Cost, stock.TaxFactor);
        var testPrice = sent.TestPrice ?? PriceTestDesign.Propose(
            price, breakEven, daily, demand.Dispersion, product.Elasticity, one => rules.Round(price, one))
            .TestPrice;
        var design = PriceTestDesign.Create(price, testPrice, daily, demand.Dispersion, product.Elasticity, sent.Weeks);

        long GetPrice(int week) =>
            week >= 0 && week < design.Weeks && PriceTestDesign.IsTestWeek(week) ? testPrice : price;
        var plan = new PriceTestPlan
        {
            ProductId = product.ProductId,
            Variants = [.. tested.Select(one => one.ProductId).Except([product.ProductId])],
            Price = price,
            TestPrice = testPrice,
            Cost = stock.Cost,
            TaxFactor = stock.TaxFactor,
            PaidShare = stock.PaidShare,
            FirstDay = first,
            Weeks = design.Weeks,
            Precision = Math.Round(design.Precision, 2),
            Feasible = design.IsFeasible,
            Explanation = all.TrueForAll(one => one.Outlook is null)
                ? "The product has no forecast, so it is unknown whether it sells enough for a test."
                : design.Explanation,
            Steps =
            [
                .. from week in Enumerable.Range(0, design.Weeks + 1)
                   where GetPrice(week) != GetPrice(week - 1)
                   select new PriceStep(first.AddDays(7 * week), GetPrice(week)),
            ],
        };
        var offers = await promotions.ReadAsync(first, product.ProductId, 0, 1, cancellation);
        var left = plan.LastDay.DayNumber - stock.Today.DayNumber + 1;
        string?[] warnings =
        [
            left > 0 ? tested.Max(one => one.FindConflict(plan.LastDay)) : null,
            offers is [var offer] && offer.FirstDay <= plan.LastDay
                ? $"The days of promotions, such as \"{offer.Name}\", do not count." : null,
            all.Exists(one => one.Projection.Outlook.Sum(0, left) > one.Stock + (long)one.OnOrder)
                ? "The stock and open orders do not last for the whole test. Reorder in time." : null,
            testPrice < floor ? "The test price is below the cost or minimum margin." : null,
            tested.Count < group.Count ? "Buyers may switch to the variants that have another price." : null,
        ];
        return plan with { Warnings = [.. warnings.OfType<string>()] };
    }
}
