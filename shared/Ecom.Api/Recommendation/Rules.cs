using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;

namespace Ecom.Api.Recommendation;

/// <summary>A rule with its state.</summary>
public sealed record Rule
{
    /// <summary>The rule's id.</summary>
    public required long Number { get; init; }

    /// <summary>The version, which increases with every change.</summary>
    public required int Version { get; init; }

    /// <summary>The state: draft, active or retired.</summary>
    public required string State { get; init; }

    public required RulePlan Plan { get; init; }

    public required string ChangedBy { get; init; }

    public required DateTimeOffset ChangedAt { get; init; }

    /// <summary>Returns whether the rule is active and has not expired at the given time.</summary>
    public bool IsActiveAt(DateTimeOffset now) => State == "active" && Plan.ExpiresAt > now;
}

/// <summary>The definition of a business rule. Exactly one of the four effects must be provided.</summary>
/// <example>
/// {"title": "Promote lamps", "owner": "merchandising", "expiresAt": "2030-12-31T00:00:00Z",
///  "when": {"categories": ["Home / Lights"], "stockFrom": 5}, "promote": 0.3}
/// </example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record RulePlan
{
    /// <summary>A short description of the rule's purpose.</summary>
    [Required]
    public string Title { get; set; } = string.Empty;

    /// <summary>The person or team responsible for the rule.</summary>
    [Required]
    public string Owner { get; set; } = string.Empty;

    /// <summary>When the rule expires.</summary>
    [Required]
    public DateTimeOffset? ExpiresAt { get; set; }

    /// <summary>The higher priority wins if two rules claim the same position or product. The default is 0.</summary>
    public int Priority { get; set; }

    /// <summary>The placements that the rule applies to. An empty list means all placements.</summary>
    public IReadOnlyList<string> Placements { get; set => field = value ?? []; } = [];

    /// <summary>The condition that selects the products.</summary>
    [Required]
    public RuleCondition When { get; set => field = value ?? new(); } = new();

    /// <summary>The position, starting at 1, at which the best matching product is pinned.</summary>
    public int? Pin { get; set; }

    /// <summary>
    /// The factor that a product's rank is divided by, from 0.01 to 100. A value of 2 moves the tenth product to about
    /// fifth, and 0.5 does the opposite.
    /// </summary>
    public double? Boost { get; set; }

    /// <summary>Set to true to hide matching products.</summary>
    public bool? Exclude { get; set; }

    /// <summary>The share of the list that matching products get if there are enough, from 0.01 to 1.</summary>
    public double? Promote { get; set; }

    /// <summary>The name of the effect.</summary>
    [JsonIgnore]
    public string Effect =>
        Pin is not null ? "pin" : Boost is not null ? "boost" : Exclude is true ? "exclude" : "promote";

    public bool AppliesTo(string placement) => Placements.Count == 0 || Placements.Contains(placement);
}

/// <summary>
/// Selects products. Every provided condition must match, and a condition matches if any of its values does.
/// </summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record RuleCondition
{
    public IReadOnlyList<string> Products { get; set => field = value ?? []; } = [];

    public IReadOnlyList<string> Brands { get; set => field = value ?? []; } = [];

    /// <summary>The categories to match, including their subcategories. "Home" contains "Home / Lights".</summary>
    public IReadOnlyList<string> Categories { get; set => field = value ?? []; } = [];

    /// <summary>The minimum price (inclusive), in minor units of the base currency.</summary>
    public long? PriceFrom { get; set; }

    /// <summary>The highest price, inclusive, in minor units of the base currency.</summary>
    public long? PriceTo { get; set; }

    /// <summary>
    /// The minimum number of units in stock (inclusive). A product with unknown stock matches no stock limit.
    /// </summary>
    public int? StockFrom { get; set; }

    /// <summary>The highest number of units in stock, inclusive.</summary>
    public int? StockTo { get; set; }

    /// <summary>The visitors that the rule applies to: known, anonymous, or null for all.</summary>
    public string? Visitor { get; set; }

    /// <summary>
    /// Limits the rule to requests whose product, or a product in whose cart, matches this condition. It has the same
    /// fields, except page and visitor.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RuleCondition? Page { get; set; }

    /// <summary>Whether there is no condition on products.</summary>
    [JsonIgnore]
    public bool IsEmpty =>
        Products is not { Count: > 0 } && Brands is not { Count: > 0 } && Categories is not { Count: > 0 }
        && PriceFrom is null && PriceTo is null && StockFrom is null && StockTo is null;
}

/// <summary>The effect of a rule on a product.</summary>
public sealed record AppliedRule
{
    /// <summary>The rule's number.</summary>
    public required long Rule { get; init; }

    /// <summary>The rule's title.</summary>
    public required string Title { get; init; }

    /// <summary>The effect: pin, boost, exclude or promote.</summary>
    public required string Effect { get; init; }
}
