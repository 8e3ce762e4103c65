using System.Globalization;
using System.Text.Json;
using Ecom.Algorithms.Demand;

namespace Ecom.Forecasting.Forecasts;

/// <summary>Describes changes in a product's sales to a planner.</summary>
internal static class DemandWarnings
{
    /// <summary>The filter that matches every kind of change.</summary>
    public const string Any = "any";

    /// <summary>The kind of a coming year that is far from the last.</summary>
    public const string Year = "year";

    /// <summary>The values by which forecasts can be filtered.</summary>
    public static IReadOnlyList<string> Filters { get; } =
        [Any, Year, .. Enum.GetValues<DemandChangeKind>().Select(GetName)];

    public static string GetName(DemandChangeKind kind) => JsonNamingPolicy.SnakeCaseLower.ConvertName(kind.ToString());

    /// <summary>Returns null if there are no changes.</summary>
    public static string? Describe(IReadOnlyList<DemandChange> changes, bool isGroup) => changes.Count == 0 ? null
        : string.Join(' ', changes.Select(change => Describe(change, isGroup ? "The group" : "The product")));

    private static string Describe(DemandChange change, string subject)
    {
        var first = change.FirstDay.ToString("d MMMM yyyy", CultureInfo.InvariantCulture);
        var outcome = change.IsFollowed
            ? "The forecast follows the new level."
            : "The forecast does not fully follow this yet, so check the next order.";
        return change.Kind switch
        {
            DemandChangeKind.StockOut => $"{subject} sold nothing for {change.Days} days from {first}, which is too "
                + "long for chance. These days count as a stock-out and are left out.",
            DemandChangeKind.Closure => $"The whole shop sold nothing for {change.Days} days from {first}. These days "
                + "are left out, like a stock-out. If the shop was open, import the missing orders.",
            DemandChangeKind.Stopped => $"{subject} has sold nothing since {first}. {outcome} Days without stock are "
                + "left out only from the day on which you report a stock of 0.",
            _ => $"Demand {(change.Kind == DemandChangeKind.Rise ? "rose" : "fell")} around {first}. {subject} has "
                + $"since sold about {Format(change.Sold)} a day instead of {Format(change.Expected)}. {outcome}",
        };
    }

    private static string Format(double units) =>
        units.ToString(units < 10 ? "0.#" : "N0", CultureInfo.InvariantCulture);
}
