using Ecom.Algorithms.Classification;
using Ecom.Algorithms.Fraud;
using Ecom.Algorithms.Recommendation;

namespace Ecom.Algorithms.Trees;

/// <summary>Trains a fraud model from the data known at a point in time.</summary>
/// <remarks>
/// A payment is used for training once its label has matured; without a dispute by then, it counts as genuine. Labels
/// of younger payments are nearly all frauds and would bias the model. Calibration is fitted on the last
/// <see cref="CalibrationDays"/> of matured payments, scored by an earlier model. That model is trained on what was
/// known when this period began or, if that has too few frauds, on all payments before it. Training is deterministic
/// for any number of threads.
/// </remarks>
public sealed record FraudTrainingConfig
{
    private const long Day = 86_400_000;

    // Measured operation counts per value and tree level, and per pair of values in a logistic regression.
    private const double OperationsOfTree = 400;
    private const double OperationsOfPair = 1_700;

    // The genuine payments sampled for each tree model: a ratio per fraud, and a minimum that covers rare behaviour.
    private const int GenuinePerFraud = 10;
    private const int MinGenuine = 40_000;

    // Many deep trees memorise a few hundred frauds, so their number and depth grow with the frauds, up to the options.
    private const int FraudsPerTree = 4;
    private const int FraudsPerLeaf = 25;
    private const int MinTrees = 60;
    private const int MinDepth = 3;

    /// <summary>Boosted trees; null for a logistic regression.</summary>
    public GradientBoostingOptions? Trees { get; init; } = new()
    {
        Trees = 200, Rows = 0.5, Columns = 0.5, Models = 3,
    };

    /// <summary>The L2 penalty of the logistic regression's weights, not negative. Default 1.</summary>
    public double Penalty { get; init; } = 1;

    /// <summary>
    /// The maximum number of recent payments for a logistic regression, at least 1. More would barely change its
    /// weights, and each costs features² operations. Default 100,000.
    /// </summary>
    public int MaxLogisticRows { get; init; } = 100_000;

    /// <summary>After how long a payment without a dispute counts as genuine. Default 30 days.</summary>
    public TimeSpan LabelMaturity { get; init; } = TimeSpan.FromDays(30);

    /// <summary>Days of known payments that the calibration is fitted on, at least 1. Default 14.</summary>
    public int CalibrationDays { get; init; } = 14;

    /// <summary>The days of matured payments that the isolation forest is trained on, at least 1. Default 28.</summary>
    public int AnomalyDays { get; init; } = 28;

    /// <summary>The minimum number of frauds for training and for calibration, at least 1. Default 20.</summary>
    public int MinFrauds { get; init; } = 20;

    /// <summary>
    /// The indices of the features that do not depend on labels; empty for a model without an isolation forest.
    /// </summary>
    public IReadOnlyList<int> Unlabelled { get; init; } = [];

    /// <summary>The seed for row and feature sampling. Default 1.</summary>
    public int Seed { get; init; } = 1;

    /// <summary>The number of threads, at least 1. It does not affect the model. Default 1.</summary>
    public int Threads { get; init; } = 1;

    /// <summary>
    /// Estimates the maximum cost of <see cref="Fit"/>, excluding the table. The cost is lower if frauds are rare.
    /// </summary>
    /// <param name="rows">The number of payments.</param>
    /// <param name="features">The number of features.</param>
    public TrainingCost EstimateCost(int rows, int features)
    {
        if (Trees is { } boosting)
        {
            var trees = boosting.Models * boosting.Trees;
            var visits = trees * boosting.Rows * boosting.Columns * Math.Log2(boosting.Leaves);
            return new TrainingCost(2 * OperationsOfTree * rows * features * visits, (long)rows * (features + 50));
        }

        var fitted = Math.Min(rows, MaxLogisticRows);
        // Whether a value is missing may be a feature of its own; each is held as float and scaled as double.
        return new TrainingCost(
            2 * OperationsOfPair * fitted * features * features,
            2L * fitted * features * (sizeof(float) + sizeof(double)));
    }

    /// <summary>Returns the range of payments whose labels have matured at a given time.</summary>
    public Range KnownAt(FraudTable table, long asOfMs)
    {
        return ..table.FirstAt(asOfMs - (long)LabelMaturity.TotalMilliseconds);
    }

