using Ecom.Shops;
using Ecom.Shops.Cleaning;

namespace Ecom.Forecasting.Prices;

/// <summary>Validates price rules, and finds the prices that they allow.</summary>
internal static class AllowedPrices
{
    private const int MaxEndings = 20;
    private const int MaxEnding = 99_999;
    private const int MaxSteps = 200;

    /// <summary>Returns the rules of the nearest category that has any, or else those of the shop.</summary>
    public static PriceRules FindRules(IEnumerable<PriceRules> all, string? category) =>
        all.Where(rules => rules.Category is null || CategoryPath.IsWithin(category, rules.Category))
            .MaxBy(rules => rules.Category?.Length ?? 0) ?? new PriceRules();

    /// <summary>Returns the lowest price that leaves the minimum margin, or 1 if the cost is unknown.</summary>
    public static long GetFloor(this PriceRules rules, long? cost, decimal taxFactor = 1) =>
        Math.Max(1, (long)Math.Ceiling((cost ?? 0) * taxFactor / (1 - rules.MinMargin.ToDecimal())));

    /// <summary>Returns the prices with an allowed ending in a range, ascending. A long list is thinned out.</summary>
    public static IEnumerable<long> GetPrices(this PriceRules rules, long today, long min, long max)
    {
        var step = rules.GetStep(today);
        long[] endings = rules.Endings is { Length: > 0 } ? [.. rules.Endings.Distinct().Order()] : [today % step];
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
    public static long Round(this PriceRules rules, long today, double target) =>
        rules.GetPrices(today, (long)target - rules.GetStep(today), (long)target + rules.GetStep(today))
            .MinBy(price => Math.Abs(price - target));

    /// <returns>The invalid field and the reason, or null if the rules are valid.</returns>
    public static FieldErrors? Validate(this PriceRules rules) => rules switch
    {
        { MaxChange: not (> 0 and <= 0.5) } => ("maxChange", "Must be above 0 and at most 0.5, which is 50%."),
        { MinMargin: not (>= 0 and <= 0.99) } => ("minMargin", "Must be from 0 to 0.99, which is 99%."),
        { MaxBeyondTried: not (>= 0 and <= 0.5) } => ("maxBeyondTried", "Must be from 0 to 0.5, which is 50%."),
        { MaxAboveMarket: not (null or (>= 0 and <= 1)) } => ("maxAboveMarket", "Must be from 0 to 1, which is 100%."),
        { MaxBelowMarket: not (null or (>= 0 and <= 1)) } => ("maxBelowMarket", "Must be from 0 to 1, which is 100%."),
        { MinChance: not (>= 0.5 and <= 0.99) } => ("minChance", "Must be from 0.5 to 0.99, which is 99%."),
        { Endings: { } endings } when endings.Length > MaxEndings || endings.Any(one => one is < 0 or > MaxEnding) =>
            ("endings", $"Must be at most {MaxEndings} numbers from 0 to {MaxEnding}. Use 99 for prices like 12.99."),
        _ => null,
    };

    // The distance between two prices with the same ending. A low price keeps only its last digit.
    private static long GetStep(this PriceRules rules, long today) => rules.Endings switch
    {
        null => today switch { < 100 => 1, < 1_000 => 10, < 2_000 => 50, _ => 100 },
        [] => 1,
        _ => rules.Endings.Max() switch { < 100 => 100, < 1_000 => 1_000, < 10_000 => 10_000, _ => 100_000 },
    };
}
