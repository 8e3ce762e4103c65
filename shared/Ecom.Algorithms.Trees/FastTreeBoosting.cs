using Ecom.Algorithms.Classification;
using Microsoft.ML;
using Microsoft.ML.Trainers.FastTree;

namespace Ecom.Algorithms.Trees;

/// <summary>Trains gradient-boosted trees with Microsoft.ML's FastTree, which also runs on Arm.</summary>
/// <remarks>
/// It samples no rows, and has no penalty or minimum weight for leaves. Limits on a leaf's rows and value replace them.
/// </remarks>
internal static class FastTreeBoosting
{
    private const int MinLeafRows = 10;

    // The largest change of the log-odds by one leaf, before the learning rate.
    private const double MaxStep = 4;

    public static TreeEnsemble FitClassifier(
        TrainingTable table, GradientBoostingOptions options, CancellationToken cancellation)
    {
        var logOddsPerScore = 2 * options.LearningRate;
        var chosen = CreateOptions<FastTreeBinaryTrainer.Options>(options, table, TrainingTable.IsPositive);
        chosen.MaximumTreeOutput = MaxStep * options.LearningRate / logOddsPerScore;
        return table.Fit(
            context => context.BinaryClassification.Trainers.FastTree(chosen),
            fitted => fitted.Model.SubModel.TrainedTreeEnsemble,
            logOddsPerScore,
            options.Seed,
            cancellation);
    }

    public static TreeEnsemble FitRegression(
        TrainingTable table, GradientBoostingOptions options, CancellationToken cancellation)
    {
        var chosen = CreateOptions<FastTreeRegressionTrainer.Options>(options, table, TrainingTable.Amount);
        chosen.ExampleWeightColumnName = TrainingTable.Weight;

        // FastTree starts from zero, not from the mean.
        return table.Centre().Fit(
            context => context.Regression.Trainers.FastTree(chosen),
            fitted => fitted.Model.TrainedTreeEnsemble,
            scale: 1,
            options.Seed,
            cancellation);
    }

    private static TOptions CreateOptions<TOptions>(GradientBoostingOptions options, TrainingTable table, string label)
        where TOptions : BoostedTreeOptions, new() => new()
        {
            LabelColumnName = label,
            FeatureColumnName = TrainingTable.Values,
            NumberOfTrees = options.Trees,
            LearningRate = options.LearningRate,
            NumberOfLeaves = (int)Math.Min(options.Leaves, Math.Pow(2, options.Depth)),
            MinimumExampleCountPerLeaf = Math.Max(MinLeafRows, options.MinLeafRows),
            MaximumBinCountPerFeature = options.Bins,
            FeatureFraction = Math.Min(1, options.Columns * table.ColumnsPerFeature),
            FeatureSelectionSeed = options.Seed,
            Seed = options.Seed,
            NumberOfThreads = 1,
        };
}