    /// <summary>Trains the model on the data known at a given time.</summary>
    /// <param name="table">The payments. Later payments and labels are ignored.</param>
    /// <param name="asOfMs">The cutoff, in Unix milliseconds.</param>
    /// <param name="report">Called with each step.</param>
    /// <param name="cancellation">Stops the fit.</param>
    /// <exception cref="FraudDataException">
    /// Too few frauds are known. The message states how many are needed.
    /// </exception>
    public FraudModel Fit(
        FraudTable table, long asOfMs, Action<string>? report = null, CancellationToken cancellation = default)
    {
        var known = KnownAt(table, asOfMs);
        var until = known.End.Value;
        ValidateLabels("known", table.LabelsAt(known, asOfMs));
        var frauds = table.LabelsAt(known, asOfMs).Count(label => label);
        var sized = this with { Trees = Trees is null ? null : Limit(Trees, frauds) };
        var calibrationMs = asOfMs - (long)LabelMaturity.TotalMilliseconds - (CalibrationDays * Day);
        var calibrationRows = table.FirstAt(calibrationMs)..until;
        ValidateLabels($"of the last {CalibrationDays} days known", table.LabelsAt(calibrationRows, asOfMs));
        var (earlier, earlierKnownMs) = (KnownAt(table, calibrationMs), calibrationMs);
        if (table.LabelsAt(earlier, calibrationMs).Count(label => label) < MinFrauds)
        {
            (earlier, earlierKnownMs) = (..calibrationRows.Start.Value, asOfMs);
            ValidateLabels("before them", table.LabelsAt(earlier, asOfMs));
        }

        report?.Invoke(
            $"fitting on {earlier.End.Value} payments, to calibrate on {until - calibrationRows.Start.Value}");
        var calibration = Calibrate(
            sized.FitMargins(table, earlier, earlierKnownMs, cancellation), table, calibrationRows, asOfMs);
        report?.Invoke($"fitting on {until} payments");
        var margins = sized.FitMargins(table, known, asOfMs, cancellation);
        if (Unlabelled.Count > 0)
        {
            report?.Invoke("fitting the anomaly model");
        }

        var newest = table.FirstAt(asOfMs - (long)LabelMaturity.TotalMilliseconds - (AnomalyDays * Day))..until;
        return new FraudModel(
            table.Names,
            margins,
            calibration,
            FraudReference.Create(table.Rows(calibrationRows).Span, margins, calibration),
            new TrainedOn(
                DateTimeOffset.FromUnixTimeMilliseconds(table.AtMs[0]),
                DateTimeOffset.FromUnixTimeMilliseconds(table.AtMs[until - 1]),
                until,
                frauds),
            Unlabelled.Count == 0
                ? null : AnomalyModel.Fit(table.Rows(newest).Span, table.Width, Unlabelled, Seed));
    }

    private static GradientBoostingOptions Limit(GradientBoostingOptions trees, int frauds) => trees with
    {
        Trees = Math.Min(trees.Trees, Math.Max(MinTrees, frauds / FraudsPerTree)),
        Depth = Math.Min(trees.Depth, Math.Max(MinDepth, int.Log2(frauds / FraudsPerLeaf))),
    };

    private IMarginModel FitMargins(FraudTable table, Range rows, long knownMs, CancellationToken cancellation)
    {
        var labels = table.LabelsAt(rows, knownMs);
        if (Trees is { } boosting)
        {
            var genuine = Math.Max(MinGenuine, GenuinePerFraud * labels.AsSpan().Count(true));
            boosting = boosting with { MaxNegatives = genuine, Seed = Seed, Threads = Threads };
            return GradientBoosting.Fit(table.Rows(rows), table.Width, labels, boosting, cancellation);
        }

        var first = FirstLogisticRow(labels);
        return LogisticTerms.Fit(table.Rows(rows).Span[(first * table.Width)..], table.Width, labels[first..], Penalty);
    }

    // Uses the newest rows, extended backwards until they contain the minimum number of frauds.
    private int FirstLogisticRow(bool[] labels)
    {
        var first = Math.Max(0, labels.Length - MaxLogisticRows);
        var frauds = labels.AsSpan(first).Count(true);
        while (first > 0 && frauds < MinFrauds)
        {
            frauds += labels[--first] ? 1 : 0;
        }

        return first;
    }

    private static PlattCalibration Calibrate(
        IMarginModel earlier, FraudTable table, Range calibrationRows, long asOfMs)
    {
        var rows = table.Rows(calibrationRows).Span;
        var margins = new double[rows.Length / table.Width];
        for (var row = 0; row < margins.Length; row++)
        {
            margins[row] = earlier.Margin(rows.Slice(row * table.Width, table.Width));
        }

        return PlattCalibration.Fit(margins, table.LabelsAt(calibrationRows, asOfMs));
    }

    private void ValidateLabels(string what, bool[] labels)
    {
        var frauds = labels.Count(label => label);
        if (frauds < MinFrauds || frauds == labels.Length)
        {
            throw new FraudDataException(
                $"{frauds} frauds among the {labels.Length} payments {what}, at least {MinFrauds} are needed, and a "
                + "genuine payment.");
        }
    }
}

/// <summary>The exception that is thrown when there is too little data to train a fraud model.</summary>
/// <param name="message">Describes the available and the required data.</param>
public sealed class FraudDataException(string message) : Exception(message);
