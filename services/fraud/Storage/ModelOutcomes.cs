namespace Ecom.Fraud.Storage;

/// <summary>How true the scores of a version were over a week of payments.</summary>
internal sealed record ModelOutcomes
{
    /// <summary>The version of the model.</summary>
    public required int Version { get; init; }

    public required DateTimeOffset From { get; init; }

    public required DateTimeOffset To { get; init; }

    /// <summary>The quality metrics by name.</summary>
    public required IReadOnlyDictionary<string, double> Metrics { get; init; }

    /// <summary>Payments with a label that it rests on.</summary>
    public required int Payments { get; init; }
}
