using System.Text.Json.Serialization;

namespace Ecom.Recommendation.Rules;

/// <summary>Which products: every stated condition must hold, one of several values is enough.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record RuleCondition
{
    public IReadOnlyList<string> Products { get; init => field = value ?? []; } = [];

    public IReadOnlyList<string> Brands { get; init => field = value ?? []; } = [];

    /// <summary>A category holds those below it: "Home" holds "Home / Lights".</summary>
    public IReadOnlyList<string> Categories { get; init => field = value ?? []; } = [];

    /// <summary>Minor units of the base currency, included.</summary>
    public long? PriceFrom { get; init; }

    /// <summary>The highest price, inclusive, in minor units of the base currency.</summary>
    public long? PriceTo { get; init; }

    /// <summary>Units on hand, included; unknown stock fits no bound.</summary>
    public int? StockFrom { get; init; }

    /// <summary>The highest number of units in stock, inclusive.</summary>
    public int? StockTo { get; init; }

    /// <summary>known or anonymous; null: everybody.</summary>
    public string? Visitor { get; init; }

    /// <summary>Whether it says nothing of products.</summary>
    [JsonIgnore]
    public bool IsEmpty =>
        Products is not { Count: > 0 } && Brands is not { Count: > 0 } && Categories is not { Count: > 0 }
        && PriceFrom is null && PriceTo is null && StockFrom is null && StockTo is null;
}
