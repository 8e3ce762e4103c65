using Ecom.Algorithms.Classification;
using Microsoft.ML;
using Microsoft.ML.Data;
using Microsoft.ML.Trainers.LightGbm;
using BinaryModel = Microsoft.ML.Calibrators.CalibratedModelParametersBase<
    Microsoft.ML.Trainers.LightGbm.LightGbmBinaryModelParameters, Microsoft.ML.Calibrators.PlattCalibrator>;

namespace Ecom.Algorithms.Trees;

/// <summary>Trains gradient-boosted trees for classification and regression.</summary>
/// <remarks>
/// G. Ke et al., "LightGBM: a highly efficient gradient boosting decision tree", 2017, through Microsoft.ML. The result
/// is plain arrays, so serving needs no library and gives bit-identical scores. The same rows, options and seed give
/// the same trees for any number of threads. Cost per tree: about rows × features × log₂ leaves / 2.
/// Where LightGBM does not load, <see cref="FastTreeBoosting"/> takes its place.
/// </remarks>
public static class GradientBoosting
{
    /// <summary>Trains a binary classifier whose margin is the log-odds.</summary>
    /// <param name="rows">The features in row-major order; NaN means missing.</param>
    /// <param name="features">The number of features, at least 1.</param>
    /// <param name="labels">Whether each row is positive; both classes must occur.</param>
    /// <param name="options">The training options.</param>
    /// <param name="cancellation">Stops the fit before the first tree.</param>
    /// <exception cref="ArgumentException">Sizes differ, or a class is missing.</exception>
    public static TreeEnsemble Fit(
        ReadOnlyMemory<float> rows,
        int features,
        bool[] labels,
        GradientBoostingOptions options,
        CancellationToken cancellation = default)
    {
        if (!labels.Contains(true) || !labels.Contains(false))
        {
            throw new ArgumentException("Both classes must occur.", nameof(labels));
        }

        var all = new TrainingTable(rows, features, row => labels[row] ? 1 : 0, labels.Length);
        return FitAveraged(options, one =>
        {
            var table = all.WithFewerNegatives(one.MaxNegatives, one.Seed);
            if (!LightGbmRuntime.IsAvailable)
            {
                return FastTreeBoosting.FitClassifier(table, one, cancellation);
            }

            var chosen =
                CreateOptions<LightGbmBinaryTrainer.Options, BinaryPredictionTransformer<BinaryModel>, BinaryModel>(
                    one, table, TrainingTable.IsPositive);
            chosen.Sigmoid = 1;
            chosen.EvaluationMetric = LightGbmBinaryTrainer.Options.EvaluateMetricType.None;
            return table.Fit(
                context => context.BinaryClassification.Trainers.LightGbm(chosen),
                fitted => fitted.Model.SubModel.TrainedTreeEnsemble,
                scale: 1,
                one.Seed,
                cancellation);
        });
    }

    /// <summary>Trains a regression model whose margin is the expected value.</summary>
    /// <param name="rows">The features in row-major order; NaN means missing.</param>
    /// <param name="features">The number of features, at least 1.</param>
    /// <param name="amounts">The amount of each row, finite.</param>
    /// <param name="options">The training options.</param>
    /// <param name="weights">The positive weight of each row; null for equal weights.</param>
    /// <param name="cancellation">Stops the fit before the first tree.</param>
    /// <exception cref="ArgumentException">Sizes differ, or an amount is not finite.</exception>
    public static TreeEnsemble Fit(
        ReadOnlyMemory<float> rows,
        int features,
        float[] amounts,
        GradientBoostingOptions options,
        float[]? weights = null,
        CancellationToken cancellation = default)
    {
        if (!amounts.All(float.IsFinite))
        {
            throw new ArgumentException("Every amount must be finite.", nameof(amounts));
        }

        var table = new TrainingTable(rows, features, row => amounts[row], amounts.Length, weights);
        return FitAveraged(options, one =>
        {
            if (!LightGbmRuntime.IsAvailable)
            {
                return FastTreeBoosting.FitRegression(table, one, cancellation);
            }

            var chosen = CreateOptions<
                LightGbmRegressionTrainer.Options,
                RegressionPredictionTransformer<LightGbmRegressionModelParameters>,
                LightGbmRegressionModelParameters>(one, table, TrainingTable.Amount);
            chosen.ExampleWeightColumnName = weights is null ? null : TrainingTable.Weight;
            chosen.EvaluationMetric = LightGbmRegressionTrainer.Options.EvaluateMetricType.None;
            return table.Fit(
                context => context.Regression.Trainers.LightGbm(chosen),
                fitted => fitted.Model.TrainedTreeEnsemble,
                scale: 1,
                one.Seed,
                cancellation);
        });
    }

    private static TreeEnsemble FitAveraged(
        GradientBoostingOptions options, Func<GradientBoostingOptions, TreeEnsemble> fit)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(options.Models);
        var seeds = Enumerable.Range(options.Seed, options.Models);
        return options.Models == 1
            ? fit(options)
            : TreeEnsemble.Average([.. seeds.Select(seed => fit(options with { Seed = seed }))]);
    }

    private static TOptions CreateOptions<TOptions, TTransformer, TModel>(
        GradientBoostingOptions options, TrainingTable table, string label)
        where TOptions : LightGbmTrainerBase<TOptions, float, TTransformer, TModel>.OptionsBase, new()
        where TTransformer : ISingleFeaturePredictionTransformer<TModel>
        where TModel : class
    {
        return new TOptions
        {
            LabelColumnName = label,
            FeatureColumnName = TrainingTable.Values,
            NumberOfIterations = options.Trees,
            LearningRate = options.LearningRate,
            NumberOfLeaves = options.Leaves,
            MinimumExampleCountPerLeaf = options.MinLeafRows,
            MaximumBinCountPerFeature = options.Bins,
            HandleMissingValue = false,
            UseCategoricalSplit = false,
            Seed = options.Seed,
            NumberOfThreads = options.Threads,
            Deterministic = true,
            ForceColumnWise = true,
            Booster = new GradientBooster.Options
            {
                MaximumTreeDepth = options.Depth,
                MinimumChildWeight = options.MinLeafWeight,
                L2Regularization = options.Penalty,
                SubsampleFraction = options.Rows,
                SubsampleFrequency = options.Rows < 1 ? 1 : 0,
                FeatureFraction = Math.Min(1, options.Columns * table.ColumnsPerFeature),
            },
        };
    }
}
