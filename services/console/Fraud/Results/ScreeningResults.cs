namespace Ecom.Console.Fraud.Results;

/// <summary>The decisions of a period, and what the payments turned out to be.</summary>
public sealed record ScreeningResults(ResultCounts Total, ResultCounts[] Days, ResultCounts[] Rules);

/// <summary>The results of a period, a day or a rule.</summary>
public sealed record ResultCounts(
    DateOnly? Day,
    string? Code,
    long Payments,
    long Held,
    long Blocked,
    long FraudStopped,
    long GenuineStopped,
    long FraudMissed,
    long FraudMissedAmount,
    long SteppedUp,
    long StepUpsCompleted,
    long StepUpsFailed,
    long StepUpsSkipped,
    long StepUpsAbandoned)
{
    public long Stopped => Held + Blocked;

    public long StepUpsPending => SteppedUp - StepUpsCompleted - StepUpsFailed - StepUpsSkipped - StepUpsAbandoned;

    public long Unknown => Stopped - FraudStopped - GenuineStopped;

    // Genuine payments get their label late, so a share of the labelled ones would flatter every rule.
    public double? FraudShare => Stopped == 0 ? null : (double)FraudStopped / Stopped;
}
