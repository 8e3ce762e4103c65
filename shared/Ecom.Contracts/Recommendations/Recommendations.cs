namespace Ecom.Contracts.Recommendations;

/// <summary>
/// A batch of recommendation responses that were served. Published by recommendation. Later clicks refer to a response
/// by its id.
/// </summary>
public sealed record RecommendationsServed
{
    /// <summary>The responses, from 1 to 100.</summary>
    public required IReadOnlyList<ServedRecommendation> Answers { get; init; }
}

/// <summary>One response of the recommendation service.</summary>
public sealed record ServedRecommendation
{
    /// <summary>The id of the response, which the storefront sends back with later events.</summary>
    public required string RecommendationId { get; init; }

    /// <summary>The requested placement.</summary>
    public required string Placement { get; init; }

    /// <summary>Customer; null if anonymous.</summary>
    public string? CustomerId { get; init; }

    /// <summary>Products in the order shown.</summary>
    public required IReadOnlyList<string> ProductIds { get; init; }

    /// <summary>The model version that produced the response; null for a fallback without a model.</summary>
    public int? ModelVersion { get; init; }

    /// <summary>
    /// The list that the products came from, for example "personal", "session", "similar" or "popular".
    /// </summary>
    public required string Source { get; init; }

    /// <summary>The experiment that the response belongs to; null if there is none.</summary>
    public string? Experiment { get; init; }

    /// <summary>Arm of the experiment; null if none.</summary>
    public string? Arm { get; init; }

    /// <summary>The probability that a visitor is assigned to this arm; null without an experiment.</summary>
    public double? Propensity { get; init; }

    /// <summary>
    /// The probability of each product appearing at its position; null if the response was not randomized.
    /// </summary>
    public IReadOnlyList<double>? Propensities { get; init; }

    /// <summary>When the response was served, in UTC.</summary>
    public required DateTimeOffset ServedAt { get; init; }
}

/// <summary>
/// The recommendation lists of a model version are complete and being served. Published by recommendation.
/// </summary>
public sealed record RecommendationsRefreshed
{
    /// <summary>The model version the lists were made with.</summary>
    public required int ModelVersion { get; init; }

    /// <summary>Trainer that made the model.</summary>
    public required string Trainer { get; init; }

    /// <summary>The number of customers with a list.</summary>
    public required int Customers { get; init; }

    /// <summary>The number of products with a list of similar products.</summary>
    public required int Products { get; init; }

    /// <summary>When the switch happened, UTC.</summary>
    public required DateTimeOffset RefreshedAt { get; init; }
}
