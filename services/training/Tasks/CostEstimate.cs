using System.Globalization;
using Ecom.Algorithms.Numerics;
using Ecom.Algorithms.Recommendation;

namespace Ecom.Training.Tasks;

/// <summary>The predicted time and memory of a run's fits.</summary>
/// <param name="predictions">The models.</param>
/// <param name="dataBytes">The memory that the data uses.</param>
internal sealed class CostEstimate(IReadOnlyList<ModelCost> predictions, long dataBytes)
{
    private const double MegabyteBytes = 1_048_576;

    private static readonly Lazy<double> _speed = new(() => MatrixBenchmark.MeasureGigaflops(1) * 1e9);

    /// <summary>Reports the predictions and checks them against the memory limit.</summary>
    /// <param name="memoryLimitMegabytes">The memory limit of the training process.</param>
    /// <param name="progress">Receives the report.</param>
    /// <exception cref="TrainingException">A model will not fit in memory. The message explains what to do.</exception>
    public void Report(int memoryLimitMegabytes, TrainingProgress progress)
    {
        var fits = predictions.DistinctBy(one => one.Model).Select(one => new PredictedFit
        {
            Model = one.Model,
            Seconds = Math.Round(one.Cost.TimeAt(_speed.Value).TotalSeconds, 2),
            Megabytes = Megabytes(one.Cost.Bytes),
        }).ToList();
        progress.ReportCost(fits);
        var data = Megabytes(dataBytes);
        progress.Report(0.3, string.Create(
            CultureInfo.InvariantCulture, $"the data take about {data} of {memoryLimitMegabytes} MiB"));
        foreach (var fit in fits)
        {
            progress.Report(0.3, string.Create(
                CultureInfo.InvariantCulture,
                $"{fit.Model}: about {fit.Seconds:0.#} s of a processor core and {fit.Megabytes} MiB a fit"));
        }

        if (fits.MaxBy(fit => fit.Megabytes) is { } largest && data + largest.Megabytes > memoryLimitMegabytes)
        {
            throw new TrainingException(string.Create(
                CultureInfo.InvariantCulture,
                $"{largest.Model} would take about {largest.Megabytes} MiB besides {data} MiB of data, and a training "
                    + $"process may take {memoryLimitMegabytes}. Raise Training:MemoryLimitMegabytes and the memory of "
                    + $"the container, train on less with historyDays, or make the model smaller by its options."));
        }
    }

    private static long Megabytes(double bytes) => (long)Math.Ceiling(bytes / MegabyteBytes);
}
