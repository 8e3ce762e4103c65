using Ecom.Features;

namespace Ecom.FeatureStore.Endpoints;

/// <summary>Distribution of one feature; null numbers where it is a text or never had a value.</summary>
internal sealed record FeatureStatistics
{
    public required string Name { get; init; }

    /// <summary>Share of entities without an event in the window, 0 to 1; null without entities.</summary>
    public double? DefaultShare { get; init; }

    /// <summary>The mean, in the feature's unit.</summary>
    public double? Mean { get; init; }

    /// <summary>The smallest value.</summary>
    public double? Min { get; init; }

    /// <summary>The median.</summary>
    public double? Median { get; init; }

    /// <summary>The 95th percentile.</summary>
    public double? Percentile95 { get; init; }

    /// <summary>The largest value.</summary>
    public double? Max { get; init; }

    public static FeatureStatistics Of(string name, IReadOnlyList<FeatureValue> values)
    {
        double[] numbers = [.. values.Select(value => value.Number).OfType<double>().Order()];
        return new FeatureStatistics
        {
            Name = name,
            DefaultShare = values.Count == 0 ? null : values.Count(value => value.IsDefault) / (double)values.Count,
            Mean = numbers.Length == 0 ? null : numbers.Average(),
            Min = At(0),
            Median = At(0.5),
            Percentile95 = At(0.95),
            Max = At(1),
        };

        double? At(double share) =>
            numbers.Length == 0 ? null : numbers[(int)Math.Ceiling(share * (numbers.Length - 1))];
    }
}
