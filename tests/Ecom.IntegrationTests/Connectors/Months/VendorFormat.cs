using System.Text.Json;
using System.Text.Json.Nodes;

namespace Ecom.IntegrationTests.Connectors.Months;

/// <summary>A webhook, the list of the API that has the same object, and the buyer whom it concerns.</summary>
internal sealed record Change(string Topic, string List, object Item, Buyer? Buyer = null)
{
    public JsonNode Json => JsonSerializer.SerializeToNode(Item)!;
}

/// <summary>What the services know about a buyer. Amounts are in major units.</summary>
internal sealed record BuyerTotals(
    int Orders, decimal Spent, decimal Refunded, decimal Charged = 0, int Frauds = 0, int Payments = 0);

/// <summary>Writes a month as one vendor would.</summary>
internal abstract class VendorFormat(ShopMonth month)
{
    public ShopMonth Month => month;

    public virtual IEnumerable<Buyer> Buyers => month.Buyers;

    public abstract Task<VendorMock> StartMockAsync();

    /// <summary>Returns the lines of each CSV file of an export that is made at a time.</summary>
    public abstract string[][] Export(DateTimeOffset at);

    /// <summary>Returns the month's webhooks. Those of one object are oldest first.</summary>
    public abstract IEnumerable<Change> GetChanges();

    /// <summary>Returns the id that Ecom gives a variant, or null if the vendor has no products.</summary>
    public abstract string? GetProductId(Variant variant);

    /// <summary>Returns the events that the shop's own server sends.</summary>
    public virtual object[] GetServerEvents() => [];

    public virtual BuyerTotals GetTotals(Buyer buyer)
    {
        var sales = Array.FindAll(month.GetSales(month.End), sale => sale.Buyer == buyer && !sale.IsCancelled);
        return new(sales.Length, sales.Sum(sale => sale.Total), sales.Sum(sale => sale.Refunded));
    }
}
