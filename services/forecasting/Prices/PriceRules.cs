using System.Text.Json.Serialization;
using Ecom.Shops.Cleaning;

namespace Ecom.Forecasting.Prices;

/// <summary>The limits of advised prices in a category or in the whole shop.</summary>
/// <example>{"minMargin": 0.25, "endings": [49, 99]}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record PriceRules
{
    private const int MaxEndings = 20;
    private const int MaxEnding = 99_999;
    private const int MaxSteps = 200;

    /// <summary>The category, including its subcategories, or null for the whole shop.</summary>
    public string? Category { get; init; }

    /// <summary>The maximum change, as a share of today's price. The default is 0.2.</summary>
    public double MaxChange { get; init; } = 0.2;

    /// <summary>The margin that a reduced price must leave, as a share of its net. The default is 0.</summary>
    public double MinMargin { get; init; }

    /// <summary>How far a price may lie outside those of the last year, as a share. The default is 0.05.</summary>
    public double MaxBeyondTried { get; init; } = 0.05;

    /// <summary>
    /// How far a price may be raised above the competitors' median, as a share. The default is 0.05. Null is no limit.
    /// </summary>
    public double? MaxAboveMarket { get; init; } = 0.05;

    /// <summary>
    /// How far a price may be lowered below the competitors' median, as a share. The default is 0.1. Null is no limit.
    /// </summary>
    public double? MaxBelowMarket { get; init; } = 0.1;

    /// <summary>The probability of a gain that a change needs, from 0.5 to 0.99. The default is 0.8.</summary>
    public double MinChance { get; init; } = 0.8;

    /// <summary>
    /// The allowed last digits, in minor units: 99 allows 12.99. An empty list allows any price. By default, a price
    /// keeps its ending.
    /// </summary>
    public int[]? Endings { get; init; }

    /// <summary>Returns the rules of the nearest category that has any, or else those of the shop.</summary>
    public static PriceRules Find(IEnumerable<PriceRules> all, string? category) =>
        all.Where(rules => rules.Category is null || CategoryPath.IsWithin(category, rules.Category))
            .MaxBy(rules => rules.Category?.Length ?? 0) ?? new PriceRules();

    /// <summary>Returns the lowest price that leaves the minimum margin, or 1 if the cost is unknown.</summary>
    public long GetFloor(long? cost, decimal taxFactor = 1) =>
        Math.Max(1, (long)Math.Ceiling((cost ?? 0) * taxFactor / (1 - (decimal)MinMargin)));

    /// <summary>Returns the prices with an allowed ending in a range, ascending. A long list is thinned out.</summary>
    public IEnumerable<long> GetPrices(long today, long min, long max)
    {
        var step = GetStep(today);
        long[] endings = Endings is { Length: > 0 } ? [.. Endings.Distinct().Order()] : [today % step];
        var stride = step * Math.Max(1, (max - min) / step / MaxSteps);
        for (var start = min / step * step; start <= max; start += stride)
        {
            foreach (var ending in endings)
            {
                if (start + ending >= Math.Max(1, min) && start + ending <= max)
                {
                    yield return start + ending;
                }
            }
        }
    }

    /// <summary>Returns the price with an allowed ending that is nearest to a target.</summary>
    public long Round(long today, double target) =>
        GetPrices(today, (long)target - GetStep(today), (long)target + GetStep(today))
            .MinBy(price => Math.Abs(price - target));

    /// <returns>The invalid field and the reason, or null if the rules are valid.</returns>
    public (string Field, string Problem)? Validate() =>
        MaxChange is not (> 0 and <= 0.5) ? ("maxChange", "Must be above 0 and at most 0.5, which is 50%.")
        : MinMargin is not (>= 0 and <= 0.99) ? ("minMargin", "Must be from 0 to 0.99, which is 99%.")
        : MaxBeyondTried is not (>= 0 and <= 0.5) ? ("maxBeyondTried", "Must be from 0 to 0.5, which is 50%.")
        : MaxAboveMarket is not (null or (>= 0 and <= 1)) ? ("maxAboveMarket", "Must be from 0 to 1, which is 100%.")
        : MaxBelowMarket is not (null or (>= 0 and <= 1)) ? ("maxBelowMarket", "Must be from 0 to 1, which is 100%.")
        : MinChance is not (>= 0.5 and <= 0.99) ? ("minChance", "Must be from 0.5 to 0.99, which is 99%.")
        : Endings is not null && (Endings.Length > MaxEndings || Endings.Any(ending => ending is < 0 or > MaxEnding))
            ? ("endings", $"Must be at most {MaxEndings} numbers from 0 to {MaxEnding}. Use 99 for prices like 12.99.")
        : null;

    // The distance between two prices with the same ending. A low price keeps only its last digit.
    private long GetStep(long today) => Endings switch
    {
        null => today switch { < 100 => 1, < 1_000 => 10, < 2_000 => 50, _ => 100 },
        [] => 1,
        _ => Endings.Max() switch { < 100 => 100, < 1_000 => 1_000, < 10_000 => 10_000, _ => 100_000 },
    };
}
