using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Ecom.Recommendation.Placements;

namespace Ecom.Recommendation.Rules;

/// <summary>The definition of a business rule. Exactly one of the four effects must be provided.</summary>
/// <example>
/// {"title": "Promote lamps", "owner": "merchandising", "expiresAt": "2030-12-31T00:00:00Z",
///  "when": {"categories": ["Home / Lights"], "stockFrom": 5}, "promote": 0.3}
/// </example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record RulePlan
{
    private const int MaxValues = 200;

    /// <summary>A short description of the rule's purpose.</summary>
    [Required]
    public string Title { get; init; } = string.Empty;

    /// <summary>The person or team responsible for the rule.</summary>
    [Required]
    public string Owner { get; init; } = string.Empty;

    /// <summary>When the rule expires.</summary>
    [Required]
    public DateTimeOffset? ExpiresAt { get; init; }

    /// <summary>The higher priority wins if two rules claim the same position or product. The default is 0.</summary>
    public int Priority { get; init; }

    /// <summary>The placements that the rule applies to. An empty list means all placements.</summary>
    public IReadOnlyList<string> Placements { get; init => field = value ?? []; } = [];

    /// <summary>The condition that selects the products.</summary>
    [Required]
    public RuleCondition When { get; init => field = value ?? new(); } = new();

    /// <summary>The position, starting at 1, at which the best matching product is pinned.</summary>
    public int? Pin { get; init; }

    /// <summary>
    /// The factor that a product's rank is divided by, from 0.01 to 100. A value of 2 moves the tenth product to about
    /// fifth, and 0.5 does the opposite.
    /// </summary>
    public double? Boost { get; init; }

    /// <summary>Set to true to hide matching products.</summary>
    public bool? Exclude { get; init; }

    /// <summary>The share of the list that matching products get if there are enough, from 0.01 to 1.</summary>
    public double? Promote { get; init; }

    /// <summary>The name of the effect.</summary>
    [JsonIgnore]
    public string Effect =>
        Pin is not null ? "pin" : Boost is not null ? "boost" : Exclude is true ? "exclude" : "promote";

    public bool AppliesTo(string placement) => Placements.Count == 0 || Placements.Contains(placement);

    /// <summary>Returns the validation errors by JSON path.</summary>
    /// <param name="now">The current time. The rule must expire after it.</param>
    /// <param name="placements">The names of the existing placements.</param>
    public Dictionary<string, string[]> Validate(DateTimeOffset now, IReadOnlyCollection<string> placements)
    {
        var errors = new Dictionary<string, string[]>();
        errors.CheckText("title", Title);
        errors.CheckText("owner", Owner);
        if (ExpiresAt is null || ExpiresAt <= now)
        {
            errors["expiresAt"] = ["Required, and in the future, so that no rule is forgotten."];
        }

        foreach (var (index, placement) in (Placements ?? []).Index())
        {
            if (!placements.Contains(placement))
            {
                var known = string.Join(", ", placements.Order(StringComparer.Ordinal));
                errors[$"placements[{index}]"] = [$"\"{placement}\" is unknown. One of: {known}."];
            }
        }

        var effects = new object?[] { Pin, Boost, Exclude, Promote }.Count(effect => effect is not null);
        if (effects != 1 || Exclude is false)
        {
            errors["$"] = ["Provide exactly one of pin, boost, exclude (true), promote."];
        }

        errors.CheckRange("pin", Pin, 1, 200);
        errors.CheckRange("boost", Boost, 0.01, 100);
        errors.CheckRange("promote", Promote, 0.01, 1);
        ValidateCondition(errors);
        return errors;
    }

    private void ValidateCondition(Dictionary<string, string[]> errors)
    {
        ValidateValues(errors, "when.products", When.Products);
        ValidateValues(errors, "when.brands", When.Brands);
        ValidateValues(errors, "when.categories", When.Categories);
        if (When.PriceFrom > When.PriceTo)
        {
            errors["when.priceFrom"] = ["Must not be above when.priceTo."];
        }

        if (When.StockFrom > When.StockTo)
        {
            errors["when.stockFrom"] = ["Must not be above when.stockTo."];
        }

        if (When.Visitor is not (null or "known" or "anonymous"))
        {
            errors["when.visitor"] = ["One of: known, anonymous."];
        }

        if (When.IsEmpty)
        {
            errors["when"] = ["Provide a condition: products, brands, categories, price or stock."];
        }
    }

    private static void ValidateValues(Dictionary<string, string[]> errors, string path, IReadOnlyList<string>? values)
    {
        if (values is { Count: > MaxValues })
        {
            errors[path] = [$"At most {MaxValues}."];
        }

        foreach (var (index, value) in (values ?? []).Index())
        {
            errors.CheckText($"{path}[{index}]", value);
        }
    }
}

/// <summary>A rule with its state.</summary>
internal sealed record Rule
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

/// <summary>
/// Selects products. Every provided condition must match, and a condition matches if any of its values does.
/// </summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record RuleCondition
{
    public IReadOnlyList<string> Products { get; init => field = value ?? []; } = [];

    public IReadOnlyList<string> Brands { get; init => field = value ?? []; } = [];

    /// <summary>The categories to match, including their subcategories. "Home" contains "Home / Lights".</summary>
    public IReadOnlyList<string> Categories { get; init => field = value ?? []; } = [];

    /// <summary>The minimum price (inclusive), in minor units of the base currency.</summary>
    public long? PriceFrom { get; init; }

    /// <summary>The highest price, inclusive, in minor units of the base currency.</summary>
    public long? PriceTo { get; init; }

    /// <summary>
    /// The minimum number of units in stock (inclusive). A product with unknown stock matches no stock limit.
    /// </summary>
    public int? StockFrom { get; init; }

    /// <summary>The highest number of units in stock, inclusive.</summary>
    public int? StockTo { get; init; }

    /// <summary>The visitors that the rule applies to: known, anonymous, or null for all.</summary>
    public string? Visitor { get; init; }

    /// <summary>Whether there is no condition on products.</summary>
    [JsonIgnore]
    public bool IsEmpty =>
        Products is not { Count: > 0 } && Brands is not { Count: > 0 } && Categories is not { Count: > 0 }
        && PriceFrom is null && PriceTo is null && StockFrom is null && StockTo is null;
}
