using System.ComponentModel;

namespace Ecom.Client;

/// <summary>Days on which the shop sells more or less than usual.</summary>
/// <param name="Kind">holiday, closed or other.</param>
/// <param name="FirstDay">First day.</param>
/// <param name="LastDay">Last day, which still counts.</param>
public sealed record PlannedEvent(string Kind, DateOnly FirstDay, DateOnly LastDay)
{
    /// <summary>The same each year: past events of this name show what it does. Null is the id.</summary>
    public string? Name { get; init; }

    /// <summary>Concerns the products in it and below it; null for all.</summary>
    public string? Category { get; init; }
}

/// <summary>An event that the platform knows.</summary>
/// <param name="EventId">To replace it by.</param>
/// <param name="Name">The same each year.</param>
/// <param name="Kind">holiday, closed or other.</param>
/// <param name="Category">Concerns the products in it and below it; null for all.</param>
/// <param name="FirstDay">First day.</param>
/// <param name="LastDay">Last day, which still counts.</param>
public sealed record CalendarEvent(
    string EventId, string Name, string Kind, string? Category, DateOnly FirstDay, DateOnly LastDay);

/// <summary>A list price from a coming day on.</summary>
/// <param name="FirstDay">That day.</param>
/// <param name="Price">Minor units of the base currency.</param>
public sealed record PlannedPrice(DateOnly FirstDay, long Price);

/// <summary>What a best price must keep to; all of it is optional.</summary>
public sealed record PriceLimits
{
    /// <summary>Share by which it may differ from today's; null is 0.2.</summary>
    public double? MaxChange { get; init; }

    /// <summary>Deprecated. Use <see cref="MaxChange"/>.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public double? MostChange { get => MaxChange; init => MaxChange = value; }

    /// <summary>Share of the price that must be left after what the unit costs.</summary>
    public double? MinMargin { get; init; }

    /// <summary>Deprecated. Use <see cref="MinMargin"/>.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public double? LeastMargin { get => MinMargin; init => MinMargin = value; }

    /// <summary>Units that may be sold over the days of the forecast.</summary>
    public int? MaxUnits { get; init; }

    /// <summary>Deprecated. Use <see cref="MaxUnits"/>.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public int? MostUnits { get => MaxUnits; init => MaxUnits = value; }

    /// <summary>Prices are multiples of it, minor units.</summary>
    public long? Step { get; init; }
}

/// <summary>More or less demand than the forecast knows of, on some days.</summary>
/// <param name="Factor">1.5 is 50 % more, 0 is none.</param>
/// <param name="FirstDay">First day.</param>
/// <param name="LastDay">Last day, which still counts.</param>
/// <param name="Reason">Why, for whoever reads it later.</param>
public sealed record NewCorrection(double Factor, DateOnly FirstDay, DateOnly LastDay, string Reason);
