namespace Ecom.Lab.Evaluate.Customers;

/// <summary>Defines a sale as published results on Online Retail do, including postage and fees.</summary>
internal static class RetailSales
{
    public static bool IsSale(RetailLine line) => !line.IsCancellation && line.Quantity > 0 && line.UnitPrice > 0;
}
