namespace Ecom.Client;

/// <summary>The yearly season that a forecast follows.</summary>
/// <param name="Source">Whose sales it was mainly learnt from: product, group, category or shop.</param>
/// <param name="SourceId">The product ID, group ID or category; null for the other sources.</param>
/// <param name="HistoryDays">The number of days of sales that it was learnt from.</param>
/// <param name="Months">The daily demand in January to December, relative to the year's mean.</param>
/// <param name="MovingDates">The moving dates that it follows, such as Easter.</param>
/// <param name="IsDormant">Whether the product is out of season for the next seven days.</param>
/// <param name="IsAssumed">Whether the product has sold in one period only, so that its return is assumed.</param>
public sealed record ForecastSeason(
    string Source,
    string? SourceId,
    int HistoryDays,
    IReadOnlyList<double> Months,
    IReadOnlyList<string> MovingDates,
    bool IsDormant,
    bool IsAssumed);
