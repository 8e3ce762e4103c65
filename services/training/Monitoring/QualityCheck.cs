namespace Ecom.Training.Monitoring;

/// <summary>A live metric that is worse than expected.</summary>
internal sealed record Degradation(string Metric, double Value, double Expected);

/// <summary>Compares live quality with a configured limit or with the model's own history.</summary>
internal static class QualityCheck
{
    /// <summary>The metrics that are worse than expected.</summary>
    /// <param name="measured">Metric name to value.</param>
    /// <param name="past">The historical mean of each metric. Metrics without history are missing.</param>
    /// <param name="options">The limits, the tolerance, and the metrics for which lower is better.</param>
    public static IEnumerable<Degradation> Find(
        IReadOnlyDictionary<string, double> measured,
        IReadOnlyDictionary<string, double> past,
        TrainingOptions options)
    {
        foreach (var (metric, value) in measured.OrderBy(pair => pair.Key, StringComparer.Ordinal))
        {
            var isError = options.LowerIsBetter.Contains(metric, StringComparer.Ordinal);
            if (GetExpected(metric, isError, past, options) is not { } expected)
            {
                continue;
            }

            if (isError ? value > expected : value < expected)
            {
                yield return new Degradation(metric, value, expected);
            }
        }
    }

    private static double? GetExpected(
        string metric, bool isError, IReadOnlyDictionary<string, double> past, TrainingOptions options)
    {
        if (options.QualityFloors.TryGetValue(metric, out var floor))
        {
            return floor;
        }

        return past.TryGetValue(metric, out var mean)
            ? mean * (isError ? 1 + options.QualityTolerance : 1 - options.QualityTolerance)
            : null;
    }
}
