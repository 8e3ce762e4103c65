using System.Text.Json.Serialization;
using Ecom.Contracts.Profiles;
using Ecom.Profiling.Predictions;
using Ecom.Profiling.Profiles;
using Ecom.Shops.Privacy;

namespace Ecom.Profiling.Audiences;

/// <summary>The customers that a condition currently matches.</summary>
internal sealed record AudiencePreviewResponse
{
    /// <summary>The number of consenting customers who match the condition.</summary>
    public required long Size { get; init; }

    /// <summary>The number of customers who consented to the purpose. Only they can be members.</summary>
    public required long Consenting { get; init; }

    /// <summary>The number of matching customers with or without consent. Present with countAll=true.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? Matching { get; init; }

    /// <summary>Up to 10 matching customers.</summary>
    public required IReadOnlyList<AudienceMember> Sample { get; init; }

    /// <summary>Warnings about possible mistakes in the condition.</summary>
    public required IReadOnlyList<string> Notes { get; init; }
}

/// <summary>The result of saving an audience.</summary>
/// <param name="Audience">The saved audience.</param>
/// <param name="Notes">Warnings about possible mistakes in the condition.</param>
internal sealed record AudienceSaved(Audience Audience, IReadOnlyList<string> Notes);

/// <summary>One page of a list.</summary>
/// <param name="Items">The items, ordered by id.</param>
/// <param name="Next">The cursor of the next page, or null on the last page.</param>
internal sealed record Page<TItem>(IReadOnlyList<TItem> Items, string? Next);

/// <summary>A field that audience conditions can use.</summary>
/// <param name="Name">The field name.</param>
/// <param name="Type">The type: "number", "text" or "boolean".</param>
/// <param name="Text">A description of the field.</param>
/// <param name="Values">The possible values, if there are only a few. Otherwise it is empty.</param>
internal sealed record FieldResponse(string Name, string Type, string Text, IReadOnlyList<string> Values);

/// <summary>A customer in an audience.</summary>
internal sealed record AudienceMember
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

    public static AudienceMember From(CustomerProfile profile, DateTimeOffset? enteredAt) => new()
    {
        CustomerId = profile.CustomerId,
        EnteredAt = enteredAt,
        Country = profile.Country,
        Region = profile.Region,
        City = profile.City,
        Gender = profile.Gender,
        BirthYear = profile.BirthYear,
        Segment = profile.Segment,
        Orders = profile.Orders,
        Spent = profile.Kept,
        LastOrderAt = profile.LastOrderAt,
        LastSeenAt = profile.LastSeenAt,
    };
}
