using System.Text.Json.Serialization;

namespace Ecom.Contracts.Behaviour;

/// <summary>A single action by a visitor.</summary>
public sealed record Interaction
{
    /// <summary>The unique event id, assigned by ingestion.</summary>
    public required Guid EventId { get; init; }

    /// <summary>The kind of action.</summary>
    public required InteractionKind Kind { get; init; }

    /// <summary>Known customer, 1–100 characters; null while anonymous.</summary>
    public string? CustomerId { get; init; }

    /// <summary>
    /// The storefront's browser id; null if not provided. An interaction always has a customer id or an anonymous id.
    /// </summary>
    public string? AnonymousId { get; init; }

    /// <summary>The id of the related product; null for page views and searches.</summary>
    public string? ProductId { get; init; }

    /// <summary>The products in the viewed cart or list, at most 100; null if not provided.</summary>
    public IReadOnlyList<string>? ProductIds { get; init; }

    /// <summary>The category path or list name provided by the storefront.</summary>
    public string? Category { get; init; }

    /// <summary>The number of units for cart interactions; otherwise 1.</summary>
    public int Quantity { get; init; } = 1;

    /// <summary>The unit price that was shown; null if not provided.</summary>
    public Money? Price { get; init; }

    /// <summary>The rating from 1 to 5, for reviews only.</summary>
    public double? Rating { get; init; }

    /// <summary>The search query, for searches only.</summary>
    public string? Query { get; init; }

    /// <summary>How many results a search found; null if unknown.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? ResultCount { get; init; }

    /// <summary>Path of the page, for page views only.</summary>
    public string? PagePath { get; init; }

    /// <summary>The id of the recommendation response that led to this interaction; null if there was none.</summary>
    public string? RecommendationId { get; init; }

    /// <summary>The product's position in that recommendation response, starting at 1; null if unknown.</summary>
    public int? Position { get; init; }

    /// <summary>The session, device and network that the event came from.</summary>
    public required Source Source { get; init; }

    /// <summary>Event time, UTC.</summary>
    public required DateTimeOffset OccurredAt { get; init; }

    /// <summary>When ingestion received it, UTC.</summary>
    public required DateTimeOffset ReceivedAt { get; init; }

    /// <summary>
    /// True if the event is part of a history import. It updates state but triggers no alert, webhook, reorder or
    /// segment event.
    /// </summary>
    public bool Backfill { get; init; }

    /// <summary>The key that partitioned consumers order by: the customer id, or else the anonymous id.</summary>
    public required string PartitionKey { get; init; }

    /// <summary>The W3C trace context of the request that sent the event; null if not sampled.</summary>
    public string? TraceParent { get; init; }
}

/// <summary>The kinds of interaction. Kinds added by a later version are skipped.</summary>
[JsonConverter(typeof(InteractionKindConverter))]
public enum InteractionKind
{
    /// <summary>A product page was viewed.</summary>
    ProductViewed,

    /// <summary>A product was clicked in a list.</summary>
    ProductClicked,

    /// <summary>A product was added to the cart.</summary>
    ProductAdded,

    /// <summary>A product was removed from the cart.</summary>
    ProductRemoved,

    /// <summary>A product was added to the wish list.</summary>
    ProductWished,

    /// <summary>A product was rated from 1 to 5.</summary>
    ProductReviewed,

    /// <summary>A page was viewed.</summary>
    PageViewed,

    /// <summary>The shop was searched.</summary>
    Searched,

    /// <summary>A list or category page was viewed.</summary>
    ListViewed,

    /// <summary>The cart was viewed.</summary>
    CartViewed,

    /// <summary>A checkout was started.</summary>
    CheckoutStarted,

    /// <summary>A recommended product was shown.</summary>
    RecommendationShown,

    /// <summary>A recommended product was clicked.</summary>
    RecommendationClicked,
}
