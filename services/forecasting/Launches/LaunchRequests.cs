using Ecom.Shops;

namespace Ecom.Forecasting.Launches;

/// <summary>Checks a request, and makes its launch.</summary>
internal static class LaunchRequests
{
    private const int YearDays = 366;
    private const int DefaultDays = 28;
    private const int MaxUnits = 10_000_000;
    private const double MaxFactor = 100;

    /// <returns>The invalid field and the reason, or null if the request is valid.</returns>
    public static FieldErrors? Validate(this LaunchRequest sent, DateOnly today) =>
        new object?[] { sent.Like, sent.Replaces, sent.Units }.Count(basis => basis is not null) != 1
            ? ("like", "Send exactly one of like, replaces and units.")
        : sent.FirstDay?.DayNumber - today.DayNumber is < -YearDays or > 2 * YearDays
            ? ("firstDay", "At most one year back or two years ahead.")
        : sent.Factor is not (null or (> 0 and <= MaxFactor))
            ? ("factor", "Above 0 and at most 100: 0.5 is half as much.")
        : sent.Units is < 1 or > MaxUnits ? ("units", $"1 to {MaxUnits}.")
        : sent.Units is not null && sent.Factor is not (null or 1) ? ("factor", "Applies only to like and replaces.")
        : sent.Units is null && sent.LastDay is not null ? ("lastDay", "Applies only to units.")
        : sent.LastDay?.DayNumber - (sent.FirstDay ?? today).DayNumber is < 0 or >= YearDays
            ? ("lastDay", $"The period must have 1 to {YearDays} days.")
        : null;

    public static Launch ToLaunch(this LaunchRequest sent, string id, DateOnly today) => new()
    {
        Id = id,
        FirstDay = sent.FirstDay ?? today,
        Like = sent.Like,
        Replaces = sent.Replaces,
        Factor = sent.Factor ?? 1,
        Units = sent.Units,
        LastDay = sent.Units is null ? null : sent.LastDay ?? (sent.FirstDay ?? today).AddDays(DefaultDays - 1),
    };
}
