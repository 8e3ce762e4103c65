using Ecom.Contracts.Fraud;

namespace Ecom.Fraud.Decisions;

/// <summary>Selects the reasons shown in responses, messages and alerts.</summary>
/// <remarks>
/// Decisions from earlier releases can hold several reasons for one fact. Only the model's strongest is shown, or the
/// rule's if it is about the amount, because shops act on the codes of rules.
/// </remarks>
internal static class ShownReasons
{
    private const string AmountRule = "amount_unusual";

    public static IReadOnlyList<FraudReason> Select(IReadOnlyList<FraudReason> reasons)
    {
        if (!reasons.Any(ModelReasons.Includes))
        {
            return reasons;
        }

        HashSet<string> named = reasons.Any(reason => reason.Code == AmountRule) ? [ReasonTopics.Amount] : [];
        return
        [
            .. reasons.Where(reason =>
                !ModelReasons.Includes(reason) || named.Add(ReasonTopics.Find(ModelReasons.GetFeature(reason)))),
        ];
    }
}
