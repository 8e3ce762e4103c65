using Ecom.Contracts.Fraud;
using Ecom.Contracts.Payments;
using Ecom.Fraud.Features;
using Ecom.Shops.Cleaning;

namespace Ecom.Fraud.Decisions;

/// <summary>Combines bank results, and applies them to a payment.</summary>
internal static class BankResultExtensions
{
    extension(BankResult result)
    {
        /// <summary>Whether the payment has reached the bank, so that it is too late to ask for 3-D Secure.</summary>
        public bool EndsStepUp => result.ThreeDsResult is not null || result.Succeeded is not null
            || IsDefinite(result.CvcResult) || IsDefinite(result.AvsResult);

        public static BankResult From(PaymentAttempted payment) => new()
        {
            ThreeDsResult = payment.Authentication,
            CvcResult = payment.CodeCheck,
            AvsResult = payment.AddressCheck,
            ProviderRisk = payment.ProviderRisk,
            DeclineCode = payment.DeclineCode,
            Succeeded = payment.Succeeded,
            OrderId = payment.OrderId,
        };

        /// <summary>Returns the checks among a payment's text features.</summary>
        public static BankResult From(IReadOnlyDictionary<string, string> texts) => new()
        {
            ThreeDsResult = texts.GetValueOrDefault("authentication"),
            CvcResult = texts.GetValueOrDefault("code_check"),
            AvsResult = texts.GetValueOrDefault("address_check"),
            ProviderRisk = texts.GetValueOrDefault("provider_risk"),
            DeclineCode = texts.GetValueOrDefault("decline_code"),
        };

        /// <summary>Returns the reported checks as text features.</summary>
        public Dictionary<string, string> GetTexts() => new (string Name, string? Value)[]
            {
                ("authentication", result.ThreeDsResult), ("code_check", result.CvcResult),
                ("address_check", result.AvsResult), ("provider_risk", result.ProviderRisk),
                ("decline_code", result.DeclineCode),
            }
            .Where(check => check.Value is not null)
            .ToDictionary(check => check.Name, check => check.Value!);

        /// <summary>Returns whether a payment must be evaluated again because of this result.</summary>
        public bool CanChange(RiskResult before) => before.Decision != FraudDecision.Block
            && (result.GetTexts().Count > 0 || (before.StepUp && result.EndsStepUp));

        /// <summary>Returns the facts that the payment would have had if this result had come with it.</summary>
        public PaymentFacts ApplyTo(PaymentFacts facts)
        {
            if (result == BankResult.None)
            {
                return facts;
            }

            var vector = NamedVector.From(facts.Vector);
            var values = vector.Values.ToArray();
            Set("is_authenticated", result.ThreeDsResult, "authenticated");
            Set("authentication_failed", result.ThreeDsResult, "failed");
            Set("authentication_attempted", result.ThreeDsResult, "attempted");
            Set("is_declined", result.Succeeded?.ToString(), bool.FalseString);
            Set("address_check_partial", result.AvsResult, "partial");
            Set("code_check_failed", result.CvcResult, "mismatch");
            Set("address_check_failed", result.AvsResult, "mismatch");
            Set("provider_risk_elevated", result.ProviderRisk, "elevated");
            Set("provider_risk_highest", result.ProviderRisk, "highest");
            var decline = PaymentChecks.IsFraudDecline(result.DeclineCode) ? "fraudulent" : result.DeclineCode;
            Set("declined_as_fraud", decline, "fraudulent");
            return facts with
            {
                Vector = new NamedVector(vector.Names, values),
                Texts = result.GetTexts().UnionBy(facts.Texts, text => text.Key).ToDictionary(),
                CanStepUp = facts.CanStepUp && !result.EndsStepUp,
            };

            void Set(string feature, string? check, string wanted)
            {
                if (check is not (null or "unchecked") && vector.Names.IndexOf(feature) is >= 0 and var index)
                {
                    values[index] = check == wanted ? 1 : 0;
                }
            }
        }

        /// <summary>Returns this result with the fields that a later one reports.</summary>
        public BankResult With(BankResult later) => new()
        {
            ThreeDsResult = later.ThreeDsResult ?? result.ThreeDsResult,
            CvcResult = later.CvcResult ?? result.CvcResult,
            AvsResult = later.AvsResult ?? result.AvsResult,
            ProviderRisk = later.ProviderRisk ?? result.ProviderRisk,
            DeclineCode = later.DeclineCode ?? result.DeclineCode,
            Succeeded = later.Succeeded ?? result.Succeeded,
            OrderId = later.OrderId ?? result.OrderId,
        };

        /// <summary>Returns the fields that are new. A check that was not performed can still get a result.</summary>
        public BankResult Except(BankResult known)
        {
            return new()
            {
                ThreeDsResult = IfNew(result.ThreeDsResult, known.ThreeDsResult),
                CvcResult = IfNew(result.CvcResult, known.CvcResult),
                AvsResult = IfNew(result.AvsResult, known.AvsResult),
                ProviderRisk = IfNew(result.ProviderRisk, known.ProviderRisk),
                DeclineCode = IfNew(result.DeclineCode, known.DeclineCode),
                Succeeded = known.Succeeded is null ? result.Succeeded : null,
                OrderId = known.OrderId is null ? result.OrderId : null,
            };

            static string? IfNew(string? check, string? old) => IsDefinite(old) || check == old ? null : check;
        }

        /// <summary>Returns the names of the fields that contradict what is known.</summary>
        public string[] FindConflicts(BankResult known)
        {
            (string Name, bool Differs)[] fields =
            [
                ("threeDsResult", Differ(result.ThreeDsResult, known.ThreeDsResult)),
                ("cvcResult", Differ(result.CvcResult, known.CvcResult)),
                ("avsResult", Differ(result.AvsResult, known.AvsResult)),
                ("succeeded", result.Succeeded is not null && known.Succeeded == !result.Succeeded),
                ("orderId", result.OrderId is not null && known.OrderId is not null && result.OrderId != known.OrderId),
            ];
            return [.. fields.Where(one => one.Differs).Select(one => one.Name)];

            static bool Differ(string? check, string? old) => IsDefinite(check) && IsDefinite(old) && check != old;
        }
    }

    private static bool IsDefinite(string? check) => check is not (null or "unchecked" or "unavailable");
}
