using System.Globalization;
using Ecom.Algorithms.Fraud;
using Ecom.Training.Data;
using Ecom.Training.Tasks;

namespace Ecom.Training.Trainers.Fraud;

/// <summary>The test set that every candidate of a run is measured on: the newest days with mature labels.</summary>
/// <remarks>
/// A candidate is fitted as of the first of these days, on the labels that had arrived by then. It is evaluated against
/// the current labels.
/// </remarks>
internal sealed class FraudTestSet
{
    private readonly FraudTable _all;
    private readonly Range _rows;

    /// <summary>Holds out the test set.</summary>
    /// <param name="history">All payments.</param>
    /// <param name="maturity">The time after which an unlabelled payment counts as genuine.</param>
    /// <param name="options">The run's options.</param>
    /// <exception cref="TrainingException">The test set has too few known frauds.</exception>
    public FraudTestSet(PaymentHistory history, TimeSpan maturity, FraudOptions options)
    {
        _all = history.All;
        var endMs = history.NowMs - (long)maturity.TotalMilliseconds;
        var (days, hint) = FindSpan(history, endMs, maturity, options);
        CutMs = endMs - (days * FraudSpan.Day);
        var (first, end) = (_all.FirstAt(CutMs), _all.FirstAt(endMs));
        _rows = first..end;
        var labels = _all.LabelsAt(_rows, history.NowMs);
        var frauds = labels.Count(label => label);
        if (frauds < options.MinimumFrauds || frauds == labels.Length)
        {
            throw new TrainingException(string.Create(
                CultureInfo.InvariantCulture,
                $"{frauds} frauds are known among the {labels.Length} payments from {Cut:yyyy-MM-dd} on, "
                    + $"{days} days, that a model would be measured on (younger than "
                    + $"{maturity.TotalDays:0.#} days they may still be disputed); at least {options.MinimumFrauds} "
                    + $"are needed, and a genuine payment. Of all {_all.Count} payments "
                    + $"{history.Frauds} are known as fraud, and training needs "
                    + $"{FraudOptions.Splits * options.MinimumFrauds}. "
                    + $"{hint}Import disputes or wait for them, or set minimumFrauds lower."));
        }

        Known = history.KnownAt(CutMs);
        Evaluator = new FraudEvaluator(
            Array.ConvertAll(_all.AtMs[_rows], at => (int)(at / FraudSpan.Day)),
            [.. history.Cards.Take(_rows)],
            labels);
        RuleScores = [.. history.RuleScores.Take(_rows)];
        Counts = new Dictionary<string, double>
        {
            ["payments"] = labels.Length, ["frauds"] = frauds, ["testDays"] = days,
        };
    }

    /// <summary>The start of the test set, in Unix milliseconds.</summary>
    public long CutMs { get; }

    /// <summary>The start of the test set.</summary>
    public DateTimeOffset Cut => DateTimeOffset.FromUnixTimeMilliseconds(CutMs);

    /// <summary>The payments before the test set, with the labels that had arrived by its start.</summary>
    public FraudTable Known { get; }

    /// <summary>Evaluates scores for the test payments against the current labels.</summary>
    public FraudEvaluator Evaluator { get; }

    /// <summary>The rules' scores for the test payments.</summary>
    public double[] RuleScores { get; }

    /// <summary>The numbers of payments, frauds and days that the metrics are based on.</summary>
    public IReadOnlyDictionary<string, double> Counts { get; }

    /// <summary>Returns a model's scores for the test payments.</summary>
    public double[] Score(FraudModel model)
    {
        var rows = _all.Rows(_rows).Span;
        var scores = new double[rows.Length / _all.Width];
        for (var row = 0; row < scores.Length; row++)
        {
            scores[row] = model.Score(rows.Slice(row * _all.Width, _all.Width));
        }

        return scores;
    }

    // The window is only extended if enough frauds for fitting and calibration were known at its start.
    private static FraudSpan FindSpan(PaymentHistory history, long endMs, TimeSpan maturity, FraudOptions options) =>
        FraudSpan.Find(
            history.All,
            endMs,
            history.NowMs,
            history.LimitSpan(options.TestDays),
            options.MinimumFrauds,
            cutMs => FraudSpan.FraudsBefore(history.KnownAt(cutMs), cutMs - (long)maturity.TotalMilliseconds, cutMs)
                >= 2 * options.MinimumFrauds);
}
