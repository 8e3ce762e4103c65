namespace Ecom.Lab.Evaluate.Customers;

/// <summary>What published figures on Online Retail take for a sale: postage and fees are among them.</summary>
internal static class RetailSales
{
    public static bool IsSale(RetailLine line) => !line.IsCancellation && line.Quantity > 0 && line.UnitPrice > 0;
}
