namespace Ecom.Fraud.Decisions;

/// <summary>What became of a request for 3-D Secure.</summary>
internal static class StepUpState
{
    public const string Pending = "pending";
    public const string Abandoned = "abandoned";
    public const string Completed = "completed";
    public const string Failed = "failed";
    public const string Skipped = "skipped";

    /// <summary>A SQL condition for the decisions that asked for 3-D Secure.</summary>
    public const string WasRequested = "(step_up or step_up_result is not null)";

    /// <summary>A SQL expression for the state of a decision at the time <c>@now</c>.</summary>
    public const string Expression = $"""
        case when not step_up then step_up_result
            when decided_at > @now - interval '1 hour' then '{Pending}' else '{Abandoned}' end
        """;

    public static IReadOnlyList<string> All { get; } = [Pending, Abandoned, Completed, Failed, Skipped];

    /// <summary>Returns how a step-up ended, or null if there was none or it has not ended.</summary>
    public static string? GetResult(Decision decision) =>
        decision is not { StepUp: false, Revisions: [{ StepUp: true }, ..] } ? null : decision.LateResult switch
        {
            { ThreeDsResult: "authenticated" } => Completed,
            { ThreeDsResult: "failed" } or { Succeeded: false } => Failed,
            _ => Skipped,
        };
}
