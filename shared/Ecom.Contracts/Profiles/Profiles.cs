namespace Ecom.Contracts.Profiles;

/// <summary>A customer's profile changed in a way others may act on. Published by profiling.</summary>
public sealed record CustomerProfileChanged
{
    /// <summary>Customer id.</summary>
    public required string CustomerId { get; init; }

    /// <summary>Name of the segment the customer is in; null if none yet.</summary>
    public string? Segment { get; init; }

    /// <summary>When the last order was placed, UTC; null if none.</summary>
    public DateTimeOffset? LastOrderAt { get; init; }

    /// <summary>The number of orders so far.</summary>
    public required int Orders { get; init; }

    /// <summary>The total spent so far minus refunds, in minor units of the base currency.</summary>
    public required long Spent { get; init; }

    /// <summary>When the change was made, UTC.</summary>
    public required DateTimeOffset ChangedAt { get; init; }
}

/// <summary>
/// Segments were assigned without any customer activity, because a new segmentation was promoted, history was imported
/// or time passed. Published by profiling for consumers that store a copy. It should not trigger messages to customers.
/// </summary>
public sealed record SegmentsAssigned
{
    /// <summary>1 to 100 customers, each once.</summary>
    public required IReadOnlyList<AssignedSegment> Customers { get; init; }

    /// <summary>Version of the segmentation model.</summary>
    public required int ModelVersion { get; init; }

    /// <summary>When the segments were assigned, UTC.</summary>
    public required DateTimeOffset AssignedAt { get; init; }
}

/// <summary>The segment of a customer.</summary>
public sealed record AssignedSegment
{
    /// <summary>Customer id.</summary>
    public required string CustomerId { get; init; }

    /// <summary>Segment name.</summary>
    public required string Segment { get; init; }
}

/// <summary>A customer entered a segment. Published by profiling, never for imported history.</summary>
public sealed record CustomerEnteredSegment
{
    /// <summary>Customer id.</summary>
    public required string CustomerId { get; init; }

    /// <summary>Segment name.</summary>
    public required string Segment { get; init; }

    /// <summary>Version of the segmentation model.</summary>
    public required int ModelVersion { get; init; }

    /// <summary>When the customer entered the segment, in UTC.</summary>
    public required DateTimeOffset EnteredAt { get; init; }
}

/// <summary>A customer left a segment. Published by profiling, never for imported history.</summary>
public sealed record CustomerLeftSegment
{
    /// <summary>Customer id.</summary>
    public required string CustomerId { get; init; }

    /// <summary>Segment name.</summary>
    public required string Segment { get; init; }

    /// <summary>Version of the segmentation model.</summary>
    public required int ModelVersion { get; init; }

    /// <summary>When the customer left the segment, in UTC.</summary>
    public required DateTimeOffset LeftAt { get; init; }
}

/// <summary>A customer entered an audience. Published by profiling, never for imported history.</summary>
public sealed record CustomerEnteredAudience
{
    /// <summary>The id of the audience.</summary>
    public required Guid AudienceId { get; init; }

    /// <summary>The name of the audience.</summary>
    public required string Audience { get; init; }

    /// <summary>The purpose that the customer consented to.</summary>
    public required string Purpose { get; init; }

    /// <summary>Customer id.</summary>
    public required string CustomerId { get; init; }

    /// <summary>
    /// The cause: "behaviour", "time", "consent", or "model" for a new segmentation. More values may be added.
    /// </summary>
    public required string Cause { get; init; }

    /// <summary>Up to 20 products that make the customer a member, such as the cart; null if there are none.</summary>
    public IReadOnlyList<MatchedProduct>? MatchedProducts { get; init; }

    /// <summary>When the customer entered the audience, in UTC.</summary>
    public required DateTimeOffset EnteredAt { get; init; }
}

/// <summary>A product that makes a customer a member of an audience.</summary>
public sealed record MatchedProduct
{
    /// <summary>Product id.</summary>
    public required string ProductId { get; init; }

    /// <summary>Why it matched: "cart", "viewed", "due", "ordered" or "other". More values may be added.</summary>
    public required string Reason { get; init; }

    /// <summary>The name in the catalogue; null if unknown.</summary>
    public string? Name { get; init; }

    /// <summary>The list price in minor units of the base currency; null if unknown.</summary>
    public long? Price { get; init; }

    /// <summary>The URL of the product's page; null if unknown.</summary>
    public string? Url { get; init; }

    /// <summary>The URL of the main image; null if unknown.</summary>
    public string? ImageUrl { get; init; }

    /// <summary>The units in the customer's open cart; null if there are none.</summary>
    public int? Quantity { get; init; }
}

/// <summary>A customer left an audience. Published by profiling, never for imported history.</summary>
public sealed record CustomerLeftAudience
{
    /// <summary>The id of the audience.</summary>
    public required Guid AudienceId { get; init; }

    /// <summary>The name of the audience.</summary>
    public required string Audience { get; init; }

    /// <summary>The purpose for which the audience's members are contacted.</summary>
    public required string Purpose { get; init; }

    /// <summary>Customer id.</summary>
    public required string CustomerId { get; init; }

    /// <summary>
    /// The cause: "behaviour", "time", "consent", or "model" for a new segmentation. More values may be added.
    /// </summary>
    public required string Cause { get; init; }

    /// <summary>When the customer left the audience, in UTC.</summary>
    public required DateTimeOffset LeftAt { get; init; }
}
