namespace Ecom.Contracts.Fraud;

/// <summary>A payment of an alert or case, with the ids that a shop needs to release or cancel its order.</summary>
public sealed record FraudPayment
{
    /// <summary>The shop's payment id.</summary>
    public required string PaymentId { get; init; }

    /// <summary>The id of the order; null if it is not known.</summary>
    public string? OrderId { get; init; }

    /// <summary>The decision on the payment.</summary>
    public required FraudDecision Decision { get; init; }

    /// <summary>Whether the bank authorised the payment; null if that was not reported.</summary>
    public bool? Succeeded { get; init; }
}
