using Ecom.Algorithms.Classification;
using Ecom.Algorithms.Trees;

namespace Ecom.Lab.Evaluate.Customers;

/// <summary>Cross-validates classifiers that predict a label from the other columns.</summary>
/// <remarks>Row n, from 0, belongs to fold n mod folds. AUC and average precision are means over the folds.</remarks>
internal sealed class ClassifyEvaluation(
    string name, LabelledRows table, int folds, int threads, int seed, Action<string> report)
{
    private const int MinPerClass = 10;

    private readonly GradientBoostingOptions _trees = new()
    {
        Trees = 300,
        LearningRate = 0.02,
        Leaves = 16,
        Depth = 5,
        MinLeafRows = 50,
        Rows = 0.7,
        Columns = 0.8,
        Models = 5,
        Threads = threads,
        Seed = seed,
    };

    private int Width => table.Features.Count;

    /// <exception cref="SetupException">A fold would have too few rows of a class.</exception>
    public EvaluationResult Run(CancellationToken cancellation)
    {
        var positives = table.Labels.Count(label => label);
        if (Math.Min(positives, table.Labels.Length - positives) < MinPerClass * folds
            || Enumerable.Range(0, folds).Any(fold => table.Labels.Where((_, row) => row % folds == fold)
                .Distinct().Count() < 2))
        {
            throw new SetupException($"{name}: too few rows. {positives:N0} of {table.Labels.Length:N0} are "
                + $"'{table.Positive}'; {folds} folds need {MinPerClass * folds} of both kinds.");
        }

        var texts = table.Features
            .Where(feature => feature.Contains(LabelledFile.ValueSeparator, StringComparison.Ordinal))
            .Select(feature => feature.Split(LabelledFile.ValueSeparator)[0]).Distinct().ToArray();
        if (texts.Length > 0)
        {
            report($"read as text: {string.Join(", ", texts)}");
        }

        return new EvaluationResult(
            $"{name}: {table.Labels.Length:N0} rows, {positives:N0} '{table.Positive}', {Width} features",
            "boosted trees",
            [
                Evaluate("logistic regression", (rows, labels) => LogisticTerms.Fit(rows, Width, labels)),
                Evaluate("boosted trees", (rows, labels) => GradientBoosting.Fit(
                    rows, Width, labels, _trees, cancellation)),
            ]);
    }

    private EvaluatedModel Evaluate(string model, Func<float[], bool[], IMarginModel> fit)
    {
        var probabilities = new double[table.Labels.Length];
        var (auc, precision, wall, cpu, score) = (0.0, 0.0, 0.0, 0.0, 0.0);
        for (var fold = 0; fold < folds; fold++)
        {
            var (known, heldOut) = Split(fold);
            var meter = new Meter();
            var fitted = fit(SelectRows(known), Array.ConvertAll(known, row => table.Labels[row]));
            (wall, cpu) = (wall + meter.WallSeconds, cpu + meter.CpuSeconds);
            var scoring = new Meter();
            foreach (var row in heldOut)
            {
                probabilities[row] = 1 / (1 + Math.Exp(-fitted.Margin(table.Values.AsSpan(row * Width, Width))));
            }

            score += scoring.WallSeconds;
            double[] predicted = Array.ConvertAll(heldOut, row => probabilities[row]);
            bool[] truth = Array.ConvertAll(heldOut, row => table.Labels[row]);
            var (foldAuc, foldAp) = (
                BinaryMetrics.Auc(predicted, truth), BinaryMetrics.AveragePrecision(predicted, truth));
            report(FormattableString.Invariant($"{model}, fold {fold}: AUC {foldAuc:F4}, AP {foldAp:F4}"));
            (auc, precision) = (auc + (foldAuc / folds), precision + (foldAp / folds));
        }

        var metrics = ProbabilityMetrics.Compute(probabilities, table.Labels);
        (metrics["auc"], metrics["ap"]) = (auc, precision);
        return new EvaluatedModel(model, metrics, wall, cpu, score);
    }

    private (int[] Known, int[] Judged) Split(int fold)
    {
        var rows = Enumerable.Range(0, table.Labels.Length).ToLookup(row => row % folds == fold);
        return ([.. rows[false]], [.. rows[true]]);
    }

    private float[] SelectRows(int[] chosen)
    {
        var rows = new float[chosen.Length * Width];
        for (var at = 0; at < chosen.Length; at++)
        {
            table.Values.AsSpan(chosen[at] * Width, Width).CopyTo(rows.AsSpan(at * Width));
        }

        return rows;
    }
}
