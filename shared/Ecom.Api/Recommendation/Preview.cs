using System.Text.Json;
using System.Text.Json.Serialization;

namespace Ecom.Api.Recommendation;

/// <summary>The unsaved change to preview. An empty object previews the current state.</summary>
/// <example>
/// {"rule": {"title": "Mug week", "owner": "merchandising", "expiresAt": "2030-12-31T00:00:00Z",
///  "when": {"products": ["mug-blue"]}, "pin": 1}}
/// </example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record PreviewRequest
{
    /// <summary>A rule to apply as if it had just been activated.</summary>
    public RulePlan? Rule { get; init; }
}

/// <summary>What a visitor would see, without random exploration.</summary>
public sealed record Preview
{
    /// <summary>The experiment that the visitor takes part in, or null.</summary>
    public string? Experiment { get; init; }

    /// <summary>The visitor's arm, or null outside experiments.</summary>
    public string? Arm { get; init; }

    /// <summary>Whether the arm has its own rules, so that a new rule does not affect this visitor.</summary>
    public required bool ArmHasOwnRules { get; init; }

    /// <summary>Whether the visitor is in the control group.</summary>
    public required bool ControlGroup { get; init; }

    /// <summary>Whether any product was selected for this visitor.</summary>
    public required bool Personalised { get; init; }

    /// <summary>Why the list is less personal than usual: redis_away, lists_lost or no_model. Otherwise null.</summary>
    public string? DegradedBecause { get; init; }

    /// <summary>Why the filter is invalid, or null.</summary>
    public FilterError? FilterError { get; init; }

    /// <summary>The values of the request that the catalogue does not know.</summary>
    public required IReadOnlyList<string> Ignored { get; init; }

    /// <summary>The products, best first.</summary>
    public required IReadOnlyList<PreviewProduct> Items { get; init; }
}

/// <summary>A recommended product with its catalogue data and the rules that apply to it.</summary>
public sealed record PreviewProduct
{
    /// <summary>The position, starting at 1.</summary>
    public required int Position { get; init; }

    public required string ProductId { get; init; }

    /// <summary>The product's name, or its id if it is not in the catalogue.</summary>
    public required string Name { get; init; }

    /// <summary>The category, if it is known.</summary>
    public string? Category { get; init; }

    /// <summary>The price in minor units of the base currency, if it is known.</summary>
    public long? Price { get; init; }

    /// <summary>The address of the product's picture, if it has one.</summary>
    public string? ImageUrl { get; init; }

    /// <summary>The attributes that the placement returns, or null if it lists none.</summary>
    public JsonElement? Attributes { get; init; }

    /// <summary>The list that the product came from.</summary>
    public required string Source { get; init; }

    public required Reason Reason { get; init; }

    /// <summary>The rules that apply to the product, highest priority first. An unsaved rule has number 0.</summary>
    public required IReadOnlyList<AppliedRule> Rules { get; init; }
}
