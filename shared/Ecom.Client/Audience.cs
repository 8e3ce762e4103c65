namespace Ecom.Client;

/// <summary>A saved group of customers, defined by a condition.</summary>
/// <param name="AudienceId">The audience.</param>
/// <param name="Name">The name, which is unique among active audiences.</param>
/// <param name="Purpose">The purpose to which all members have consented.</param>
/// <param name="Condition">The condition, in the rule language.</param>
/// <param name="ControlShare">The share of members in the control group.</param>
/// <param name="FilledAt">When all customers had been evaluated; null until then.</param>
/// <param name="IsUpdating">Whether an edit has yet to be applied to all customers.</param>
/// <param name="RetiredAt">When the audience was retired; null while it is active.</param>
/// <param name="Size">The number of members without the control group; null if they were not counted.</param>
public sealed record Audience(
    Guid AudienceId,
    string Name,
    string Purpose,
    string Condition,
    double ControlShare,
    DateTimeOffset? FilledAt,
    bool IsUpdating,
    DateTimeOffset? RetiredAt,
    long? Size);

/// <summary>An audience to save.</summary>
/// <param name="Name">A name of 1 to 100 characters.</param>
/// <param name="Purpose">The consent that members need, for example "marketing". It cannot be changed.</param>
/// <param name="Condition">The condition, in the rule language.</param>
/// <param name="ControlShare">The share of members to hold out, from 0 to 0.5. It cannot be changed.</param>
public sealed record AudienceRequest(string Name, string Purpose, string Condition, double ControlShare = 0);

/// <summary>The result of saving an audience.</summary>
/// <param name="Audience">The saved audience.</param>
/// <param name="Notes">Warnings about possible mistakes in the condition.</param>
public sealed record AudienceSaved(Audience Audience, IReadOnlyList<string> Notes);

/// <summary>The customers that a condition currently matches.</summary>
/// <param name="Size">The number of consenting customers who match.</param>
/// <param name="Consenting">The number of customers who consented to the purpose.</param>
/// <param name="Sample">Up to 10 matching customers.</param>
/// <param name="Notes">Warnings about possible mistakes in the condition.</param>
public sealed record AudiencePreview(
    long Size, long Consenting, IReadOnlyList<AudienceMember> Sample, IReadOnlyList<string> Notes);

/// <summary>A customer in an audience.</summary>
/// <param name="CustomerId">The customer.</param>
/// <param name="EnteredAt">When the customer entered; null in a preview.</param>
/// <param name="Segment">The customer's segment; null if there is none.</param>
/// <param name="Orders">The number of orders that were not cancelled.</param>
/// <param name="Spent">The total spend after refunds, in minor units of the base currency.</param>
public sealed record AudienceMember(
    string CustomerId, DateTimeOffset? EnteredAt, string? Segment, int Orders, long Spent)
{
    /// <summary>Up to 20 products that make the customer a member, such as the cart.</summary>
    public IReadOnlyList<MemberProduct> MatchedProducts { get; init; } = [];
}

/// <summary>A product that makes a customer a member of an audience.</summary>
public sealed record MemberProduct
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

/// <summary>A standard audience.</summary>
/// <param name="Id">A stable id, for example "abandoned-cart".</param>
/// <param name="Name">A name for the audience.</param>
/// <param name="Description">Who is in it.</param>
/// <param name="Condition">The condition, with values that suit the shop.</param>
public sealed record AudienceTemplate(string Id, string Name, string Description, string Condition)
{
    /// <summary>The data that the template needs and the shop has not sent; null if it can be used.</summary>
    public string? MissingData { get; init; }
}
