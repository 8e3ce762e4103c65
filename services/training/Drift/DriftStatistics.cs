using MathNet.Numerics.Distributions;
using static System.FormattableString;

namespace Ecom.Training.Drift;

/// <summary>Compares two samples of independent events by the population stability index of each feature.</summary>
/// <remarks>
/// Without drift, the index of n against m events in k bins is about (1/n + 1/m) · χ²(k − 1) (Yurdakul and Naranjo,
/// "Statistical properties of the population stability index", 2020). The features share half of the false-alarm rate,
/// and the other half is a margin for this approximation.
/// </remarks>
internal static class DriftStatistics
{
    public const int MinVisitors = 50;
    public const double FalseAlarmRate = 0.01;

    private const int MaxBins = 20;
    private const double MinExpectedPerBin = 10;

    /// <summary>Returns the features that both samples have enough of, the most drifted first.</summary>
    /// <param name="before">The reference, in a random order.</param>
    /// <param name="now">The recent events.</param>
    /// <param name="minDrift">The amount by which an index must exceed what chance explains.</param>
    public static FeatureDrift[] Compare(DriftEvent[] before, DriftEvent[] now, double minDrift)
    {
        Feature?[] candidates =
        [
            CompareNames("products", one => one.Product),
            CompareNames("categories", one => one.Category),
            CompareNames("event-mix", one => one.Kind),
            CompareNumbers("prices", one => one.Price),
            CompareNumbers("ratings", one => one.Rating),
            CompareNumbers("order-value", one => one.OrderValue),
            CompareNumbers("basket-size", one => one.BasketSize),
            CompareNumbers("quantities", one => one.Quantity),
        ];
        var features = candidates.OfType<Feature>().ToArray();
        return [.. features.Select(feature => Test(feature, FalseAlarmRate / 2 / features.Length, minDrift))
            .OrderByDescending(feature => feature.Value / feature.Threshold)];

        Feature? CompareNames(string name, Func<DriftEvent, string?> get) =>
            FromNames(name, [.. before.Select(get).OfType<string>()], [.. now.Select(get).OfType<string>()]);

        Feature? CompareNumbers(string name, Func<DriftEvent, double?> get) =>
            FromNumbers(name, [.. before.Select(get).OfType<double>()], [.. now.Select(get).OfType<double>()]);
    }

    private static Feature? FromNames(string name, string[] before, string[] now)
    {
        if (Math.Min(before.Length, now.Length) < MinVisitors)
        {
            return null;
        }

        var (key, from, to) = Count(before, now)
            .Select(one => (one.Key, From: one.Value.Before / before.Length, To: one.Value.Now / now.Length))
            .MaxBy(one => Math.Abs(one.To - one.From));

        // Rare names share bins by popularity. Ranking them on the tested events would look like drift.
        var held = before.Concat(now).Distinct().Count() > MaxBins ? before.Length / 3 : 0;
        var popularity = before[..held].CountBy(one => one).ToDictionary();
        var counts = Count(before[held..], now)
            .OrderByDescending(one => held > 0 ? popularity.GetValueOrDefault(one.Key) : one.Value.Total)
            .ThenBy(one => one.Key, StringComparer.Ordinal);
        return new Feature(
            name,
            [.. counts.Select(one => one.Value)],
            Invariant($"The share of '{key}' went from {from:P0} to {to:P0}."));
    }

    private static Feature? FromNumbers(string name, double[] before, double[] now)
    {
        if (Math.Min(before.Length, now.Length) < MinVisitors)
        {
            return null;
        }

        var change = (now.Average() / before.Average()) - 1;
        return new Feature(
            name,
            [.. Count(before, now).OrderBy(one => one.Key).Select(one => one.Value)],
            double.IsFinite(change)
                ? Invariant($"The average {(change < 0 ? "fell" : "rose")} by {Math.Abs(change):P0}.") : null);
    }

    private static Dictionary<T, Bin> Count<T>(T[] before, T[] now)
        where T : notnull
    {
        var counts = before.CountBy(one => one).ToDictionary(one => one.Key, one => new Bin(one.Value, 0));
        foreach (var (key, count) in now.CountBy(one => one))
        {
            counts[key] = counts.GetValueOrDefault(key) with { Now = count };
        }

        return counts;
    }

    private static FeatureDrift Test(Feature feature, double level, double minDrift)
    {
        var (m, n) = (feature.Counts.Sum(bin => bin.Before), feature.Counts.Sum(bin => bin.Now));
        var bins = Merge(feature.Counts, (m + n) * Math.Max(1.0 / MaxBins, MinExpectedPerBin / Math.Min(m, n)));
        var index = bins.Sum(bin =>
        {
            // Half an event keeps the index of an empty bin finite.
            var from = (bin.Before + 0.5) / (m + (0.5 * bins.Count));
            var to = (bin.Now + 0.5) / (n + (0.5 * bins.Count));
            return (to - from) * Math.Log(to / from);
        });
        var degreesOfFreedom = Math.Max(1, bins.Count - 1);
        var chance = ((1 / m) + (1 / n)) * ChiSquared.InvCDF(degreesOfFreedom, 1 - level);
        return new FeatureDrift(feature.Name, index, chance + minDrift, feature.Change);
    }

    // Joins neighbours until each bin is large enough. The last may be smaller, so that values which are new stand out.
    private static List<Bin> Merge(Bin[] counts, double minSize)
    {
        var bins = new List<Bin>();
        var left = counts.Sum(bin => bin.Total);
        foreach (var next in counts)
        {
            var restFillsBin = left >= Math.Min(minSize / 2, MinVisitors);
            if (bins.Count == 0 || (bins[^1].Total >= minSize && restFillsBin))
            {
                bins.Add(default);
            }

            bins[^1] = new Bin(bins[^1].Before + next.Before, bins[^1].Now + next.Now);
            left -= next.Total;
        }

        return bins;
    }

    private readonly record struct Bin(double Before, double Now)
    {
        public double Total => Before + Now;
    }

    private sealed record Feature(string Name, Bin[] Counts, string? Change);
}
