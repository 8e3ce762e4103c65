using Ecom.Contracts.Fraud;

namespace Ecom.Fraud.Decisions;

/// <summary>The naming of model reason codes.</summary>
internal static class ModelReasons
{
    /// <summary>The prefix of a model reason code. The feature name follows it.</summary>
    public const string Prefix = "model:";

    public static bool Includes(FraudReason reason) => reason.Code.StartsWith(Prefix, StringComparison.Ordinal);

    public static string GetFeature(FraudReason reason) => reason.Code[Prefix.Length..];
}
