using System.Text.Json.Serialization;

namespace Ecom.Api.Forecasting;

/// <summary>A request to add or replace a promotion.</summary>
/// <example>
/// {"name": "Black Friday", "discount": 0.2, "firstDay": "2030-11-29", "lastDay": "2030-12-02", "products": ["mug"]}
/// </example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record PromotionRequest
{
    /// <summary>The display name. The default is the ID.</summary>
    public string? Name { get; init; }

    /// <summary>The discount as a share of the list price: 0.2 is 20 %.</summary>
    public required double Discount { get; init; }

    /// <summary>First day, in the shop's time zone.</summary>
    public required DateOnly FirstDay { get; init; }

    /// <summary>Last day, inclusive.</summary>
    public required DateOnly LastDay { get; init; }

    /// <summary>The category that the promotion applies to, including subcategories.</summary>
    public string? Category { get; init; }

    /// <summary>The products that the promotion applies to.</summary>
    public string[]? Products { get; init; }
}

/// <summary>A request to add or replace an event.</summary>
/// <example>
/// {"name": "Christmas closure", "kind": "closed", "firstDay": "2030-12-24", "lastDay": "2030-12-26"}
/// </example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record EventRequest
{
    /// <summary>
    /// The name, which should be the same every year, because the effect is learnt from past events with this name. The
    /// default is the ID.
    /// </summary>
    public string? Name { get; init; }

    /// <summary>The kind of event: holiday, closed or other.</summary>
    public required string Kind { get; init; }

    /// <summary>First day, in the shop's time zone.</summary>
    public required DateOnly FirstDay { get; init; }

    /// <summary>The last day, inclusive. The default is the first day.</summary>
    public DateOnly? LastDay { get; init; }

    /// <summary>The category that the event applies to, including subcategories. The default is all products.</summary>
    public string? Category { get; init; }
}

/// <summary>A request to plan a launch. It has one of like, replaces and units.</summary>
/// <example>{"like": "p-0001", "factor": 0.5}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record LaunchRequest
{
    /// <summary>The first day of sale, at most one year back or two years ahead. The default is today.</summary>
    public DateOnly? FirstDay { get; init; }

    /// <summary>The id of a product or group that it will sell like.</summary>
    public string? Like { get; init; }

    /// <summary>The id of a product or group that it replaces, and that is stocked only until then.</summary>
    public string? Replaces { get; init; }

    /// <summary>Its demand relative to that product or group: 0.5 is half. The default is 1.</summary>
    public double? Factor { get; init; }

    /// <summary>The units expected from the first to the last day.</summary>
    public int? Units { get; init; }

    /// <summary>The last day of the period for the units. By default, the period has 28 days.</summary>
    public DateOnly? LastDay { get; init; }
}

/// <summary>A request to correct a forecast.</summary>
/// <example>
/// {"factor": 1.5, "firstDay": "2030-11-25", "lastDay": "2030-11-30", "reason": "Featured on television."}
/// </example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record CorrectionRequest
{
    /// <summary>
    /// The factor that the forecast demand is multiplied by: 1.5 means 50 % more, and 0 means no demand.
    /// </summary>
    public required double Factor { get; init; }

    /// <summary>First day, in the shop's time zone.</summary>
    public required DateOnly FirstDay { get; init; }

    /// <summary>Last day, inclusive.</summary>
    public required DateOnly LastDay { get; init; }

    /// <summary>The reason for the correction.</summary>
    public required string Reason { get; init; }
}

/// <summary>The changes to simulate in a what-if request. All fields are optional.</summary>
/// <example>{"discount": 0.2}</example>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record PriceChangeRequest
{
    /// <summary>The list price from tomorrow, in minor units of the base currency.</summary>
    public long? Price { get; init; }

    /// <summary>
    /// The discount of a promotion, as a share of the price. It replaces any promotion planned for the same days.
    /// </summary>
    public double? Discount { get; init; }

    /// <summary>
    /// The first day of the promotion, within the coming year. The default is the first day of the forecast. If it is
    /// more than 28 days ahead, the comparison starts on it.
    /// </summary>
    public DateOnly? FirstDay { get; init; }

    /// <summary>
    /// The last day of the promotion. The default is the 28th day of the comparison. If it is more than 28 days ahead,
    /// the comparison ends on it.
    /// </summary>
    public DateOnly? LastDay { get; init; }

    /// <summary>Units on hand.</summary>
    public int? Stock { get; init; }

    /// <summary>Days from an order to its arrival, from 0 to 365.</summary>
    public int? LeadTimeDays { get; init; }
}
