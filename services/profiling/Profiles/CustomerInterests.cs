namespace Ecom.Profiling.Profiles;

/// <summary>A customer's interests, derived from all their product interactions. Recent ones weigh more.</summary>
/// <remarks>
/// A share is relative to the total weight of all likes and dislikes plus the weight of one order. A single view
/// therefore counts little, and shares decay to zero. A negative share means dislike.
/// </remarks>
internal sealed record CustomerInterests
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
