using System.Text.Json.Nodes;
using Ecom.Console.Api;
using Ecom.Rules.Syntax;

namespace Ecom.Console.Recommendations;

/// <summary>Whose list to preview, and where. The product is the one on the page or in the cart.</summary>
public sealed record Visit(
    string Placement, string? CustomerId = null, string? AnonymousId = null, string? ProductId = null)
{
    public string? Filter { get; init; }

    public string? Language { get; init; }

    public Task<Preview> PreviewAsync(ServiceApi api, RulePlan? rule, CancellationToken cancellation) =>
        At(api, "preview").With("productId", ProductId).QueryAsync<Preview>(new { rule }, cancellation);

    public Resource Explain(ServiceApi api, string productId) =>
        At(api, "explain").With("cart", ProductId).With("productId", productId);

    private Resource At(ServiceApi api, string operation) => api.Recommendation($"v1/recommendations/{operation}")
        .With("filter", Filter).With("language", Language)
        .With("placement", Placement).With("customerId", CustomerId).With("anonymousId", AnonymousId);
}

/// <summary>What a visitor would see.</summary>
public sealed record Preview(
    string? Experiment,
    string? Arm,
    bool ArmHasOwnRules,
    bool ControlGroup,
    bool Personalised,
    string? DegradedBecause,
    Diagnostic? FilterError,
    string[]? Ignored,
    PreviewProduct[] Items);

public sealed record PreviewProduct(
    int Position,
    string ProductId,
    string Name,
    string? Category,
    long? Price,
    string? ImageUrl,
    JsonObject? Attributes,
    string Source,
    Reason Reason,
    AppliedRule[] Rules);

public sealed record Reason(string Text);

public sealed record AppliedRule(long Rule, string Title, string Effect);

/// <summary>Why a product is or is not in a visitor's list.</summary>
public sealed record Explanation(
    int? Position, string? NotShownBecause, ListEntry[] Lists, Ranking? Ranking, AppliedRule[] Rules,
    string? ShownVariant, string? Group, string? GroupName);

public sealed record ListEntry(string List, int Rank, int Length, Reason Reason);

public sealed record Ranking(int Candidates, int? BeforeRules, double RatingPenalty);
