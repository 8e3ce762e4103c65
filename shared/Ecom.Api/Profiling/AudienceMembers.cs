using System.Globalization;
using System.Text.Json.Serialization;
using Ecom.Contracts.Profiles;

namespace Ecom.Api.Profiling;

/// <summary>A customer in an audience.</summary>
public sealed record AudienceMember
{
    public required string CustomerId { get; init; }

    /// <summary>The contact details, if an export has asked for them.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public CustomerContact? Contact { get; init; }

    /// <summary>The time at which the customer entered the audience. Null in a preview.</summary>
    public DateTimeOffset? EnteredAt { get; init; }

    public string? Country { get; init; }

    public string? Region { get; init; }

    public string? City { get; init; }

    public string? Gender { get; init; }

    /// <summary>The four-digit year of birth.</summary>
    public int? BirthYear { get; init; }

    public string? Segment { get; init; }

    /// <summary>The number of orders that were not cancelled.</summary>
    public required int Orders { get; init; }

    /// <summary>The total spend after refunds, in minor units of the base currency.</summary>
    public required long Spent { get; init; }

    public DateTimeOffset? LastOrderAt { get; init; }

    public DateTimeOffset? LastSeenAt { get; init; }

    /// <summary>
    /// Up to 20 products that make the customer a member, such as the cart; absent if there are none.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<MatchedProduct>? MatchedProducts { get; init; }

    /// <summary>The product to offer. Present only if it was requested.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public NextProduct? NextProduct { get; init; }

    /// <summary>The products to offer, best first. Present only if they were requested.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<MailingProduct>? Products { get; init; }

    /// <summary>The customer's predictions. Present only if they were requested and exist.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ScoredCustomer? Predictions { get; init; }
}

/// <summary>A product as a mail shows it. Its price is in major units, and its URL has the recommendation id.</summary>
public sealed record MailingProduct(
    string ProductId, string? Name, string? Price, string? Url, string? ImageUrl, string RecommendationId)
{
    /// <summary>Writes a price that is given in minor units, such as "12.50" for 1250.</summary>
    public static string? Format(long? price, int digits) =>
        (price / (decimal)Math.Pow(10, digits))?.ToString($"F{digits}", CultureInfo.InvariantCulture);
}

/// <summary>An audience that a customer belongs to.</summary>
public sealed record ExportedAudience
{
    public required Guid AudienceId { get; init; }

    public required string Audience { get; init; }

    public required string Purpose { get; init; }

    public required DateTimeOffset EnteredAt { get; init; }

    /// <summary>Whether the customer is in the audience's control group.</summary>
    public required bool IsControl { get; init; }
}
