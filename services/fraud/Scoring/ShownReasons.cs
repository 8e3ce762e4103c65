using Ecom.Contracts.Fraud;

namespace Ecom.Fraud.Scoring;

/// <summary>The reasons that answers, messages and alerts give. A decision keeps all, to be verified.</summary>
/// <remarks>
/// A rule and several features of the model compare the amount with what the customer paid before, and say nearly the
/// same. The rule's reason is shown, since shops act on its code; without it, the model's strongest.
/// </remarks>
internal static class ShownReasons
{
    private const string OfRule = "amount_unusual";
    private const string OfModel = ModelReasons.Prefix + "amount_over_customer_";

    public static IReadOnlyList<FraudReason> Of(IReadOnlyList<FraudReason> reasons)
    {
        if (!reasons.Any(IsOfModel))
        {
            return reasons;
        }

        var shown = reasons.FirstOrDefault(reason => reason.Code == OfRule) ?? reasons.First(IsOfModel);
        return [.. reasons.Where(reason => !IsOfModel(reason) || reason == shown)];
    }

    private static bool IsOfModel(FraudReason reason) => reason.Code.StartsWith(OfModel, StringComparison.Ordinal);
}
