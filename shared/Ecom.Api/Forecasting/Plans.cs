using System.Text.Json.Serialization;

namespace Ecom.Api.Forecasting;

/// <summary>A period in which a shop's sales differ from usual.</summary>
public sealed record SalesEvent
{
    /// <summary>The shop is closed and sells nothing.</summary>
    public const string Closed = "closed";

    /// <summary>The supported kinds of event.</summary>
    public static IReadOnlyList<string> Kinds { get; } = ["holiday", Closed, "other"];

    public required string EventId { get; init; }

    /// <summary>The name. The event's effect is learnt from past events with the same name.</summary>
    public required string Name { get; init; }

    /// <summary>One of <see cref="Kinds"/>.</summary>
    public required string Kind { get; init; }

    /// <summary>The category that the event applies to, including subcategories, or null for all products.</summary>
    public string? Category { get; init; }

    public required DateOnly FirstDay { get; init; }

    /// <summary>Last day, inclusive.</summary>
    public required DateOnly LastDay { get; init; }

    public required DateTimeOffset UpdatedAt { get; init; }

    /// <summary>The person or API key that saved the event.</summary>
    public required string UpdatedBy { get; init; }
}

/// <summary>A discount for a range of days.</summary>
public sealed record Promotion
{
    public required string PromotionId { get; init; }

    public required string Name { get; init; }

    /// <summary>
    /// The category that the promotion applies to, including subcategories, or null for all categories.
    /// </summary>
    public string? Category { get; init; }

    /// <summary>A warning if it names a bundle. Only the response to saving it has one.</summary>
    public string? Warning { get; init; }

    /// <summary>The products that the promotion applies to, or null for all products.</summary>
    public string[]? Products { get; init; }

    public required DateOnly FirstDay { get; init; }

    public required DateOnly LastDay { get; init; }

    /// <summary>The discount as a share of the list price, between 0 and 1 (exclusive).</summary>
    public required double Discount { get; init; }

    public required DateTimeOffset UpdatedAt { get; init; }

    /// <summary>The person or API key that saved the promotion.</summary>
    public required string UpdatedBy { get; init; }
}

/// <summary>The expected demand for a new product or group.</summary>
public sealed record Launch
{
    /// <summary>The id of the new product or group.</summary>
    public required string Id { get; init; }

    /// <summary>Its name in the catalogue.</summary>
    public string? Name { get; init; }

    /// <summary>Whether the id is that of a group.</summary>
    public bool IsGroup { get; init; }

    /// <summary>The first day of sale.</summary>
    public required DateOnly FirstDay { get; init; }

    /// <summary>The product or group that it will sell like, or null.</summary>
    public string? Like { get; init; }

    /// <summary>The product or group that it replaces, or null.</summary>
    public string? Replaces { get; init; }

    /// <summary>The name of that product or group.</summary>
    public string? SourceName { get; init; }

    /// <summary>Its demand relative to that product or group: 0.5 is half.</summary>
    public double Factor { get; init; } = 1;

    /// <summary>The units expected from the first to the last day, or null.</summary>
    public int? Units { get; init; }

    /// <summary>The last day of the period in which the units are expected.</summary>
    public DateOnly? LastDay { get; init; }

    /// <summary>The units sold since the first day.</summary>
    public long Sold { get; init; }

    /// <summary>
    /// The plan's part in the forecast, from 1 to 0. The rest comes from own sales. It is null without a forecast.
    /// </summary>
    public double? Weight { get; init; }

    /// <summary>The number of its products that get no proposal because their stock is unknown.</summary>
    public int ProductsWithoutStock { get; init; }

    public DateTimeOffset UpdatedAt { get; init; }

    /// <summary>The person or API key that planned the launch.</summary>
    public string? UpdatedBy { get; init; }

    [JsonIgnore]
    public string? SourceId => Like ?? Replaces;
}

/// <summary>A manual adjustment of a product's forecast demand for a range of days.</summary>
public sealed record Correction
{
    public required Guid CorrectionId { get; init; }

    public required string ProductId { get; init; }

    /// <summary>The factor that the forecast demand is multiplied by: 1.5 means 50 % more.</summary>
    public required double Factor { get; init; }

    public required DateOnly FirstDay { get; init; }

    /// <summary>Last day, inclusive.</summary>
    public required DateOnly LastDay { get; init; }

    public required string Reason { get; init; }

    /// <summary>A warning if it names a bundle. Only the response to saving it has one.</summary>
    public string? Warning { get; init; }

    public required DateTimeOffset MadeAt { get; init; }

    /// <summary>The person or API key that made the correction.</summary>
    public required string MadeBy { get; init; }

    /// <summary>
    /// The first day on which the correction is evaluated, or null until one of its days has been forecast.
    /// </summary>
    public DateOnly? JudgedFrom { get; init; }

    /// <summary>
    /// The last evaluated day. It is before the correction's last day if that lies beyond the horizon.
    /// </summary>
    public DateOnly? JudgedUntil { get; init; }

    /// <summary>The units sold on the evaluated days, or null until they have passed.</summary>
    public long? JudgedSold { get; init; }

    /// <summary>The units forecast for the evaluated days without the correction.</summary>
    public double? Uncorrected { get; init; }

    /// <summary>The units forecast for the evaluated days with the correction.</summary>
    public double? Corrected { get; init; }

    /// <summary>The units sold on all of the correction's days, or null until they have passed.</summary>
    public long? Sold { get; init; }

    /// <summary>
    /// Whether the correction brought the forecast closer to actual sales. It is null until the evaluated days have
    /// passed, and for a factor of 0.
    /// </summary>
    public bool? HasHelped => JudgedSold is { } sold && Uncorrected is { } before && Corrected is { } after
        ? Math.Abs(after - sold) < Math.Abs(before - sold)
        : null;
}
