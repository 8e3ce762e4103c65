namespace Ecom.Contracts.Fraud;

/// <summary>The estimated risk of a payment, and the threshold that it was compared with.</summary>
public sealed record FraudRisk
{
    /// <summary>The estimated probability of fraud, from 0 to 1.</summary>
    public required double Probability { get; init; }

    /// <summary>The risk in a word: "low", "elevated" or "high". Null if the decision was stored without it.</summary>
    public string? Level { get; init; }

    /// <summary>Whether the probability was fitted to the shop's own frauds. If not, show the level.</summary>
    public bool Calibrated { get; init; }

    /// <summary>The shop's expected loss if it takes the payment, in minor units of the base currency.</summary>
    public required long ExpectedLoss { get; init; }

    /// <summary>
    /// The probability from which the decision applies to this payment. For an allowed payment, it is the probability
    /// from which it would not have been allowed. Null if the action of a rule or list decided.
    /// </summary>
    public double? Threshold { get; init; }

    /// <summary>The source of the probability: "rules" or "model".</summary>
    public required string Source { get; init; }

    /// <summary>Whether 3-D Secure has shifted the liability for fraud to the card's issuer.</summary>
    public bool LiabilityShift { get; init; }
}
