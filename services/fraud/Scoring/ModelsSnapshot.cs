namespace Ecom.Fraud.Scoring;

/// <summary>Models and policy at one moment.</summary>
internal sealed record ModelsSnapshot
{
    /// <summary>Decides with the rules, unless there is a <see cref="Fallback"/>; null if there is none.</summary>
    public ServedModel? Champion { get; init; }

    /// <summary>Is asked without effect; null if there is none.</summary>
    public ServedModel? Challenger { get; init; }

    /// <summary>Why rules decide alone although there is a model; null if they do not.</summary>
    public string? Fallback { get; init; }

    public required CostPolicy Policy { get; init; }
}
