using Ecom.Training.Drift;
using MathNet.Numerics.Distributions;

namespace Ecom.Training.Monitoring;

/// <summary>A live metric that is worse than expected.</summary>
internal sealed record Degradation(string Metric, double Value, double Expected);

/// <summary>A metric's earlier measurements, weighted by their sample sizes.</summary>
internal sealed record PastQuality(double Mean, double Variance, long SampleSize);

/// <summary>Compares live quality with a configured limit or with the model's own history.</summary>
internal static class QualityCheck
{
    // One visitor's outcomes are correlated, which is assumed to double their variance.
    private const double DesignEffect = 2;

    // The metrics for which a lower value is better.
    private static readonly string[] _lowerIsBetter =
        ["brier", "logLoss", "ece", "top2%error", "mae", "rmse", "mape", "wape"];

    // These count the rare outcomes, on which the precision of the other metrics depends.
    private static readonly string[] _counts = ["frauds", "buyers"];

    /// <summary>Returns the metrics that are below a floor, or worse than their past by more than chance.</summary>
    /// <param name="measured">Metric name to value.</param>
    /// <param name="sampleSize">The number of outcomes measured.</param>
    /// <param name="past">The history of each metric that has one.</param>
    /// <param name="options">The limits, the tolerance, and the metrics for which lower is better.</param>
    public static IEnumerable<Degradation> Find(
        IReadOnlyDictionary<string, double> measured,
        int sampleSize,
        IReadOnlyDictionary<string, PastQuality> past,
        TrainingOptions options)
    {
        var size = _counts.Min(count => measured.GetValueOrDefault(count, sampleSize));
        var metrics = measured.Keys.Except(_counts).Order(StringComparer.Ordinal).ToArray();
        foreach (var metric in metrics)
        {
            var isError = _lowerIsBetter.Contains(metric, StringComparer.Ordinal);
            var (value, worse) = (measured[metric], isError ? 1 : -1);
            if (!options.QualityFloors.TryGetValue(metric, out var limit))
            {
                if (!past.TryGetValue(metric, out var usual))
                {
                    continue;
                }

                // An error varies by about its own size. A value from 0 to 1 varies at most as a proportion does.
                var single = usual.Mean * (isError || usual.Mean is < 0 or > 1 ? usual.Mean : 1 - usual.Mean);
                var ownVariance = Math.Max(usual.Variance, DesignEffect * single / size);
                var variance = ownVariance * (1 + ((double)sampleSize / usual.SampleSize));
                var errors = Normal.InvCDF(0, 1, 1 - (DriftStatistics.FalseAlarmRate / metrics.Length));
                var tolerated = TrainingOptions.QualityTolerance * Math.Abs(usual.Mean);
                var chance = errors * Math.Sqrt(variance);
                limit = usual.Mean + (worse * Math.Max(tolerated, chance));
            }

            if (worse * (value - limit) > 0)
            {
                yield return new Degradation(metric, value, limit);
            }
        }
    }
}
