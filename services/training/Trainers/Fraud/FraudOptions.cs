using System.ComponentModel.DataAnnotations;

namespace Ecom.Training.Trainers.Fraud;

/// <summary>The options that all fraud trainers share.</summary>
internal abstract record FraudOptions : TrainerOptions
{
    /// <summary>The parts that each need their own frauds: fitting, calibration and testing.</summary>
    public const int Splits = 3;

    /// <summary>
    /// The number of days held out for testing, which are the newest with mature labels. More are used if they contain
    /// too few frauds. Default 14.
    /// </summary>
    [Range(1, 365)]
    public int TestDays { get; init; } = 14;

    /// <summary>
    /// The number of days of labelled payments that the calibration is fitted on. More are used if they contain too few
    /// frauds. Default 14.
    /// </summary>
    [Range(1, 365)]
    public int CalibrationDays { get; init; } = 14;

    /// <summary>
    /// The number of days after which an unlabelled payment counts as genuine, or null to use the fraud service's
    /// setting. Default null.
    /// </summary>
    [Range(1, 365)]
    public int? LabelMaturityDays { get; init; }

    /// <summary>
    /// The minimum number of frauds for each of fitting, calibration and testing. A run with fewer fails. Default 20.
    /// </summary>
    [Range(1, 100_000)]
    public int MinimumFrauds { get; init; } = 20;

    internal TimeSpan? LabelMaturity => LabelMaturityDays is { } days ? TimeSpan.FromDays(days) : null;

    /// <summary>Returns the options with which the logistic regression is this run's baseline.</summary>
    public FraudLogisticOptions ToBaseline() => new()
    {
        Seed = Seed,
        HistoryDays = HistoryDays,
        TestDays = TestDays,
        CalibrationDays = CalibrationDays,
        LabelMaturityDays = LabelMaturityDays,
        MinimumFrauds = MinimumFrauds,
    };
}

internal sealed record FraudTreesOptions : FraudOptions
{
    /// <summary>The maximum number of trees of each model. Few frauds get fewer. Default 200.</summary>
    [Range(1, 5_000)]
    public int Trees { get; init; } = 200;

    /// <summary>The number of models that are trained on different samples and averaged. Default 3.</summary>
    [Range(1, 20)]
    public int Models { get; init; } = 3;

    /// <summary>The maximum number of leaves per tree. Default 16.</summary>
    [Range(2, 256)]
    public int Leaves { get; init; } = 16;

    /// <summary>The maximum depth of a tree. Few frauds get less. Default 6.</summary>
    [Range(1, 20)]
    public int Depth { get; init; } = 6;

    /// <summary>The factor that each tree's contribution is scaled by. Default 0.1.</summary>
    [Range(0.001, 1.0)]
    public double LearningRate { get; init; } = 0.1;
}

internal sealed record FraudLogisticOptions : FraudOptions
{
    /// <summary>The L2 penalty on the weights. Default 1.</summary>
    [Range(0.0, 1e6)]
    public double Penalty { get; init; } = 1;
}
