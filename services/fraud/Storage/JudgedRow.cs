namespace Ecom.Fraud.Storage;

/// <summary>What champion and challenger said of a payment, and its label.</summary>
internal sealed record JudgedRow
{
    public required int? ModelVersion { get; init; }

    public required double? ModelScore { get; init; }

    public required int? ChallengerVersion { get; init; }

    public required double? ChallengerScore { get; init; }

    public required bool Fraud { get; init; }
}
