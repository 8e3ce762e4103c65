using System.Globalization;
using Ecom.Algorithms.Seasons;
using Ecom.Forecasting.Forecasts;
using Ecom.Forecasting.Histories;

namespace Ecom.Forecasting.Demand;

/// <summary>Warns of a coming year that is far from the last, unless the shop's growth or chance explains it.</summary>
internal static class YearComparison
{
    private const int Year = 364;
    private const double MaxRatio = 1.5;
    private const double MinDeviations = 4;

    /// <param name="forecast">The product's forecast.</param>
    /// <param name="product">Its history. A year in which its sale begins or ends is not compared.</param>
    /// <param name="growth">The yearly factor that forecasts apply.</param>
    public static ProductForecast AddWarning(ProductForecast forecast, ProductHistory product, double growth)
    {
        var (sales, origin) = (product.Sales, forecast.Origin);
        if (sales.Days is [] || sales.Days[0] > origin.AddDays(-SeasonEvidence.MinDays)
            || sales.LastDay < origin.AddDays(Year))
        {
            return forecast;
        }

        var next = forecast.Outlook!.Sum(0, Year);
        var last = sales.Units.Where((_, at) => origin.DayNumber - sales.Days[at].DayNumber is >= 0 and < Year).Sum();
        var isFar = next > MaxRatio * Math.Max(1, growth) * last || next < Math.Min(1, growth) * last / MaxRatio;
        var chance = Math.Sqrt(Math.Max(1, forecast.Outlook.Dispersion) * Math.Max(next, last));
        if (!isFar || Math.Abs(next - last) < MinDeviations * chance)
        {
            return forecast;
        }

        var warning = string.Create(
            CultureInfo.InvariantCulture,
            $"The next 52 weeks are forecast at {next:N0} units, far {(next > last ? "above" : "below")} the {last:N0} "
                + $"that the last 52 weeks sold{(sales.UnitsSetAside > 0 ? " without bulk orders" : "")}.");
        return forecast with
        {
            ChangeKinds = [.. forecast.ChangeKinds, DemandWarnings.Year],
            ChangeWarning = $"{forecast.ChangeWarning} {warning} Check this before you buy far ahead.".TrimStart(),
        };
    }
}
