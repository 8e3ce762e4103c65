using Ecom.Algorithms.Forecasting;
using Ecom.Algorithms.Inventory;

namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>The forecast of one product from one origin, with the actual sales.</summary>
/// <param name="End">The number of days of history before the origin.</param>
/// <param name="Days">The served forecast, day by day.</param>
/// <param name="Total">The four-week total.</param>
/// <param name="Others">The four-week totals of the baseline methods, by name.</param>
/// <param name="IsAboveReorderPoint">Whether stock would have run out before a delivery.</param>
internal sealed record DemandOutcome(
    int End, ScoredForecast Days, ScoredTotal Total, Dictionary<string, double> Others, bool IsAboveReorderPoint)
{
    private const int MinSellingDays = 20;
    private const int NewDays = 42;

    private static readonly StockPolicyOptions _policy = new() { LeadTime = 7, CoverPeriods = 14 };
    private static readonly RecentMean _plain = new(7, 56);

    /// <summary>Whether the product had sold on enough days to count in the main metrics.</summary>
    public required bool HasSoldOften { get; init; }

    /// <summary>Whether it had only just started to sell.</summary>
    public required bool IsNew { get; init; }

    /// <summary>The forecast units for the four weeks.</summary>
    public double Served => Days.Forecast.Point.Sum();

    /// <returns>Null for a product that is neither new nor has sold often.</returns>
    public static DemandOutcome? Create(ShopAtOrigin shop, int end, ObservedDemand product, double[] future)
    {
        var hasSoldOften = product.Units.Count(sold => sold > 0) >= MinSellingDays;
        var isNew = product.Units.Length < NewDays;
        if (!hasSoldOften && !isNew)
        {
            return null;
        }

        // The baselines use unadjusted sales, as a spreadsheet would. One more shows the benefit of knowing the prices.
        var others = DemandMethods.Simple
            .ToDictionary(method => method.Name, method => method.Forecast(product.Units, future.Length).Sum());
        others["mean-56 at list price"] = _plain.Forecast(shop.AtListPrice(product).Units, future.Length).Sum();
        var (selected, stock, total) = shop.Plan(product, _policy);
        return new DemandOutcome(
            end,
            new ScoredForecast(selected.Forecast, future),
            new ScoredTotal(
                product.Category, total, [.. selected.Winner.Errors.Select(row => row.Sum()).Reverse()], future.Sum()),
            others,
            future.Take(_policy.ProtectionPeriods).Sum() > stock.ReorderPoint)
        {
            HasSoldOften = hasSoldOften,
            IsNew = isNew,
        };
    }
}
