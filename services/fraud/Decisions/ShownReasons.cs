using Ecom.Contracts.Fraud;

namespace Ecom.Fraud.Decisions;

/// <summary>
/// Selects the reasons shown in responses, messages and alerts. The stored decision retains all of them for
/// verification.
/// </summary>
/// <remarks>
/// One rule and several model features compare the amount with the customer's earlier payments and give nearly the same
/// reason. Only the rule's reason is shown, because shops act on its code. If the rule did not match, the model's
/// strongest is shown.
/// </remarks>
internal static class ShownReasons
{
    private const string AmountRule = "amount_unusual";
    private const string AmountFeaturePrefix = ModelReasons.Prefix + "amount_over_customer_";

    public static IReadOnlyList<FraudReason> Select(IReadOnlyList<FraudReason> reasons)
    {
        if (!reasons.Any(IsAmountFeature))
        {
            return reasons;
        }

        var shown = reasons.FirstOrDefault(reason => reason.Code == AmountRule) ?? reasons.First(IsAmountFeature);
        return [.. reasons.Where(reason => !IsAmountFeature(reason) || reason == shown)];
    }

    private static bool IsAmountFeature(FraudReason reason) => reason.Code.StartsWith(AmountFeaturePrefix, StringComparison.Ordinal);
}
