using Ecom.Algorithms.Customers;
using Ecom.Cli.Simulator;

namespace Ecom.Lab.Evaluate.Customers;

/// <summary>The orders and visits of a shop's customers.</summary>
/// <param name="Name">The name of the shop.</param>
/// <param name="Customers">The customers with at least one order.</param>
internal sealed record CustomerHistories(string Name, IReadOnlyList<CustomerActivity> Customers)
{
    /// <summary>
    /// The churn time of each customer in milliseconds since 1970, or null for active customers. The list is null if
    /// churn is unknown.
    /// </summary>
    public IReadOnlyList<long?>? LeftAtMs { get; init; }

    private const long Hour = 3_600_000;

    /// <summary>
    /// Reads the sales to known customers. Returns are not subtracted, because they are rarely known in time.
    /// </summary>
    /// <param name="file">A file in the Online Retail or the CDNOW format.</param>
    public static CustomerHistories FromFile(FileInfo file) => PurchaseFile.IsRetail(file) ? FromRetail(file) : new(
        file.Name,
        [
            .. PurchaseFile.Read(file).OrderBy(one => one.Day).GroupBy(one => one.Customer)
                .Select(own => new CustomerActivity([.. own.Select(ToOrder)], [])),
        ]);

    private static CustomerHistories FromRetail(FileInfo file) => new(
        file.Name,
        [
            .. OnlineRetailFile.Read(file.FullName)
                .Where(line => line is { IsCancellation: false, Quantity: > 0, UnitPrice: > 0, CustomerId.Length: > 0 })
                .GroupBy(line => line.CustomerId)
                .Select(lines => new CustomerActivity(
                    [.. lines.GroupBy(line => line.InvoiceNo).Select(ToOrder).OrderBy(order => order.AtMs)], [])),
        ]);

    /// <summary>Orders and visits of the shop that the demo simulates.</summary>
    /// <param name="seed">The seed of the shop.</param>
    /// <param name="days">The minimum number of days of history.</param>
    /// <param name="end">The end of the history.</param>
    public static CustomerHistories FromSimulation(int seed, int days, DateTimeOffset end)
    {
        var options = new ShopOptions { Seed = seed };
        var shop = ShopSimulator.Generate(options with { Days = Math.Max(options.Days, days) }, end);
        var own = shop.Events.Where(one => one.CustomerId is not null).GroupBy(one => one.CustomerId!)
            .Where(events => events.Any(IsOrder)).ToArray();
        return new CustomerHistories(
            $"simulated shop {seed}",
            [
                .. own.Select(events => new CustomerActivity(
                    [.. events.Where(IsOrder).Select(ToOrder)],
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

    private static CustomerOrder ToOrder(Purchase one) =>
        new(new DateTimeOffset(one.Day, default, TimeSpan.Zero).ToUnixTimeMilliseconds(), one.Value, 1, 1);

    private static bool IsOrder(ShopEvent one) => one.Name == "Order Completed";

    private static CustomerOrder ToOrder(ShopEvent one)
    {
        var order = one.Parse().GetProperty("properties");
        var lines = order.GetProperty("products").EnumerateArray()
            .Select(line => line.GetProperty("quantity").GetInt32()).ToArray();
        return new CustomerOrder(
            one.At.ToUnixTimeMilliseconds(), order.GetProperty("total").GetDouble(), lines.Length, lines.Sum());
    }

    private static CustomerOrder ToOrder(IEnumerable<RetailLine> lines)
    {
        var all = lines.ToArray();
        return new CustomerOrder(
            new DateTimeOffset(all.Min(line => line.InvoiceDate)).ToUnixTimeMilliseconds(),
            (double)all.Sum(line => line.Quantity * line.UnitPrice),
            all.Select(line => line.StockCode).Distinct().Count(),
            all.Sum(line => line.Quantity));
    }
}
