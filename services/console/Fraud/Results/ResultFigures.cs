using Ecom.Api.Fraud;

namespace Ecom.Console.Fraud.Results;

/// <summary>The figures that follow from the results of a period, a day or a rule.</summary>
internal static class ResultFigures
{
    extension(ResultCounts counts)
    {
        public long Stopped => counts.Held + counts.Blocked;

        public long StepUpsPending => counts.SteppedUp - counts.StepUpsCompleted - counts.StepUpsFailed
            - counts.StepUpsSkipped - counts.StepUpsAbandoned;

        public long Unknown => counts.Stopped - counts.FraudStopped - counts.GenuineStopped;

        // Genuine payments get their label late, so a share of the labelled ones would flatter every rule.
        public double? FraudShare =>
            counts.FraudStopped + counts.GenuineStopped == 0 ? null : (double)counts.FraudStopped / counts.Stopped;
    }
}
