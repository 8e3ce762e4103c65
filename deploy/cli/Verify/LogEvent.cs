namespace Ecom.Cli.Verify;

/// <summary>The kind of an event in the log.</summary>
internal enum LogEventKind
{
    View,
    Cart,

    /// <summary>Any other visit: a page, a search, a click.</summary>
    Visit,
    Order,
    Refund,
    Payment,
}

/// <summary>An event in the log, reduced to the fields needed for recounting.</summary>
/// <param name="Kind">The kind of event.</param>
/// <param name="AtMs">When, in milliseconds since 1970.</param>
/// <param name="Amount">Minor units of the base currency; 0 where there is no price.</param>
/// <param name="Order">The id of the order, or of the refunded order; null for other events.</param>
internal readonly record struct LogEvent(LogEventKind Kind, long AtMs, long Amount = 0, string? Order = null);

/// <summary>A line of an order.</summary>
/// <param name="AtMs">When it was placed.</param>
/// <param name="Units">The quantity.</param>
/// <param name="Revenue">The line total in minor units of the base currency.</param>
/// <param name="Order">The id of the order.</param>
internal readonly record struct Sale(long AtMs, int Units, long Revenue, string Order)
{
    /// <summary>The units including gift cards, which are no sales but make a product popular.</summary>
    public int Bought { get; init; }

    /// <summary>The net sales, or null if an earlier release published no ledger.</summary>
    public long? Net { get; init; }
}

/// <summary>The sales and stock of a product according to the log.</summary>
internal sealed class ProductTruth
{
    public List<Sale> Sales { get; } = [];

    /// <summary>The stock; null if it was never reported or is not tracked.</summary>
    public int? Stock { get; set; }

    /// <summary>The version of the newest update; null if the product is not in the catalogue.</summary>
    public long? Version { get; set; }
}
