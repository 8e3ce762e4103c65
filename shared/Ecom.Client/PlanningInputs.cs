namespace Ecom.Client;

/// <summary>Days on which the shop sells more or less than usual.</summary>
/// <param name="Kind">holiday, closed or other.</param>
/// <param name="FirstDay">First day.</param>
/// <param name="LastDay">The last day, inclusive.</param>
public sealed record PlannedEvent(string Kind, DateOnly FirstDay, DateOnly LastDay)
{
    /// <summary>
    /// The name. Use the same one each year, because the effect is learned from past events with that name. Null uses
    /// the id.
    /// </summary>
    public string? Name { get; init; }

    /// <summary>The category that the event affects, including its subcategories; null for all products.</summary>
    public string? Category { get; init; }
}

/// <summary>A stored calendar event.</summary>
/// <param name="EventId">The id, used to replace the event.</param>
/// <param name="Name">The name, which is the same each year.</param>
/// <param name="Kind">holiday, closed or other.</param>
/// <param name="Category">
/// The category that the event affects, including its subcategories; null for all products.
/// </param>
/// <param name="FirstDay">First day.</param>
/// <param name="LastDay">The last day, inclusive.</param>
public sealed record CalendarEvent(
    string EventId, string Name, string Kind, string? Category, DateOnly FirstDay, DateOnly LastDay);

/// <summary>A list price that applies from a future day.</summary>
/// <param name="FirstDay">The first day on which the price applies.</param>
/// <param name="Price">The price, in minor units of the base currency.</param>
public sealed record PlannedPrice(DateOnly FirstDay, long Price);

/// <summary>A manual adjustment of the forecast for a range of days.</summary>
/// <param name="Factor">The demand multiplier: 1.5 means 50% more and 0 means no demand.</param>
/// <param name="FirstDay">First day.</param>
/// <param name="LastDay">The last day, inclusive.</param>
/// <param name="Reason">The reason for the correction.</param>
public sealed record NewCorrection(double Factor, DateOnly FirstDay, DateOnly LastDay, string Reason);
