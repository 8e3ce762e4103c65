namespace Ecom.Fraud.Rules;

/// <summary>Counts the payments whose decision would change.</summary>
internal static class DecisionChangeExtensions
{
    extension(DecisionChange change)
    {
        public DecisionChange With(PastPayment payment) => change with
        {
            Payments = change.Payments + 1,
            Frauds = change.Frauds + (payment.FraudNow == true ? 1 : 0),
            Genuine = change.Genuine + (payment.FraudNow == false ? 1 : 0),
            Unlabelled = change.Unlabelled + (payment.FraudNow is null ? 1 : 0),
            Amount = change.Amount + payment.BaseAmount,
        };
    }
}

/// <summary>Counts payments by their labels.</summary>
internal static class LabelCountsExtensions
{
    extension(LabelCounts counts)
    {
        public LabelCounts With(bool? fraud, bool matches) => counts with
        {
            Frauds = counts.Frauds + (fraud == true ? 1 : 0),
            Caught = counts.Caught + (fraud == true && matches ? 1 : 0),
            FalsePositives = counts.FalsePositives + (fraud == false && matches ? 1 : 0),
            Unlabelled = counts.Unlabelled + (fraud is null && matches ? 1 : 0),
        };
    }
}
