using System.Text.Json.Nodes;
using Ecom.Cli.Simulator.Fashion;
using Ecom.Profiling.Algorithms.Clusters;

namespace Ecom.Lab.Evaluate.Customers;

/// <summary>Reads a shop's buyers with all of their orders.</summary>
internal static class ClusterBuyers
{
    /// <summary>Reads sales in the format of Online Retail, which has neither categories nor discounts.</summary>
    public static Buyer[] FromRetail(IEnumerable<RetailLine> lines)
    {
        var sales = lines.Where(line => line.IsSale && line.CustomerId.Length > 0).OrderBy(one => one.InvoiceDate);
        var products = sales.GroupBy(line => line.StockCode, (_, own) => own.Last()).ToDictionary(
            line => line.StockCode, line => new OrderedProduct(line.Description, [], (double)line.UnitPrice));
        return
        [
            .. from customer in sales.GroupBy(line => line.CustomerId)
               let invoices = customer.GroupBy(line => line.InvoiceNo, line => products[line.StockCode])
               select new Buyer([.. invoices.Select(invoice => new BuyerOrder([.. invoice]))]),
        ];
    }

    /// <summary>Simulates the fashion shop, and adds each guest's orders to their account.</summary>
    public static Buyer[] FromFashion(FashionOptions options)
    {
        var shop = FashionShop.Generate(options, new DateOnly(2026, 9, 30));
        var orders = shop.Truth.Orders.Where(order => order.CancelledAt is null).ToLookup(order => order.CustomerId);
        var products = shop.Truth.Variants.ToDictionary(one => one.Key, one => new OrderedProduct(
            one.Value.Style.Name, one.Value.Style.Category.Split(" / "), (double)one.Value.Style.Price));
        var traits = shop.Events.Where(one => one.Type == "identify")
            .ToLookup(one => one.CustomerId, one => JsonNode.Parse(one.Json.Span)!["traits"]!);
        return
        [
            .. from customer in shop.Truth.Customers
               let own = orders[customer.Key].Union(orders[customer.Value.GuestId ?? ""]).OrderBy(order => order.At)
               let stated = traits[customer.Key].FirstOrDefault(one => one["gender"] is not null)
               where own.Any()
               select new Buyer([.. own.Select(ToOrder)], (int?)stated?["birthYear"], (string?)stated?["gender"]),
        ];

        BuyerOrder ToOrder(OrderTruth order) => new(
            [.. order.Lines.Select(line => products[line.Variant.ProductId])],
            order.Lines.Any(line => line.Price < line.ListPrice),
            order.Returned.Count > 0);
    }
}
