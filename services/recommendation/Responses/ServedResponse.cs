using Ecom.Contracts.Recommendations;
using Ecom.Recommendation.Requests;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Responses;

/// <summary>A served response with the data that its metrics need.</summary>
internal sealed record ServedResponse
{
    /// <summary>The message to publish.</summary>
    public required ServedRecommendation Message { get; init; }

    public required ResponseId Id { get; init; }

    /// <summary>The browser ID, or null if none was provided.</summary>
    public required string? AnonymousId { get; init; }

    /// <summary>The visitor's group in the running rollout, or null if they take no part in one.</summary>
    public RolloutGroup? Rollout { get; init; }

    public required bool Degraded { get; init; }

    /// <summary>The visitor's side of the control group, or null if there is no group or no visitor.</summary>
    public Exposure? ControlExposure { get; init; }

    /// <summary>Whether the visitor got no recommendations on purpose, so that no metric counts it.</summary>
    public bool IsWithheld { get; init; }

    /// <summary>The latency inside the service.</summary>
    public required TimeSpan Elapsed { get; init; }

    /// <summary>All candidates in their order before rules, or null if the response is not sampled.</summary>
    public IReadOnlyList<string>? Candidates { get; init; }

    /// <summary>Name of the list that each candidate came from.</summary>
    public IReadOnlyList<string> Sources { get; init; } = [];

    /// <summary>The products of the page or the cart.</summary>
    public IReadOnlyList<string> Page { get; init; } = [];

    /// <summary>The <see cref="Visitor"/> keys of the customer and the browser.</summary>
    public IEnumerable<string> Visitors => Visitor.GetKeys(Message.CustomerId, AnonymousId);
}
