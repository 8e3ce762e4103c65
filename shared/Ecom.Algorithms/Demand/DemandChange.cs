namespace Ecom.Algorithms.Demand;

/// <summary>A recent change in a product's sales that chance does not explain.</summary>
/// <param name="Kind">What happened.</param>
/// <param name="FirstDay">The first day.</param>
/// <param name="Days">The number of days that it has lasted.</param>
public sealed record DemandChange(DemandChangeKind Kind, DateOnly FirstDay, int Days)
{
    /// <summary>The daily units sold since a rise or fall.</summary>
    public double Sold { get; init; }

    /// <summary>The daily units that the earlier level would have given on the same days.</summary>
    public double Expected { get; init; }

    /// <summary>Whether the forecast was moved most of the way to the new level, or was already there.</summary>
    public bool IsFollowed { get; init; }
}

/// <summary>The kinds of <see cref="DemandChange"/>.</summary>
public enum DemandChangeKind
{
    /// <summary>The level has risen.</summary>
    Rise,

    /// <summary>The level has fallen.</summary>
    Fall,

    /// <summary>Sales have stopped and not resumed.</summary>
    Stopped,

    /// <summary>Sales stopped and resumed, so the product was probably out of stock.</summary>
    StockOut,

    /// <summary>The whole shop sold nothing.</summary>
    Closure,
}
