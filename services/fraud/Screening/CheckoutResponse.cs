using System.Diagnostics.CodeAnalysis;
using Ecom.Contracts.Fraud;
using Ecom.Fraud.Decisions;

namespace Ecom.Fraud.Screening;

/// <summary>What a checkout should do. Only one that sent <c>canStepUp</c> gets StepUp.</summary>
internal enum CheckoutDecision
{
    /// <summary>Take the payment.</summary>
    Allow = FraudDecision.Allow,

    /// <summary>Hold the order for review.</summary>
    Review = FraudDecision.Review,

    /// <summary>Decline the payment.</summary>
    Block = FraudDecision.Block,

    /// <summary>Ask for 3-D Secure, and report the result.</summary>
    StepUp,
}

/// <summary>The decision on a payment, as the checkout gets it.</summary>
internal sealed record CheckoutResponse : DecisionDetails
{
    [SetsRequiredMembers]
    private CheckoutResponse(DecisionDetails details)
        : base(details)
    {
    }

    /// <summary>Whether to take the payment, hold its order, decline it, or ask for 3-D Secure.</summary>
    public required CheckoutDecision Decision { get; init; }

    public static CheckoutResponse From(Decision decision, bool canStepUp) => new(DecisionResponse.From(decision))
    {
        Decision = decision.StepUp && canStepUp ? CheckoutDecision.StepUp : (CheckoutDecision)decision.Action,
    };

    /// <summary>Names the payment by the caller's id.</summary>
    public CheckoutResponse Under(string id) =>
        this with { PaymentId = id, OtherIds = [.. OtherIds.Prepend(PaymentId).Where(other => other != id)] };
}
