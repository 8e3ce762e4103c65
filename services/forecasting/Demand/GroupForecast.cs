using Ecom.Forecasting.Algorithms.Methods;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Histories;
using Ecom.Forecasting.Variants;

namespace Ecom.Forecasting.Demand;

/// <summary>The forecast of a group at today's list prices, which can be split among its variants.</summary>
internal sealed class GroupForecast(GroupDemand demand, ProductForecast total)
{
    // Shares are assumed to drift by a tenth in 100 days.
    private const double ShareDrift = 0.0001;

    private readonly double _dispersion = demand.GetSplitDispersion();

    public GroupDemand Demand => demand;

    public ProductForecast Total => total;

    /// <summary>The history that its yearly season comes from.</summary>
    public ProductHistory SeasonSource { get; init; } = demand.History;

    /// <summary>Returns a variant's part, with the uncertainty of the group's level, the share and chance.</summary>
    public DemandOutlook GetOutlook(string productId)
    {
        var (group, (share, variance)) = (total.Outlook!, GetShare(productId));
        var rest = Math.Max(0, 1 - share);
        return new DemandOutlook(
            Array.ConvertAll(group.Units, units => (float)(units * share)),
            (share * group.Dispersion) + (rest * _dispersion),
            ((1 + group.LevelVariance) * (1 + variance)) - 1,
            group.DriftVariance + (rest * ShareDrift))
        {
            Tails = group.Tails,
        };
    }

    /// <summary>Returns a variant's forecast under its own plan. Its back-tests are those of the group.</summary>
    /// <param name="variant">The variant.</param>
    /// <param name="own">The explanation of its own recent sales.</param>
    /// <param name="plan">What is planned for it.</param>
    /// <param name="horizon">The days that get intervals.</param>
    public ProductForecast Split(ProductHistory variant, Explanation own, SalesPlan plan, int horizon)
    {
        var (usual, share) = (GetOutlook(variant.Sales.ProductId), GetShare(variant.Sales.ProductId).Share);
        var outlook = usual with
        {
            Units = [.. plan.Factors.Select((factor, day) => (float)(factor * UnitsOn(usual, day)))],
        };
        TotalForecast[] days = [.. Enumerable.Range(0, horizon).Select(day => outlook.GetTotal(day, 1))];
        return plan.Complete(total with
        {
            UnitsToday = total.UnitsToday is null ? null : (int)(variant.Today?.Units ?? 0),
            Point = Array.ConvertAll(days, day => day.Expected),
            Low80 = Array.ConvertAll(days, day => day.Low80),
            High80 = Array.ConvertAll(days, day => day.High80),
            Low95 = Array.ConvertAll(days, day => day.Low95),
            High95 = Array.ConvertAll(days, day => day.High95),
            Outlook = outlook,
            Steps = plan.Explain(
                own.Join(demand.Variants.Length > 1 ? ForecastCause.Group : ForecastCause.Launch, total.Steps, share),
                [.. plan.Days.Select((_, day) => UnitsOn(usual, day))]),
            Backtests = [.. total.Backtests.Select(test => test with { Rmse = test.Rmse * share })],
            TotalErrors = total.TotalErrors?.Select(error => error * share).ToArray(),
            GroupShare = demand.Variants.Length > 1 ? share : null,
        });
    }

    /// <summary>Returns the units of a day. Beyond its end, the outlook repeats its last year.</summary>
    public static double UnitsOn(DemandOutlook outlook, int day) =>
        day < outlook.Units.Length ? outlook.Units[day] : UnitsOn(outlook, day - 364);

    private VariantShare GetShare(string productId) =>
        demand.Shares[Array.FindIndex(demand.Variants, variant => variant.Product.Sales.ProductId == productId)];
}
