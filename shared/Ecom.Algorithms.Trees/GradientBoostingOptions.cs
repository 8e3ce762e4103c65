namespace Ecom.Algorithms.Trees;

/// <summary>The options for gradient boosting.</summary>
public sealed record GradientBoostingOptions
{
    /// <summary>Number of trees, at least 1. Default 150.</summary>
    public int Trees { get; init; } = 150;

    /// <summary>The shrinkage applied to each tree, in (0, 1]. Default 0.1.</summary>
    public double LearningRate { get; init; } = 0.1;

    /// <summary>The maximum number of leaves per tree, at least 2. Default 16.</summary>
    public int Leaves { get; init; } = 16;

    /// <summary>The maximum tree depth, at least 1. Default 6.</summary>
    public int Depth { get; init; } = 6;

    /// <summary>The minimum sum of second derivatives in a leaf, not negative. Default 1.</summary>
    public double MinLeafWeight { get; init; } = 1;

    /// <summary>The minimum number of rows in a leaf, at least 1. Default 1.</summary>
    public int MinLeafRows { get; init; } = 1;

    /// <summary>The maximum number of bins per feature, at least 2. Default 255.</summary>
    public int Bins { get; init; } = 255;

    /// <summary>The L2 penalty of leaf values, not negative. Default 1.</summary>
    public double Penalty { get; init; } = 1;

    /// <summary>Share of the rows that each tree sees, above 0 to 1. Default 1.</summary>
    public double Rows { get; init; } = 1;

    /// <summary>Share of the features that each tree sees, above 0 to 1. Default 1.</summary>
    public double Columns { get; init; } = 1;

    /// <summary>
    /// The number of models to train on different samples and average, which reduces variance at a proportional cost.
    /// At least 1. Default 1.
    /// </summary>
    public int Models { get; init; } = 1;

    /// <summary>
    /// For classification, the maximum number of negative rows per model, at least 1. Margins are corrected for the
    /// sampling. Default: all.
    /// </summary>
    public int MaxNegatives { get; init; } = int.MaxValue;

    /// <summary>Seed of the samples of rows and columns. Default 1.</summary>
    public int Seed { get; init; } = 1;

    /// <summary>The number of threads, at least 1. It does not affect the model. Default 1.</summary>
    public int Threads { get; init; } = 1;
}
