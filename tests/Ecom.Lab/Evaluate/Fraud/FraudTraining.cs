using Ecom.Algorithms.Classification;
using Ecom.Algorithms.Fraud;
using Ecom.Algorithms.Trees;

namespace Ecom.Lab.Evaluate.Fraud;

/// <summary>Fits the models of a test week, using only labels that had arrived before it.</summary>
/// <remarks>Features and settings were chosen on the weeks 2018-07-04 to 2018-07-25 of the handbook's file.</remarks>
internal sealed class FraudTraining(
    TransactionFile file, PaymentMatrix matrix, FraudOptions options, CancellationToken cancellation)
{
    /// <summary>The number of initial days that only fill the feature windows and are not used for training.</summary>
    public const int WarmDays = 37;

    private readonly FraudTrainingConfig _config = new()
    {
        LabelMaturity = PaymentMatrix.LabelDelay,
        Unlabelled = PaymentMatrix.Unlabelled,
        Seed = options.Seed,
        Threads = options.Threads,
    };

    /// <summary>Logistic regression as in the handbook.</summary>
    public Func<double[]> Logistic(FraudWeek week)
    {
        var columns = PaymentMatrix.Handbook;
        var model = LogisticRegression.Fit(matrix.Take(week.Train, columns), columns.Length, GetLabels(week.Train));
        return () => Array.ConvertAll(week.Test, at => model.Margin(SelectColumns(matrix.Row(at), columns)));
    }

    /// <summary>Boosted trees on the handbook's features and training week.</summary>
    public Func<double[]> BoostedAsHandbook(FraudWeek week)
    {
        var columns = PaymentMatrix.Handbook;
        var trees = Fit(week.Train, columns);
        return () => Array.ConvertAll(week.Test, at => trees.Margin(SelectColumns(matrix.Row(at), columns)));
    }

    /// <summary>
    /// Fits the default model: boosted trees on all available data, calibrated on its last two weeks.
    /// </summary>
    /// <remarks>This is the configuration that the training service uses.</remarks>
    public FraudModel Calibrated(FraudWeek week) => _config.Fit(
        matrix.ToTable(file, file.GetDay(0) + WarmDays),
        week.FirstDay * TimeSpan.MillisecondsPerDay,
        report: null,
        cancellation);

    /// <summary>Returns the fraud rate in the available data, which is the baseline for calibration.</summary>
    public double BaseRate(FraudWeek week) => GetLabels(week.GetRows(file.GetDay(0), week.FirstDay - 7))
        .Average(isFraud => isFraud ? 1.0 : 0);

    private static float[] SelectColumns(ReadOnlySpan<float> row, IReadOnlyList<int> columns)
    {
        var selected = new float[columns.Count];
        for (var at = 0; at < selected.Length; at++)
        {
            selected[at] = row[columns[at]];
        }

        return selected;
    }

    private TreeEnsemble Fit(int[] rows, IReadOnlyList<int> columns) => GradientBoosting.Fit(
        matrix.Take(rows, columns),
        columns.Count,
        GetLabels(rows),
        _config.Trees! with { Seed = options.Seed, Threads = options.Threads },
        cancellation);

    private bool[] GetLabels(int[] rows) => Array.ConvertAll(rows, at => file.Frauds[at]);
}
