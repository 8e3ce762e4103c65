using Ecom.Forecasting.Sales;

namespace Ecom.Forecasting.Suppliers;

/// <summary>Selects and sorts proposals, purchase orders or stock levels. A null value selects all.</summary>
internal sealed record StockFilter(
    string? State = null, string? Supplier = null, string? Search = null, string? Sort = null)
{
    /// <summary>The SQL condition for the state, supplier and search text.</summary>
    public const string Matches = $"""
        (@State is null or state = @State) and (@Supplier is null or supplier = @Supplier)
        and {SearchQuery.Matches}
        """;

    /// <summary>The category of a stock level, including its subcategories.</summary>
    public string? Category { get; init; }

    /// <summary>The ABC class of a stock level.</summary>
    public string? AbcClass { get; init; }

    /// <summary>The product of a purchase order.</summary>
    public string? ProductId { get; init; }

    /// <summary>Whether a purchase order is overdue.</summary>
    public bool? Late { get; init; }

    /// <summary>Whether a purchase order has units that are still expected.</summary>
    public bool? Open { get; init; }
}
