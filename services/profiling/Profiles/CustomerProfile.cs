using System.Text.Json.Serialization;
using Ecom.Algorithms.Segmentation;
using Ecom.Contracts.Customers;
using Ecom.Profiling.Predictions;

namespace Ecom.Profiling.Profiles;

/// <summary>A customer's profile.</summary>
internal sealed record CustomerProfile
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

    /// <summary>Returns the inputs for segmentation, or null if the customer has no orders.</summary>
    public RfmValues? ToRfm() =>
        RecencyDays is { } days ? new RfmValues(0, days, Orders, Kept) { AgeDays = AgeDays } : null;
}
