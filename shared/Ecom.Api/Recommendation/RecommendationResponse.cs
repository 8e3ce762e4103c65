using System.Text.Json;

namespace Ecom.Api.Recommendation;

/// <summary>
/// The recommended products for a placement, best first, each with its reason. It describes the output of
/// <c>ResponseWriter</c>.
/// </summary>
public sealed record RecommendationResponse
{
    /// <summary>
    /// The ID of this response. Send it with later events as properties.recommendation_id to attribute clicks and
    /// orders.
    /// </summary>
    public required string RecommendationId { get; init; }

    public required string Placement { get; init; }

    /// <summary>The experiment that the visitor takes part in, if any.</summary>
    public string? Experiment { get; init; }

    /// <summary>The experiment arm that was applied, if any.</summary>
    public string? Arm { get; init; }

    /// <summary>True if the visitor is in the control group, and absent otherwise. The list may be empty.</summary>
    public bool? ControlGroup { get; init; }

    /// <summary>Why this placement of a batch failed. It is absent otherwise.</summary>
    public PlacementError? Error { get; init; }

    /// <summary>The list that the first product came from, or "none" if the response is empty.</summary>
    public required string Source { get; init; }

    /// <summary>Whether any product was selected for this visitor. It is false for unknown visitors.</summary>
    public required bool Personalised { get; init; }

    public required IReadOnlyList<RecommendedProduct> Items { get; init; }

    /// <summary>The model that the response is based on, or null until a model has been promoted.</summary>
    public required ModelInfo? Model { get; init; }

    /// <summary>
    /// True if Redis is unavailable, lists are being rebuilt, or no model is served yet. The response then contains the
    /// last known lists, popular products or other catalogue products.
    /// </summary>
    public required bool Degraded { get; init; }

    /// <summary>Why the response is degraded: redis_away, lists_lost or no_model. It is absent otherwise.</summary>
    public string? DegradedBecause { get; init; }

    /// <summary>
    /// The outcome of the request's filter: kept (every product matches), relaxed (too few match, so other products
    /// follow), or short or empty (too few match and strict is set). It is absent if there is no filter.
    /// </summary>
    public string? Filtered { get; init; }

    /// <summary>Why the filter is invalid. The response then has no items. It is absent otherwise.</summary>
    public FilterError? FilterError { get; init; }

    /// <summary>The number of available products that match the filter, up to the requested count.</summary>
    public int? Fitting { get; init; }

    /// <summary>
    /// The parts of the request that had no effect, if any. A visitor's id that the key may not use is listed by name.
    /// Unknown products and values that match no product are listed as name=value.
    /// </summary>
    public IReadOnlyList<string>? Ignored { get; init; }

    /// <summary>
    /// The products on the page or in <c>cart</c> that are sold out or not on sale in any variant. It is absent if
    /// there are none.
    /// </summary>
    public IReadOnlyList<string>? Unavailable { get; init; }

    /// <summary>
    /// Send this value as <c>cursor</c> to get the next page without repeats. It is absent if there is no next page.
    /// </summary>
    public string? Next { get; init; }
}

/// <summary>A product in a list, with its catalogue fields.</summary>
public abstract record ListedProduct
{
    /// <summary>The position, starting at 1.</summary>
    public required int Position { get; init; }

    public required string ProductId { get; init; }

    /// <summary>The name in the requested language, or null if the product is not in the catalogue.</summary>
    public required string? Name { get; init; }

    /// <summary>The id of the variant's parent. A product without a parent has its own id here.</summary>
    public required string Group { get; init; }

    /// <summary>The name of the parent; absent if it is unknown.</summary>
    public string? GroupName { get; init; }

    /// <summary>What distinguishes the variant, such as its size; absent if it has no options.</summary>
    public IReadOnlyDictionary<string, string>? Options { get; init; }

    /// <summary>The list price; absent if it is unknown.</summary>
    public ProductPrice? Price { get; init; }

    /// <summary>The path of the main category, such as "Home / Lights"; absent if it is unknown.</summary>
    public string? Category { get; init; }

    /// <summary>The brand; absent if it is unknown.</summary>
    public string? Brand { get; init; }

    /// <summary>The attributes that the placement lists, with their JSON types; absent if it lists none.</summary>
    public JsonElement? Attributes { get; init; }

    /// <summary>The URL of the product's page, or else of its parent's; absent if the catalogue has none.</summary>
    public string? Url { get; init; }

    /// <summary>The URL of the product's image, or else of its parent's; absent if the catalogue has none.</summary>
    public string? ImageUrl { get; init; }
}

/// <summary>One recommended product.</summary>
public sealed record RecommendedProduct : ListedProduct
{
    /// <summary>The score, comparable only within one source of one response.</summary>
    public required float Score { get; init; }

    /// <summary>
    /// The source list: personal, session, similar, bought-together, recently-viewed, buy-again, new-arrivals, segment,
    /// trending, popular or catalogue.
    /// </summary>
    public required string Source { get; init; }

    public required Reason Reason { get; init; }
}

/// <summary>A price in the shop's base currency.</summary>
/// <param name="Amount">The amount in minor units, such as 1999 for 19.99.</param>
/// <param name="Currency">The ISO 4217 code.</param>
public sealed record ProductPrice(long Amount, string Currency);

/// <summary>The model that a response is based on.</summary>
public sealed record ModelInfo
{
    /// <summary>The version of the model.</summary>
    public required int Version { get; init; }

    /// <summary>The name of the training algorithm.</summary>
    public required string Trainer { get; init; }

    /// <summary>The number of the served set of lists.</summary>
    public required long Generation { get; init; }

    /// <summary>The time in seconds since these lists started to be served.</summary>
    public required double AgeSeconds { get; init; }
}

/// <summary>The error that a placement would have had as a request of its own.</summary>
/// <param name="Status">The HTTP status.</param>
/// <param name="Title">A summary.</param>
/// <param name="Detail">An explanation, or null.</param>
/// <param name="Errors">The messages for each invalid parameter, or null.</param>
public sealed record PlacementError(
    int Status, string Title, string? Detail = null, IReadOnlyDictionary<string, string[]>? Errors = null);
