using System.Text.Json.Serialization;
using Ecom.Contracts.Customers;

namespace Ecom.Api.Profiling;

/// <summary>A customer's profile.</summary>
public sealed record CustomerProfile
{
    private static readonly Dictionary<string, string> _none = [];

    public required string CustomerId { get; init; }

    /// <summary>The ISO 3166 country code, or null if it is unknown.</summary>
    public string? Country { get; init; }

    /// <summary>The state, county or other region as provided, or null if it is unknown.</summary>
    public string? Region { get; init; }

    /// <summary>The city as provided, or null if it is unknown.</summary>
    public string? City { get; init; }

    /// <summary>The year of birth, or null if it is unknown.</summary>
    public int? BirthYear { get; init; }

    /// <summary>The month and day of birth, such as "12-31". Null if it is unknown or not stored.</summary>
    public string? Birthday { get; init; }

    /// <summary>One of "female", "male" or "other", or null if it is unknown.</summary>
    public string? Gender { get; init; }

    /// <summary>The customer's latest consent choice for each purpose.</summary>
    public IReadOnlyList<Consent> Consents { get; init; } = [];

    /// <summary>The shop's custom traits by name.</summary>
    public IReadOnlyDictionary<string, string> Traits { get; init; } = _none;

    public DateTimeOffset? RegisteredAt { get; init; }

    /// <summary>
    /// The name of the segment. Null if no segmentation has been promoted or the customer has no orders.
    /// </summary>
    public string? Segment { get; init; }

    /// <summary>The version of the segmentation that assigned the segment, or null if there is no segment.</summary>
    public int? SegmentVersion { get; init; }

    public DateTimeOffset? SegmentSince { get; init; }

    /// <summary>The number of the customer's cluster, or null if they are in none.</summary>
    public int? ClusterId { get; init; }

    /// <summary>The name of that cluster.</summary>
    public string? ClusterName { get; init; }

    /// <summary>The number of orders that were not cancelled.</summary>
    public required int Orders { get; init; }

    /// <summary>The total of non-cancelled orders before refunds, in minor units of the base currency.</summary>
    public required long Spent { get; init; }

    /// <summary>The refunds of non-cancelled orders, in minor units of the base currency.</summary>
    public required long Refunded { get; init; }

    /// <summary>What disputes took in addition to the refunds, in minor units of the base currency.</summary>
    public long Disputed { get; init; }

    /// <summary>Whether a payment is confirmed as fraud. The customer is then in no marketing list.</summary>
    public bool IsKnownFraud { get; init; }

    public DateTimeOffset? FirstOrderAt { get; init; }

    public DateTimeOffset? LastOrderAt { get; init; }

    /// <summary>
    /// The number of full days from the customer's last order to the shop's newest order. Null if there are no orders.
    /// </summary>
    public int? RecencyDays { get; init; }

    /// <summary>
    /// The number of full days from the customer's first order to the shop's newest order. Null if there are no orders.
    /// </summary>
    public int? AgeDays { get; init; }

    public DateTimeOffset? LastSeenAt { get; init; }

    /// <summary>The number of product views.</summary>
    public required long Views { get; init; }

    /// <summary>The number of additions to the cart.</summary>
    public required long Carts { get; init; }

    /// <summary>The customer's interests.</summary>
    public CustomerInterests Interests { get; init; } = new();

    /// <summary>
    /// The predictions for the customer, or null if there are none yet. Always serialized after the other stored
    /// fields.
    /// </summary>
    [JsonPropertyOrder(1)]
    public ScoredCustomer? Predictions { get; init; }

    /// <summary>The products to offer next. Present only if they were requested.</summary>
    [JsonPropertyOrder(2)]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<NextProduct>? NextProducts { get; init; }

    /// <summary>The purposes that the customer consented to. Empty for objectors and known fraud.</summary>
    [JsonIgnore]
    public string[] Purposes { get; init; } = [];

    /// <summary>Whether the customer withdrew "profiling" consent.</summary>
    [JsonIgnore]
    public bool HasOptedOut => Consents.Any(consent => consent is { Purpose: "profiling", Granted: false });

    /// <summary>The total of orders after refunds and disputes.</summary>
    [JsonIgnore]
    public long Kept => Spent - Refunded - Disputed;
}

/// <summary>A customer's interests, derived from all their product interactions. Recent ones weigh more.</summary>
/// <remarks>
/// A share is relative to the total weight of all likes and dislikes plus the weight of one order. A single view
/// therefore counts little, and shares decay to zero. A negative share means dislike.
/// </remarks>
public sealed record CustomerInterests
{
    private static readonly Dictionary<string, double> _none = [];

    /// <summary>The interest share of each category, from −1 to 1. Each level of a path is listed separately.</summary>
    public IReadOnlyDictionary<string, double> Categories { get; init; } = _none;

    /// <summary>The interest share of each brand, from −1 to 1.</summary>
    public IReadOnlyDictionary<string, double> Brands { get; init; } = _none;

    /// <summary>The preferred third of the price range: "low", "middle" or "high". Null if it is unknown.</summary>
    public string? PriceLevel { get; init; }

    /// <summary>The share of orders with a coupon or a reduced price. Null if there are no orders.</summary>
    public double? Discounts { get; init; }

    /// <summary>
    /// The hour at which the customer usually visits, from 0 to 23 in the shop's time zone. Null if it is unknown.
    /// </summary>
    public int? Hour { get; init; }

    /// <summary>The most used kind of device: "mobile", "tablet" or "desktop". Null if it is unknown.</summary>
    public string? Device { get; init; }
}

/// <summary>A product to offer to a customer.</summary>
/// <param name="ProductId">The product id.</param>
/// <param name="Name">The product name, or null if the catalogue has none.</param>
/// <param name="Reason">The reason for offering the product.</param>
public sealed record NextProduct(string ProductId, string? Name, OfferReason Reason)
{
    /// <summary>The id to send back with clicks as recommendation_id. Absent in previews.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? RecommendationId { get; init; }
}

/// <summary>The reason for offering a product.</summary>
/// <param name="Code">A machine-readable code, such as "because_you_bought".</param>
/// <param name="Text">A readable explanation.</param>
public sealed record OfferReason(string Code, string Text);

/// <summary>A customer in a list. Amounts are in minor units of the base currency.</summary>
public sealed record ListedCustomer
{
    public required string CustomerId { get; init; }

    public string? Segment { get; init; }

    public string? Country { get; init; }

    /// <summary>The number of orders that were not cancelled.</summary>
    public required int Orders { get; init; }

    /// <summary>The total spend after refunds.</summary>
    public required long Spent { get; init; }

    public DateTimeOffset? LastOrderAt { get; init; }

    /// <summary>The probability of no order within 90 days. Null without an order or a prediction.</summary>
    public double? Leaves { get; init; }

    /// <summary>The customer's usual spend in 90 days, multiplied by that probability.</summary>
    public long? AtRisk { get; init; }

    /// <summary>Whether a payment is confirmed as fraud. Exports and the sort -atRisk omit such customers.</summary>
    public bool IsKnownFraud { get; init; }

    /// <summary>When the customer entered the audience that the request names.</summary>
    public DateTimeOffset? EnteredAt { get; init; }
}

/// <summary>The progress of profile updates.</summary>
public sealed record ProfileBacklog
{
    /// <summary>The number of profiles waiting for an update.</summary>
    public required long Waiting { get; init; }

    /// <summary>The number of known customers.</summary>
    public required long Customers { get; init; }
}
