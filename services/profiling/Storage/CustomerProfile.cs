using System.Text.Json.Serialization;
using Ecom.Algorithms.Segmentation;
using Ecom.Contracts.Customers;
using Ecom.Profiling.Audiences;

namespace Ecom.Profiling.Storage;

/// <summary>All that is known of a customer, as it is served.</summary>
internal sealed record CustomerProfile
{
    private static readonly Dictionary<string, string> _none = [];

    public required string CustomerId { get; init; }

    /// <summary>ISO 3166 country; null if unknown.</summary>
    public string? Country { get; init; }

    /// <summary>State, county etc., as stated; null if unknown.</summary>
    public string? Region { get; init; }

    /// <summary>City as stated; null if unknown.</summary>
    public string? City { get; init; }

    /// <summary>Null if unknown.</summary>
    public int? BirthYear { get; init; }

    /// <summary>"female", "male" or "other"; null if unknown.</summary>
    public string? Gender { get; init; }

    /// <summary>The newest that the customer said about each purpose.</summary>
    public IReadOnlyList<Consent> Consents { get; init; } = [];

    /// <summary>The shop's own traits by name.</summary>
    public IReadOnlyDictionary<string, string> Traits { get; init; } = _none;

    public DateTimeOffset? RegisteredAt { get; init; }

    /// <summary>Name of the segment; null before a segmentation was promoted, or without orders.</summary>
    public string? Segment { get; init; }

    /// <summary>Version of the segmentation; null as above.</summary>
    public int? SegmentVersion { get; init; }

    public DateTimeOffset? SegmentSince { get; init; }

    /// <summary>Orders that were not cancelled.</summary>
    public required int Orders { get; init; }

    /// <summary>Minor units of the base currency, cancelled orders left out, refunds not taken off.</summary>
    public required long Spent { get; init; }

    /// <summary>Minor units that went back, cancelled orders left out here too.</summary>
    public required long Refunded { get; init; }

    public DateTimeOffset? FirstOrderAt { get; init; }

    public DateTimeOffset? LastOrderAt { get; init; }

    /// <summary>Whole days from the last order to the shop's newest one; null without orders.</summary>
    public int? RecencyDays { get; init; }

    /// <summary>Whole days from the first order to the shop's newest one; null without orders.</summary>
    public int? AgeDays { get; init; }

    public DateTimeOffset? LastSeenAt { get; init; }

    /// <summary>The number of product views.</summary>
    public required long Views { get; init; }

    /// <summary>The number of additions to the cart.</summary>
    public required long Carts { get; init; }

    /// <summary>What the customer likes.</summary>
    public CustomerInterests Interests { get; init; } = new();

    /// <summary>What the customer will do; null if nothing is known yet. The last that is written.</summary>
    [JsonPropertyOrder(1)]
    public ScoredCustomer? Predictions { get; init; }

    /// <summary>What to offer next; absent unless it was asked for.</summary>
    [JsonPropertyOrder(2)]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<NextProduct>? NextProducts { get; init; }

    /// <summary>What the customer consented to, unless they withdrew "profiling".</summary>
    [JsonIgnore]
    public string[] Purposes { get; init; } = [];

    /// <summary>Whether the customer withdrew "profiling".</summary>
    [JsonIgnore]
    public bool Objects => Consents.Any(consent => consent is { Purpose: "profiling", Granted: false });

    /// <summary>What the customer paid in the end: orders after refunds.</summary>
    [JsonIgnore]
    public long Kept => Spent - Refunded;

    /// <summary>What segmentation goes by; null without orders.</summary>
    public RfmValues? ToRfm() =>
        RecencyDays is { } days ? new RfmValues(0, days, Orders, Kept) { AgeDays = AgeDays } : null;
}
