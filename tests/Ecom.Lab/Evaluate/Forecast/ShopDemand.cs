using System.Text.Json;
using Ecom.Simulator;

namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>The daily sales of each product of a shop, from the shop's first sale to its last.</summary>
/// <param name="Name">The name of the data set.</param>
/// <param name="FirstDay">The day that every series begins with.</param>
/// <param name="Products">Units a day: a series a product, in the order of their ids, all of the same length.</param>
/// <param name="Lines">Order lines a day.</param>
internal sealed record ShopDemand(string Name, DateOnly FirstDay, IReadOnlyList<double[]> Products, double[] Lines)
{
    // An order is excluded as bulk if it exceeds ten times the product's 80th-percentile order size.
    private const int Bulk = 10;
    private const double UsualShare = 0.8;
    private const int MinOrders = 5;

    // The list price is the median of this many recent lines, because individual customers pay more or less.
    private const int PricedLines = 9;

    /// <summary>The products' ids, in the order of <see cref="Products"/>.</summary>
    public required IReadOnlyList<string> Ids { get; init; }

    /// <summary>Order lines of each product and day, in the order of <see cref="Products"/>.</summary>
    public required IReadOnlyList<double[]> Orders { get; init; }

    /// <summary>The list price of each product as known on each day, in the same order; 0 if unknown.</summary>
    public required IReadOnlyList<float[]> ListPrices { get; init; }

    /// <summary>The promotions as planned in advance; null if unknown.</summary>
    public PromotionPlan? Promotions { get; init; }

    /// <summary>Days of every series.</summary>
    public int Days => Lines.Length;

    /// <summary>The sales of a file in the format of Online Retail.</summary>
    /// <exception cref="SetupException">The file is missing, not in the format, or holds no sale.</exception>
    public static ShopDemand FromRetail(FileInfo file) => From(file.Name, ReadRetail(file));

    /// <summary>
    /// Reads the sales without unusually large orders, as the forecasting service does. Bulk buyers arrange their
    /// orders in advance and are not served from stock.
    /// </summary>
    /// <exception cref="SetupException">The file is missing, not in the format, or holds no sale.</exception>
    public static ShopDemand FromRetailWithoutBulk(FileInfo file) => From(
        file.Name,
        ReadRetail(file).GroupBy(line => line.Product).SelectMany(product =>
        {
            int[] sizes = [.. product.Select(line => line.Units).Order()];
            var max = sizes.Length < MinOrders
                ? int.MaxValue
                : Bulk * sizes[(int)Math.Ceiling(UsualShare * sizes.Length) - 1];
            return product.Where(line => line.Units <= max);
        }));

    /// <summary>Returns the sales of the shop that <c>./ecom demo</c> simulates, up to an end date.</summary>
    public static ShopDemand FromSimulation(ShopOptions options, DateOnly end)
    {
        var shop = ShopSimulator.Generate(options, new DateTimeOffset(end, TimeOnly.MinValue, TimeSpan.Zero));
        var prices = shop.Products.ToDictionary(product => product.ProductId, product => (float)product.Price);
        return From(
            $"simulated shop {options.Seed} until {end:yyyy-MM-dd}",
            shop.Events.Where(one => one.Name == "Order Completed").SelectMany(order => order.Parse()
                .GetProperty("properties").GetProperty("products").EnumerateArray()
                .Select(line => new Sale(
                    Id(line), DateOnly.FromDateTime(order.At.UtcDateTime), Quantity(line), prices[Id(line)]))))
            with
        {
            Promotions = new PromotionPlan(
                shop.AsImportedShop().Products.ToDictionary(product => product.ProductId, product => product.Category),
                shop.Truth.Promotions),
        };
    }

    /// <summary>The same shop as it was known at the end of a day.</summary>
    public ShopDemand Until(DateOnly day)
    {
        var days = Math.Clamp(day.DayNumber - FirstDay.DayNumber + 1, 0, Days);
        return this with
        {
            Products = [.. Products.Select(series => series[..days])],
            Orders = [.. Orders.Select(series => series[..days])],
            ListPrices = [.. ListPrices.Select(series => series[..days])],
            Lines = Lines[..days],
        };
    }

    private static IEnumerable<Sale> ReadRetail(FileInfo file) =>
        OnlineRetailFile.Read(file.FullName).Distinct().Where(line => line.IsSale)
            .Select(line => new Sale(
                line.StockCode, DateOnly.FromDateTime(line.InvoiceDate), line.Quantity, (float)line.UnitPrice));

    private static string Id(JsonElement line) => line.GetProperty("product_id").GetString()!;

    private static int Quantity(JsonElement line) => line.GetProperty("quantity").GetInt32();

    private static ShopDemand From(string name, IEnumerable<Sale> sales)
    {
        var lines = sales.ToArray();
        if (lines.Length == 0)
        {
            throw new SetupException($"{name} holds no sale.");
        }

        var first = lines.Min(line => line.Day);
        var days = lines.Max(line => line.Day).DayNumber - first.DayNumber + 1;
        var perDay = new double[days];
        var products = new SortedDictionary<string, (double[] Units, double[] Orders)>(StringComparer.Ordinal);
        foreach (var (product, day, units, _) in lines)
        {
            if (!products.TryGetValue(product, out var series))
            {
                products.Add(product, series = (new double[days], new double[days]));
            }

            series.Units[day.DayNumber - first.DayNumber] += units;
            series.Orders[day.DayNumber - first.DayNumber]++;
            perDay[day.DayNumber - first.DayNumber]++;
        }

        var byProduct = lines.ToLookup(line => line.Product);
        return new ShopDemand(name, first, [.. products.Values.Select(series => series.Units)], perDay)
        {
            Ids = [.. products.Keys],
            Orders = [.. products.Values.Select(series => series.Orders)],
            ListPrices = [.. products.Keys.Select(product => GetListPrices(byProduct[product], first, days))],
        };
    }

    private static float[] GetListPrices(IEnumerable<Sale> product, DateOnly first, int days)
    {
        var (prices, paid) = (new float[days], new List<float>());
        foreach (var day in product.GroupBy(sale => sale.Day, sale => sale.Price).OrderBy(day => day.Key))
        {
            paid.AddRange(day);
            float[] recent = [.. paid.TakeLast(PricedLines).Order()];
            prices.AsSpan(day.Key.DayNumber - first.DayNumber).Fill(recent[recent.Length / 2]);
        }

        return prices;
    }

    private readonly record struct Sale(string Product, DateOnly Day, int Units, float Price);
}
