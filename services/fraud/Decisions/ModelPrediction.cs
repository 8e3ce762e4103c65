using Ecom.Contracts.Fraud;

namespace Ecom.Fraud.Decisions;

/// <summary>A model version's prediction for a payment. It is stored with the decision.</summary>
internal sealed record ModelPrediction
{
    /// <summary>The version of the model.</summary>
    public required int Version { get; init; }

    /// <summary>The calibrated probability that the payment is fraudulent, from 0 to 1.</summary>
    public required double Score { get; init; }

    /// <summary>
    /// The share of known payments that are less anomalous, from 0 to 1. It does not depend on labels. Null if the
    /// version has no anomaly score.
    /// </summary>
    public double? Anomaly { get; init; }

    /// <summary>
    /// How far a model that was trained on few frauds moves the estimate of graded rules towards its own, from 0 to 1.
    /// Null if it counts in full.
    /// </summary>
    public double? Credibility { get; init; }

    /// <summary>The decision with the lowest expected cost for this score under the cost policy.</summary>
    public required FraudDecision Decision { get; init; }
}

/// <summary>The naming of model reason codes.</summary>
internal static class ModelReasons
{
    /// <summary>The prefix of a model reason code. The feature name follows it.</summary>
    public const string Prefix = "model:";

    public static bool Includes(FraudReason reason) => reason.Code.StartsWith(Prefix, StringComparison.Ordinal);

    public static string GetFeature(FraudReason reason) => reason.Code[Prefix.Length..];
}
