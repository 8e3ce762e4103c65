namespace Ecom.Algorithms.Repurchase;

/// <summary>The units of a product that a visitor bought on a day (counted from 1970) and kept.</summary>
public readonly record struct Purchase(string ProductId, int Day, long Units);

/// <summary>One visitor's purchases of one product in any of its variants.</summary>
public sealed class PurchaseSeries
{
    // An order on the next day adds to the previous one.
    private const int MinGapDays = 2;

    // Habits change, so only the newest purchases count.
    private const int MaxPurchases = 8;

    // Fewer purchases that never repeat a variant are exchanges or further colours.
    private const int MinPurchasesOfChangingVariants = 4;

    private const double Tolerance = 1.35;
    private const double MaxStockpile = 4;

    private readonly Purchase[] _purchases;

    /// <param name="lines">At least one line, in any order.</param>
    public PurchaseSeries(IEnumerable<Purchase> lines)
    {
        var (merged, firstDays, repeats) = (new List<Purchase>(), new Dictionary<string, int>(), false);
        foreach (var line in lines.OrderBy(one => one.Day).ThenByDescending(one => one.Units)
            .ThenBy(one => one.ProductId, StringComparer.Ordinal))
        {
            firstDays.TryAdd(line.ProductId, line.Day);
            repeats |= line.Day - firstDays[line.ProductId] >= MinGapDays;
            if (merged is [.., var last] && line.Day - last.Day < MinGapDays)
            {
                merged[^1] = last with { Units = last.Units + line.Units };
            }
            else
            {
                merged.Add(line);
            }
        }

        _purchases = [.. merged.TakeLast(repeats || merged.Count >= MinPurchasesOfChangingVariants ? MaxPurchases : 1)];
        Gaps = [.. _purchases.Zip(_purchases.Skip(1), (before, after) => (double)(after.Day - before.Day))];
    }

    /// <summary>The days between the purchases, oldest first.</summary>
    public double[] Gaps { get; }

    /// <summary>The variant to offer. A single purchase of another one does not replace it.</summary>
    public string UsualVariant => _purchases is [.., var first, var second, _] && first.ProductId == second.ProductId
        ? first.ProductId
        : _purchases[^1].ProductId;

    /// <summary>Returns the lower median, because a skipped purchase makes an interval too long.</summary>
    public static double GetMedian(IEnumerable<double> values)
    {
        double[] sorted = [.. values.Order()];
        return sorted[(sorted.Length - 1) / 2];
    }

    /// <summary>Returns the share of values that are close to their median.</summary>
    public static double GetRegularity(IReadOnlyCollection<double> values, double tolerance = Tolerance)
    {
        var median = GetMedian(values);
        return (double)values.Count(value => value <= median * tolerance && value >= median / tolerance) / values.Count;
    }

    /// <summary>Returns when the product was last bought, and how long that lasts.</summary>
    public Habit ToHabit()
    {
        var last = _purchases[^1];
        if (Gaps is [])
        {
            return new Habit(last.Day, 0, 0);
        }

        // More units last longer, unless the customer keeps to a schedule whatever they buy.
        var (days, regularity) = (GetMedian(Gaps), GetRegularity(Gaps));
        double[] perUnit = [.. Gaps.Select((gap, at) => gap / _purchases[at].Units)];
        if (GetRegularity(perUnit) is var byUnits && byUnits >= regularity)
        {
            days = Math.Clamp(GetMedian(perUnit) * last.Units, days / MaxStockpile, days * MaxStockpile);
            regularity = byUnits;
        }

        var weight = regularity > 0.5 ? Gaps.Length * Gaps.Length : Gaps.Length;
        return new Habit(last.Day, (int)Math.Clamp(Math.Round(days), MinGapDays, Habit.MaxDays), weight);
    }
}
