using System.Text.Json;
using System.Text.Json.Serialization;
using Ecom.Api.Recommendation;

namespace Ecom.Client;

/// <summary>The products to show in a placement.</summary>
public sealed record Recommendations
{
    /// <summary>
    /// The id to send with later events, as recommendation_id, to attribute clicks and orders. Empty if the client
    /// generated the response.
    /// </summary>
    public required string RecommendationId { get; init; }

    /// <summary>The requested placement.</summary>
    public string? Placement { get; init; }

    /// <summary>The experiment that the visitor takes part in, or null.</summary>
    public string? Experiment { get; init; }

    /// <summary>The visitor's experiment arm; null outside experiments.</summary>
    public string? Arm { get; init; }

    /// <summary>Whether the visitor is in the control group, which gets no products or only bestsellers.</summary>
    public bool ControlGroup { get; init; }

    /// <summary>Why this placement of a batch failed, or null if it did not.</summary>
    public PlacementError? Error { get; init; }

    /// <summary>Why the filter expression is invalid and the response is empty, or null if it is valid.</summary>
    public FilterError? FilterError { get; init; }

    /// <summary>The list that the first product came from; "none" for an empty response.</summary>
    public string? Source { get; init; }

    /// <summary>Whether any product was chosen for this visitor.</summary>
    public bool Personalised { get; init; }

    /// <summary>Products, best first.</summary>
    public required IReadOnlyList<Recommendation> Items { get; init; }

    /// <summary>The model that produced the response; null if no model is served.</summary>
    public RecommendationModel? Model { get; init; }

    /// <summary>
    /// Whether the response is degraded because no model is served, or Redis or the platform is unavailable.
    /// </summary>
    public required bool Degraded { get; init; }

    /// <summary>
    /// The cause: redis_away, lists_lost or no_model from the platform, or platform_away from this client; null if the
    /// response is not degraded.
    /// </summary>
    public string? DegradedBecause { get; init; }

    /// <summary>How the filter was applied: kept, relaxed, short or empty; null without a filter.</summary>
    public string? Filtered { get; init; }

    /// <summary>
    /// The number of products that match the filter, up to the requested count; null without a filter.
    /// </summary>
    public int? Fitting { get; init; }

    /// <summary>
    /// The parts of the request that had no effect, such as "category=Kitchn" if no product has that category.
    /// </summary>
    public IReadOnlyList<string> Ignored { get; init; } = [];

    /// <summary>The products on the page or in the cart that are sold out or not on sale in any variant.</summary>
    public IReadOnlyList<string> Unavailable { get; init; } = [];

    /// <summary>Cursor of the next page; null when there is none.</summary>
    public string? Next { get; init; }

    /// <summary>Where the response came from.</summary>
    [JsonIgnore]
    public AnswerOrigin Origin { get; init; }

    /// <summary>The age of a cached response; zero for all other responses.</summary>
    [JsonIgnore]
    public TimeSpan Age { get; init; }
}

/// <summary>The origin of a response.</summary>
public enum AnswerOrigin
{
    /// <summary>A live response from the platform.</summary>
    Platform,

    /// <summary>The cached response to the same request.</summary>
    LastKnown,

    /// <summary>The products that the platform recently recommended most often, across all visitors.</summary>
    Popular,

    /// <summary>The configured fallback products.</summary>
    Configured,

    /// <summary>An empty response, because the platform is unavailable and there is no fallback.</summary>
    Nobody,
}

/// <summary>The catalogue data that recommended and ranked products share.</summary>
public abstract record ProductDetails
{
    /// <summary>The id of the product's group of variants.</summary>
    public string? Group { get; init; }

    /// <summary>The name of the group, without size or colour; null if the catalogue has none.</summary>
    public string? GroupName { get; init; }

    /// <summary>What distinguishes the variant, such as its size; null if the catalogue has nothing.</summary>
    public IReadOnlyDictionary<string, string>? Options { get; init; }

    /// <summary>The price; null if the catalogue has none.</summary>
    public ProductPrice? Price { get; init; }

    /// <summary>The main category; null if the catalogue has none.</summary>
    public string? Category { get; init; }

    /// <summary>The brand; null if the catalogue has none.</summary>
    public string? Brand { get; init; }

    /// <summary>The attributes that the placement lists; null if there are none.</summary>
    public IReadOnlyDictionary<string, JsonElement>? Attributes { get; init; }
}

/// <summary>One product to show.</summary>
public sealed record Recommendation : ProductDetails
{
    /// <summary>The position, starting at 1.</summary>
    public required int Position { get; init; }

    /// <summary>Product id.</summary>
    public required string ProductId { get; init; }

    /// <summary>The product name; null if it is not in the catalogue.</summary>
    public string? Name { get; init; }

    /// <summary>The http or https URL of the product's page; null if the catalogue has none.</summary>
    public string? Url { get; init; }

    /// <summary>The http or https URL of the product's image; null if the catalogue has none.</summary>
    public string? ImageUrl { get; init; }

    /// <summary>The score, comparable only within one source of one response.</summary>
    public required float Score { get; init; }

    /// <summary>The list that it came from: personal, session, similar, bought-together, segment,
    /// trending, popular, recently-viewed, buy-again, new-arrivals or catalogue.</summary>
    public required string Source { get; init; }

    /// <summary>Why it is shown.</summary>
    public required RecommendationReason Reason { get; init; }
}

/// <summary>Why a product is shown.</summary>
public sealed record RecommendationReason
{
    /// <summary>
    /// A stable code, for example because_you_bought. The code seen marks a product that the visitor viewed before.
    /// </summary>
    public required string Code { get; init; }

    /// <summary>The text to display.</summary>
    public required string Text { get; init; }

    /// <summary>The product that the reason refers to; null if there is none.</summary>
    public string? ProductId { get; init; }

    /// <summary>The name of that product in the requested language.</summary>
    public string? ProductName { get; init; }

    /// <summary>What the visitor did beyond viewing, if the code is seen: rated, carted or wished.</summary>
    public string? Action { get; init; }

    /// <summary>True if the code is goes_with and both products have the same category.</summary>
    public bool? Substitute { get; init; }

    /// <summary>The visitor's segment; null unless the code is popular_in_segment.</summary>
    public string? Segment { get; init; }

    /// <summary>Baskets with both products; null unless the code is bought_together.</summary>
    public int? Together { get; init; }

    /// <summary>The number of baskets with the product that the reason refers to.</summary>
    public int? Of { get; init; }
}

/// <summary>The model that produced a response.</summary>
public sealed record RecommendationModel
{
    /// <summary>Version in the registry.</summary>
    public required int Version { get; init; }

    /// <summary>The trainer that produced the model.</summary>
    public required string Trainer { get; init; }

    /// <summary>The generation of precomputed lists that is served.</summary>
    public required long Generation { get; init; }

    /// <summary>The seconds since this generation was activated.</summary>
    public required double AgeSeconds { get; init; }
}
