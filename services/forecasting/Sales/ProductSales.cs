namespace Ecom.Forecasting.Sales;

/// <summary>Units sold of one product on the days on which it sold, ascending.</summary>
internal sealed record ProductSales
{
    public required string ProductId { get; init; }

    public required DateOnly[] Days { get; init; }

    public required long[] Units { get; init; }

    /// <summary>Number of orders with these units on each day.</summary>
    public required long[] Orders { get; init; }

    /// <summary>Units of unusually large orders, which are not in <see cref="Units"/>.</summary>
    public int UnitsSetAside { get; init; }

    /// <summary>The largest of these orders, as JSON; null without any.</summary>
    public string? OrdersSetAside { get; init; }

    /// <summary>The last day of sale in the catalogue, or null if there is none.</summary>
    public DateOnly? LastDay { get; init; }

    public static ProductSales None(string productId) =>
        new() { ProductId = productId, Days = [], Units = [], Orders = [] };
}
