using Ecom.Forecasting.Algorithms.Methods;

namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>Four weeks of a product, as part of a total.</summary>
/// <param name="Category">Category whose total it belongs to; null if unknown.</param>
/// <param name="Forecast">Forecast of the product.</param>
/// <param name="Errors">Errors of earlier forecasts, the latest first.</param>
/// <param name="Sold">Units sold.</param>
internal sealed record ScoredTotal(string? Category, TotalForecast Forecast, double[] Errors, double Sold)
{
    // The width of an 80 % interval in standard deviations.
    private const double Width = 2.5631;

    /// <summary>
    /// Shares of the totals within their 80 % and 95 % intervals, added up as the forecasting service does.
    /// </summary>
    /// <param name="products">The products forecast at one origin.</param>
    public static (double In80, double In95) Coverage(IEnumerable<ScoredTotal> products)
    {
        var (totals, correlation) = (products.ToLookup(product => product.Category ?? ""), new ErrorCorrelation());
        foreach (var product in totals.SelectMany(total => total))
        {
            correlation.Add(product.Category ?? "", product.Errors);
        }

        var (shared, in80, in95) = (correlation.Fit(), 0.0, 0.0);
        foreach (var total in totals)
        {
            double[] deviations = [.. total.Select(one => (one.Forecast.High80 - one.Forecast.Low80) / Width)];
            var forecast = ErrorCorrelation.ComputeTotal(
                total.Sum(one => one.Forecast.Expected),
                deviations.Sum(),
                deviations.Sum(deviation => deviation * deviation),
                shared);
            var sold = total.Sum(one => one.Sold);
            in80 += sold >= forecast.Low80 && sold <= forecast.High80 ? 1 : 0;
            in95 += sold >= forecast.Low95 && sold <= forecast.High95 ? 1 : 0;
        }

        return (in80 / totals.Count, in95 / totals.Count);
    }
}
