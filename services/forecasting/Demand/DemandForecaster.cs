using Ecom.Algorithms.Forecasting;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Histories;
using Microsoft.Extensions.Options;

namespace Ecom.Forecasting.Demand;

/// <summary>Forecasts the demand for a product using the service's options.</summary>
internal sealed class DemandForecaster(IOptions<ForecastingOptions> options)
{
    private readonly DemandPlanner _config = new(options.Value.HorizonDays, options.Value.BacktestOrigins);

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
        product = product.SinceOnSale(shop);
        var usual = known.Usual(product, shop);
        var reconciled = product.Method is null
            ? known.Reconciliation?.GetFactors(usual.History, planned.Days.Length)
            : null;
        double[] factors =
        [
            .. planned.Days.Select((day, at) => planned.Factors[at] * usual.FactorOn(day) * (reconciled?[at] ?? 1)
                * (shop.PlannedGrowth?.GetFactor(at, known.Growth?.Expected ?? 1) ?? 1)
                * known.Events.GetFactor(shop.Events.On(day, product.Prices.Category), usual.Season?.On(day) ?? 1)),
        ];
        var plan = _config.Plan(
            usual.History,
            history => known.FindDemandModel(product, usual)?.GetForecaster(history, product.Method),
            factors,
            product.Method,
            completeDays > 0 ? product.Today : null,
            known.Demand?.Volatility,
            known.FindLastYear(product, shop, usual));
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
                usual.Season, source.Sales.ProductId, source is { IsMerged: true, Group: not null }, origin),
            Backtests = [.. selected.Backtests.Select(ForecastResponses.ToBacktest)],
            ChangeKinds = [.. plan.Changes.Select(change => DemandWarnings.GetName(change.Kind))],
            ChangeWarning = DemandWarnings.Describe(plan.Changes, isGroup: product.Group is not null),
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
