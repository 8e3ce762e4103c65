namespace Ecom.Storage.Customers;

/// <summary>Asks fraud which orders have recently been flagged, and whether each must still be held.</summary>
/// <param name="OrderIds">Further orders to check.</param>
public sealed record HeldOrderSearch(IReadOnlyList<string> OrderIds)
{
    /// <summary>The route that ingestion calls. It responds with a list of <see cref="ScreenedOrder"/>.</summary>
    public const string Path = "/v1/held-orders/search";
}

/// <summary>An order that has a payment, and whether any of its payments is held.</summary>
public sealed record ScreenedOrder(string OrderId, bool IsHeld);
