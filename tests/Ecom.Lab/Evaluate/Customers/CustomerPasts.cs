using Ecom.Algorithms.Customers;
using Ecom.Simulator;

namespace Ecom.Lab.Evaluate.Customers;

/// <summary>What the customers of a shop did.</summary>
/// <param name="Name">Of the shop.</param>
/// <param name="Customers">Those who ordered.</param>
internal sealed record CustomerPasts(string Name, IReadOnlyList<CustomerPast> Customers)
{
    /// <summary>
    /// When each of them left for good, milliseconds since 1970; null for those who stay. Null if nobody knows.
    /// </summary>
    public IReadOnlyList<long?>? LeftAtMs { get; init; }

    private const long Hour = 3_600_000;

    /// <summary>Sales to known customers; what came back is not taken off, for it is seldom known in time.</summary>
    /// <param name="file">In the form of Online Retail.</param>
    public static CustomerPasts OfRetail(FileInfo file) => new(
        file.Name,
        [
            .. OnlineRetailFile.Read(file.FullName)
                .Where(line => line is { IsCancellation: false, Quantity: > 0, UnitPrice: > 0, CustomerId.Length: > 0 })
                .GroupBy(line => line.CustomerId)
                .Select(lines => new CustomerPast(
                    [.. lines.GroupBy(line => line.InvoiceNo).Select(OrderOf).OrderBy(order => order.AtMs)], [])),
        ]);

    /// <summary>Orders and visits of the shop that the demo simulates.</summary>
    /// <param name="seed">Which shop.</param>
    /// <param name="days">How many it is open at least.</param>
    /// <param name="end">Its last instant.</param>
    public static CustomerPasts OfSimulation(int seed, int days, DateTimeOffset end)
    {
        var options = new ShopOptions { Seed = seed };
        var shop = ShopSimulator.Generate(options with { Days = Math.Max(options.Days, days) }, end);
        var own = shop.Events.Where(one => one.CustomerId is not null).GroupBy(one => one.CustomerId!)
            .Where(events => events.Any(IsOrder)).ToArray();
        return new CustomerPasts(
            $"simulated shop {seed}",
            [
                .. own.Select(events => new CustomerPast(
                    [.. events.Where(IsOrder).Select(OrderOf)],
                    [
                        .. events.GroupBy(one => one.At.ToUnixTimeMilliseconds() / Hour * Hour).Select(hour =>
                            new CustomerVisit(
                                hour.Key,
                                hour.Key,
                                hour.Count(one => one.Name == "Product Viewed"),
                                hour.Count(one => one.Name == "Product Added"),
                                hour.Count(one => one.Name == "Products Searched"))),
                    ])),
            ])
        {
            LeftAtMs =
            [
                .. own.Select(events => shop.Truth.ChurnedAt.TryGetValue(events.Key, out var left)
                    ? left.ToUnixTimeMilliseconds() : (long?)null),
            ],
        };
    }

    private static bool IsOrder(ShopEvent one) => one.Name == "Order Completed";

    private static CustomerOrder OrderOf(ShopEvent one)
    {
        var order = one.Parse().GetProperty("properties");
        var lines = order.GetProperty("products").EnumerateArray()
            .Select(line => line.GetProperty("quantity").GetInt32()).ToArray();
        return new CustomerOrder(
            one.At.ToUnixTimeMilliseconds(), order.GetProperty("total").GetDouble(), lines.Length, lines.Sum());
    }

    private static CustomerOrder OrderOf(IEnumerable<RetailLine> lines)
    {
        var all = lines.ToArray();
        return new CustomerOrder(
            new DateTimeOffset(all.Min(line => line.InvoiceDate)).ToUnixTimeMilliseconds(),
            (double)all.Sum(line => line.Quantity * line.UnitPrice),
            all.Select(line => line.StockCode).Distinct().Count(),
            all.Sum(line => line.Quantity));
    }
}
