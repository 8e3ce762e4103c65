namespace Ecom.Fraud.Scoring;

/// <summary>The labels of recent payments that a model sent to review or blocked.</summary>
/// <param name="Stopped">The number of payments that the model sent to review or blocked.</param>
/// <param name="Reviewed">Those with a label from an analyst or a dispute.</param>
/// <param name="Frauds">Those labelled as fraud.</param>
/// <param name="ExpectedFrauds">The sum of the model's probabilities over the reviewed payments.</param>
internal sealed record ReviewOutcomes(long Stopped, long Reviewed, long Frauds, double ExpectedFrauds)
{
    private const double MinExpectedFrauds = 20;
    private const double MinConfirmedShare = 0.2;

    // During an attack the genuine customers are cleared first, because they complain.
    private const double MinReviewedShare = 0.5;

    /// <summary>The reason to suspend the model, or null unless the labels contradict it.</summary>
    public string? SuspensionReason =>
        Reviewed >= MinReviewedShare * Stopped && ExpectedFrauds >= MinExpectedFrauds
        && Frauds < MinConfirmedShare * ExpectedFrauds
            ? FormattableString.Invariant(
                $"Reviews of {Reviewed} payments found {Frauds} frauds where the model expected {ExpectedFrauds:0}.")
            : null;
}
