using Ecom.Algorithms.Seasons;

namespace Ecom.Forecasting.Forecasts;

/// <summary>The yearly season that a forecast follows.</summary>
/// <param name="Source">
/// Whose sales it was mainly learnt from: product, group, category, shop, or similar, which stands for the products
/// that sell at the same time of year.
/// </param>
/// <param name="SourceId">The product ID, group ID or category. It is null for the other sources.</param>
/// <param name="HistoryDays">The number of days of sales that it was learnt from.</param>
/// <param name="Months">
/// The daily demand in the coming January to December, relative to the year's mean. A value of 2 means twice the mean.
/// </param>
/// <param name="MovingDates">
/// The moving dates that it follows: Easter, Black Friday, Chinese New Year or Ramadan.
/// </param>
/// <param name="IsDormant">Whether the product is out of season for the next seven days.</param>
/// <param name="IsAssumed">Whether the product has sold in one period only, so that its return is assumed.</param>
internal sealed record ForecastSeason(
    string Source,
    string? SourceId,
    int HistoryDays,
    IReadOnlyList<double> Months,
    IReadOnlyList<string> MovingDates,
    bool IsDormant,
    bool IsAssumed)
{
    private const double DormantIndex = 0.05;

    /// <param name="season">The season, or null for none.</param>
    /// <param name="id">The product or group that it was estimated for.</param>
    /// <param name="isGroup">Whether that is a group.</param>
    /// <param name="origin">The last complete day.</param>
    public static ForecastSeason? From(YearlySeason? season, string id, bool isGroup, DateOnly origin)
    {
        if (season is null)
        {
            return null;
        }

        DateOnly[] year = [.. Enumerable.Range(1, 365).Select(origin.AddDays)];
        var months = year.GroupBy(day => day.Month, season.On).OrderBy(month => month.Key);
        var (source, sourceId) = season.Pool switch
        {
            null => (isGroup ? "group" : "product", id),
            SeasonModel.Shop => ("shop", (string?)null),
            SeasonModel.Similar => ("similar", null),
            var category => ("category", category),
        };
        return new(
            source,
            sourceId,
            season.HistoryDays,
            [.. months.Select(month => Math.Round(month.Average(), 2))],
            season.MovingDates,
            year.Take(7).Average(season.On) < DormantIndex,
            season.IsAssumed);
    }
}
