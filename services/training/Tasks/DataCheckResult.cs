namespace Ecom.Training.Tasks;

/// <summary>The result of one check of a run's data.</summary>
/// <param name="Name">The check: volume, unknown-products, missing-values, event-mix or visitor-ids.</param>
/// <param name="Status">The outcome: passed, warning, failed or skipped.</param>
/// <param name="Message">What was found and, after a failure, what to do.</param>
internal sealed record DataCheckResult(string Name, string Status, string Message)
{
    public const string Passed = "passed";
    public const string Warning = "warning";
    public const string Failed = "failed";
    public const string Skipped = "skipped";

    /// <summary>The time of the newest row that was checked.</summary>
    public DateTimeOffset? CheckedTo { get; init; }
}

/// <summary>The last failure of a check that a run was told to ignore.</summary>
/// <param name="Name">The check.</param>
/// <param name="Version">The version that the run made.</param>
/// <param name="CheckedTo">The time of the newest row that was checked, in UTC.</param>
internal sealed record AcceptedFailure(string Name, int Version, DateTime CheckedTo);
