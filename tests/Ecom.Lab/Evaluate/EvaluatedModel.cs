namespace Ecom.Lab.Evaluate;

/// <summary>One row of an evaluation: a model with its quality and cost.</summary>
/// <param name="Model">Name and, where they were chosen, settings.</param>
/// <param name="Metrics">By lower-case key, for example <c>hr@10</c>.</param>
/// <param name="FitWallSeconds">Time of the fit.</param>
/// <param name="FitCpuSeconds">Processor time of the fit, all threads.</param>
/// <param name="ScoreWallSeconds">Time of the predictions.</param>
internal sealed record EvaluatedModel(
    string Model,
    IReadOnlyDictionary<string, double> Metrics,
    double FitWallSeconds,
    double FitCpuSeconds,
    double ScoreWallSeconds)
{
    /// <summary>The settings chosen on validation data; null if there was nothing to tune.</summary>
    public IReadOnlyDictionary<string, double>? Parameters { get; init; }

    /// <summary>The metrics of each test week, where they are means over weeks; otherwise null.</summary>
    public IReadOnlyList<WeekMetrics>? Weeks { get; init; }
}

/// <summary>The metrics of a model in one test week.</summary>
/// <param name="Week">Its first day.</param>
/// <param name="Metrics">By lower-case key.</param>
internal sealed record WeekMetrics(string Week, IReadOnlyDictionary<string, double> Metrics);
