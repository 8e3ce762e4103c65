using Ecom.Algorithms.Demand;
using Ecom.Forecasting.Algorithms.Methods;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Histories;
using Microsoft.Extensions.Options;

namespace Ecom.Forecasting.Demand;

/// <summary>Forecasts the demand for a product using the service's options.</summary>
internal sealed class DemandForecaster(IOptions<ForecastingOptions> options)
{
    private const int Week = 7;

    private readonly DemandPlanner _planner = new(options.Value.HorizonDays, options.Value.BacktestOrigins);

    public ForecastingOptions Options => options.Value;

    /// <param name="product">The product's history.</param>
    /// <param name="shop">The shop's history.</param>
    /// <param name="known">The models learnt from all products.</param>
    /// <param name="origin">The last day of data that the forecast uses.</param>
    /// <param name="now">The time of the forecast.</param>
    public ProductForecast Forecast(
        ProductHistory product, ShopDays shop, SharedModels known, DateOnly origin, DateTimeOffset now)
    {
        var planned = new SalesPlan(product, shop, known, Options, origin, now);
        var completeDays = product.Series.Days.Count(day => day <= origin);
        var trust = shop.Bases.IsRecent(product) ? Trust.None
            : product.IsModel || product.SeasonSource is not null ? known.Shop.Trust.ForLaunch()
            : known.Shop.Trust;
        var demand = new ProductDemand(product, shop, known, origin, trust);
        var (estimate, usual, days) = (demand.Estimate, demand.Usual, planned.Days);
        var pinned = product.Method is not { } name ? null
            : _planner.FindMethod(name, usual) ?? known.Demand?.GetForecaster(usual, name);
        var (rates, season) = (estimate.GetRates(days.Length, trust), Array.ConvertAll(days, demand.Adjusted.FactorOn));
        var measured = known.GetTotal(shop).Growth ?? 1;
        double[] growth = [.. days.Select((_, at) => shop.PlannedGrowth?.GetFactor(at, measured) ?? 1)];
        var events = Array.ConvertAll(days, day =>
            known.Events.GetFactor(shop.Events.On(day, product.Prices.Category), estimate.GetIndex(day, trust)));
        var expected = new ExpectedDemand(
            [.. rates.Zip(season, (units, index) => units / index)],
            planned.Factors.Times(season).Times(growth).Times(events))
        {
            Doubt = pinned is null ? estimate.GetDoubt(rates.Take(Week).Average()) : null,
        };
        var plan = _planner.Plan(
            usual, expected, pinned, completeDays > 0 ? product.Today : null, known.Demand?.Volatility);
        var units = plan.Usual.Times(season);
        var changes = estimate.GetChanges(demand.Daily, units.Take(Week).Average());
        var start = RecentSales.Explain(product, demand.Daily, shop);
        var steps = (pinned is null ? start.AddCauses(estimate, trust, plan.Weekdays) : start)
            .Add(pinned is null ? ForecastCause.Today : ForecastCause.Method, units)
            .Add(ForecastCause.Growth, units = units.Times(growth))
            .Add(ForecastCause.Event, units = units.Times(events));
        var (selected, forecast) = (plan.Selected, plan.Selected.Forecast);
        var source = product.SeasonSource ?? product;
        return planned.Complete(new ProductForecast
        {
            ProductId = product.Sales.ProductId,
            Origin = origin,
            UnitsToday = plan.IsRaised || completeDays == 0 ? (int?)product.Today?.Units : null,
            Method = selected.Winner.Method,
            Point = forecast.Point,
            Low80 = forecast.Low80,
            High80 = forecast.High80,
            Low95 = forecast.Low95,
            High95 = forecast.High95,
            Outlook = plan.Outlook,
            Season = ForecastResponses.ToSeason(
                estimate, trust, source.Sales.ProductId, source is { IsMerged: true, Group: not null }, origin),
            Steps = planned.Explain(steps, units),
            Backtests = [.. selected.Backtests.Select(ForecastResponses.ToBacktest)],
            ChangeKinds = [.. changes.Select(change => DemandWarnings.GetName(change.Kind))],
            ChangeWarning = DemandWarnings.Describe(changes, isGroup: product.Group is not null),
            HistoryDays = completeDays,
            TotalErrors = [.. selected.Winner.Errors.Select(errors => errors.Take(28).Sum()).Reverse()],
        });
    }

    /// <summary>
    /// Returns the corrections within a forecast's horizon, with the forecast units with and without each. The last
    /// forecast before a correction starts is used. For a correction made after its start, the first forecast is used.
    /// </summary>
    public static IEnumerable<Correction> EvaluateCorrections(ProductHistory product, ProductForecast forecast) =>
        product.Corrections
            .Where(correction => (correction.FirstDay > forecast.Origin || correction.Corrected is null)
                && correction.FirstDay <= forecast.Origin.AddDays(forecast.Point.Length) && correction.Factor > 0)
            .Select(correction =>
            {
                var first = Math.Max(0, correction.FirstDay.DayNumber - forecast.Origin.DayNumber - 1);
                var last = Math.Min(forecast.Point.Length, correction.LastDay.DayNumber - forecast.Origin.DayNumber);
                var units = forecast.Point[first..last].Sum();
                return correction with
                {
                    Corrected = units,
                    Uncorrected = units / correction.Factor,
                    JudgedFrom = forecast.Origin.AddDays(first + 1),
                    JudgedUntil = forecast.Origin.AddDays(last),
                };
            });
}
