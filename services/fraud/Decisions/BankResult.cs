using System.Text.Json.Serialization;
using Ecom.Contracts.Fraud;
using Ecom.Contracts.Payments;
using Ecom.Fraud.Features;
using Ecom.Shops.Cleaning;

namespace Ecom.Fraud.Decisions;

/// <summary>What the bank reported about a payment. A field is null if it was not reported.</summary>
internal sealed record BankResult
{
    public static BankResult None { get; } = new();

    /// <summary>The 3-D Secure result: authenticated, attempted, failed or unavailable.</summary>
    public string? ThreeDsResult { get; init; }

    /// <summary>The result of the security code check: match, mismatch or unchecked.</summary>
    public string? CvcResult { get; init; }

    /// <summary>The result of the billing address check: match, partial, mismatch or unchecked.</summary>
    public string? AvsResult { get; init; }

    /// <summary>The payment provider's own rating: normal, elevated or highest.</summary>
    public string? ProviderRisk { get; init; }

    /// <summary>Why the bank declined the payment, such as stolen_card.</summary>
    public string? DeclineCode { get; init; }

    /// <summary>Whether the bank authorised the payment.</summary>
    public bool? Succeeded { get; init; }

    /// <summary>The order that the payment is for.</summary>
    public string? OrderId { get; init; }

    /// <summary>Whether the payment has reached the bank, so that it is too late to ask for 3-D Secure.</summary>
    [JsonIgnore]
    public bool EndsStepUp =>
        ThreeDsResult is not null || Succeeded is not null || IsDefinite(CvcResult) || IsDefinite(AvsResult);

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
            ("authentication", ThreeDsResult), ("code_check", CvcResult), ("address_check", AvsResult),
            ("provider_risk", ProviderRisk), ("decline_code", DeclineCode),
        }
        .Where(check => check.Value is not null)
        .ToDictionary(check => check.Name, check => check.Value!);

    /// <summary>Returns whether a payment must be evaluated again because of this result.</summary>
    public bool CanChange(RiskResult before) =>
        before.Decision != FraudDecision.Block && (GetTexts().Count > 0 || (before.StepUp && EndsStepUp));

    /// <summary>Returns the facts that the payment would have had if this result had come with it.</summary>
    public PaymentFacts ApplyTo(PaymentFacts facts)
    {
        if (this == None)
        {
            return facts;
        }

        var vector = NamedVector.From(facts.Vector);
        var values = vector.Values.ToArray();
        Set("is_authenticated", ThreeDsResult, "authenticated");
        Set("authentication_failed", ThreeDsResult, "failed");
        Set("authentication_attempted", ThreeDsResult, "attempted");
        Set("is_declined", Succeeded?.ToString(), bool.FalseString);
        Set("address_check_partial", AvsResult, "partial");
        Set("code_check_failed", CvcResult, "mismatch");
        Set("address_check_failed", AvsResult, "mismatch");
        Set("provider_risk_elevated", ProviderRisk, "elevated");
        Set("provider_risk_highest", ProviderRisk, "highest");
        Set("declined_as_fraud", PaymentChecks.IsFraudDecline(DeclineCode) ? "fraudulent" : DeclineCode, "fraudulent");
        return facts with
        {
            Vector = new NamedVector(vector.Names, values),
            Texts = GetTexts().UnionBy(facts.Texts, text => text.Key).ToDictionary(),
            CanStepUp = facts.CanStepUp && !EndsStepUp,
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
        ThreeDsResult = later.ThreeDsResult ?? ThreeDsResult,
        CvcResult = later.CvcResult ?? CvcResult,
        AvsResult = later.AvsResult ?? AvsResult,
        ProviderRisk = later.ProviderRisk ?? ProviderRisk,
        DeclineCode = later.DeclineCode ?? DeclineCode,
        Succeeded = later.Succeeded ?? Succeeded,
        OrderId = later.OrderId ?? OrderId,
    };

    /// <summary>Returns the fields that are new. A check that was not performed can still get a result.</summary>
    public BankResult Except(BankResult known)
    {
        return new()
        {
            ThreeDsResult = IfNew(ThreeDsResult, known.ThreeDsResult),
            CvcResult = IfNew(CvcResult, known.CvcResult),
            AvsResult = IfNew(AvsResult, known.AvsResult),
            ProviderRisk = IfNew(ProviderRisk, known.ProviderRisk),
            DeclineCode = IfNew(DeclineCode, known.DeclineCode),
            Succeeded = known.Succeeded is null ? Succeeded : null,
            OrderId = known.OrderId is null ? OrderId : null,
        };

        static string? IfNew(string? check, string? old) => IsDefinite(old) || check == old ? null : check;
    }

    /// <summary>Returns the names of the fields that contradict what is known.</summary>
    public string[] FindConflicts(BankResult known)
    {
        (string Name, bool Differs)[] fields =
        [
            ("threeDsResult", Differ(ThreeDsResult, known.ThreeDsResult)),
            ("cvcResult", Differ(CvcResult, known.CvcResult)),
            ("avsResult", Differ(AvsResult, known.AvsResult)),
            ("succeeded", Succeeded is not null && known.Succeeded == !Succeeded),
            ("orderId", OrderId is not null && known.OrderId is not null && OrderId != known.OrderId),
        ];
        return [.. fields.Where(one => one.Differs).Select(one => one.Name)];

        static bool Differ(string? check, string? old) => IsDefinite(check) && IsDefinite(old) && check != old;
    }

    private static bool IsDefinite(string? check) => check is not (null or "unchecked" or "unavailable");
}
