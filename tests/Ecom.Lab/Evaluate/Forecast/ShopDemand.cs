using System.Text.Json;
using Ecom.Api.Forecasting;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Prices.History;
using Ecom.Import.Tables;
using Ecom.Simulator;
using Ecom.Simulator.Fashion;
using Promotion = Ecom.Api.Forecasting.Promotion;

namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>The daily demand for each product of a shop, from the shop's first sale to its last.</summary>
/// <param name="Name">The name of the data set.</param>
/// <param name="FirstDay">The day that every series begins with.</param>
/// <param name="Days">The number of days that count.</param>
/// <param name="Products">The products, in the order of their ids.</param>
internal sealed record ShopDemand(string Name, DateOnly FirstDay, int Days, IReadOnlyList<ShopProduct> Products)
{
    /// <summary>The promotions, which are entered in advance.</summary>
    public IReadOnlyList<Promotion> Promotions { get; init; } = [];

    /// <summary>The events and holidays, which are entered in advance.</summary>
    public IReadOnlyList<SalesEvent> Events { get; init; } = [];

    /// <summary>Reads order lines as in Online Retail, or daily totals as in M5.</summary>
    /// <exception cref="SetupException">The file is missing, not in the format, or holds no sale.</exception>
    public static ShopDemand FromFile(FileInfo file) =>
        TableFile.Open(file.FullName).SelectMany(table => table.Head)
            .Any(row => row.Contains("store", StringComparer.OrdinalIgnoreCase)
                && row.Contains("units", StringComparer.OrdinalIgnoreCase))
            ? FromDailyTotals(file)
            : FromRetail(file);

    /// <summary>Returns the shop that <c>./ecom demo</c> simulates, up to the day before an end date.</summary>
    public static ShopDemand FromSimulation(ShopOptions options, DateOnly end)
    {
        var shop = ShopSimulator.Generate(options, new DateTimeOffset(end, TimeOnly.MinValue, TimeSpan.Zero));
        var catalogue = shop.AsImportedShop().Products.ToDictionary(product => product.ProductId);
        var demand = From(
            $"simulated shop {options.Seed} until {end:yyyy-MM-dd}",
            from order in shop.Events
            where order.Name == "Order Completed"
            from line in order.Parse().GetProperty("properties").GetProperty("products").EnumerateArray()
            let id = line.GetProperty("product_id").GetString()!
            select (id, ToDay(order.At), line.GetProperty("quantity").GetInt32()),
            (product, first) => product with
            {
                Category = catalogue[product.Id].Category,
                Prices = [ToPrice(product.Id, first, catalogue[product.Id].Price)],
            });
        return demand with
        {
            Promotions =
                [.. shop.Truth.Promotions.Select(one => ToPromotion(one.Category, one.From, one.Until, one.Discount))],
        };
    }

    /// <summary>Returns the fashion shop with its stock-outs. Each unit of its true demand is an order line.</summary>
    public static ShopDemand FromFashion(FashionHistory shop)
    {
        var updates = shop.ProductUpdates.ToLookup(update => update.ProductId);
        var demand = From(
            "fashion shop",
            shop.Truth.Demand.SelectMany(
                one => Enumerable.Repeat((one.Key.ProductId, one.Key.Day, 1), one.Value.Units)),
            (product, first) => Describe(product, first, shop.Truth, [.. updates[product.Id]]));

        // Markdowns are not promotions, because they change the price in the catalogue.
        var coupons = shop.Truth.Sales.Where(sale => sale.Season is null);
        return demand with
        {
            Promotions = [.. coupons.Select(sale => ToPromotion(null, sale.From, sale.Until, (double)sale.Discount))],
        };
    }

    /// <summary>Returns the shop as it was known at the end of a day.</summary>
    public ShopDemand Until(DateOnly day) =>
        this with { Days = Math.Clamp(day.DayNumber - FirstDay.DayNumber + 1, 0, Days) };

    /// <summary>Removes unusually large orders, which are arranged in advance and not served from stock.</summary>
    public ShopDemand WithoutBulk() => this with
    {
        Products =
        [
            .. from product in Products
               let max = StoredSales.GetMaxUnits(product.Lines, usualUnits: int.MaxValue)
               let kept = ShopProduct.Create(
                   product.Id, Array.FindAll(product.Lines, line => line.Units <= max), product.Demand.Length)
               select product with { Lines = kept.Lines, Demand = kept.Demand, Sales = kept.Sales },
        ],
    };

    private static ShopDemand FromRetail(FileInfo file)
    {
        RetailLine[] lines = [.. OnlineRetailFile.Read(file.FullName).Distinct().Where(line => line.IsSale)];
        var paid = lines.GroupBy(line => line.InvoiceNo)
            .SelectMany((order, number) => order.Select(line => (line.StockCode, Line: new PricedLine(
                DateOnly.FromDateTime(line.InvoiceDate), number, (long)Math.Round(100 * line.UnitPrice), 0, false))))
            .Where(one => one.Line.Paid > 0)
            .ToLookup(one => one.StockCode, one => one.Line);
        return From(
            file.Name,
            lines.Select(line => (line.StockCode, DateOnly.FromDateTime(line.InvoiceDate), line.Quantity)),
            (product, _) => product with { Paid = [.. paid[product.Id]] });
    }

    // Each row is one order line, as after an import. The item FOODS_3_090 is in the category FOODS_3.
    private static ShopDemand FromDailyTotals(FileInfo file)
    {
        var rows = SeriesFile.Columns(file, ["item", "store", "day"], ["units", "price"]).Select(row => new
        {
            row.Line,
            Id = $"{row.Texts[0]} {row.Texts[1]}",
            Category = row.Texts[0].LastIndexOf('_') is > 0 and var end ? row.Texts[0][..end] : null,
            Day = DateOnly.TryParseExact(row.Texts[2].Trim(), "O", out var day)
                ? day
                : throw new SetupException($"{file.Name} line {row.Line}: write the day as 2011-12-31."),
            Units = (int)Math.Round(row.Numbers[0]),
            Price = (long)Math.Round(100 * row.Numbers[1]),
        }).Where(row => row.Units > 0).OrderBy(row => row.Day).ToArray();
        var products = rows.ToLookup(row => row.Id);
        return From(file.Name, rows.Select(row => (row.Id, row.Day, row.Units)), (product, _) => product with
        {
            Category = products[product.Id].First().Category,
            Paid =
            [
                .. products[product.Id].Where(row => row.Price > 0)
                    .Select(row => new PricedLine(row.Day, row.Line, row.Price, 0, false)),
            ],
        });
    }

    private static ShopProduct Describe(
        ShopProduct product, DateOnly first, FashionTruth truth, ProductUpdate[] updates)
    {
        var variant = truth.Variants[product.Id];
        (string Name, string? Value)[] options = [("colour", variant.Colour), ("size", variant.Size)];
        using var listed = JsonDocument.Parse(updates[0].Json);
        DateOnly? listedOn = listed.RootElement.TryGetProperty("available_from", out var start)
            ? ToDay(start.GetDateTimeOffset())
            : null;
        return product with
        {
            Sales = [.. product.Demand.Select((_, day) => SoldOn(first.AddDays(day)))],
            Category = variant.Style.Category,
            Group = variant.Colour is null ? null : variant.Style.Group,
            Options = options.Where(one => one.Value is not null).ToDictionary(one => one.Name, one => one.Value!),
            Prices =
            [
                .. updates.Where((update, at) => at == 0 || update.Price != updates[at - 1].Price)
                    .Select(update => ToPrice(product.Id, ToDay(update.At), update.Price)),
            ],
            Cost = (long)(100 * variant.Style.Cost),
            ReturnRate = variant.Style.ReturnRate,
            FirstDay = listedOn,
            Launch = variant.Style.Replaces is { } old && listedOn > first.AddYears(1)
                ? new Launch { Id = variant.Style.Group, FirstDay = listedOn.Value, Replaces = old }
                : null,
            LastDay = listed.RootElement.TryGetProperty("available_until", out var until)
                ? ToDay(until.GetDateTimeOffset()).AddDays(-1)
                : null,
        };

        double? SoldOn(DateOnly day)
        {
            var (units, lost) = truth.Demand.GetValueOrDefault((product.Id, day));
            return units == lost && Array.FindLast(updates, update => ToDay(update.At) <= day)?.Stock == 0
                ? null
                : units - lost;
        }
    }

    private static ShopDemand From(
        string name,
        IEnumerable<(string Product, DateOnly Day, int Units)> sales,
        Func<ShopProduct, DateOnly, ShopProduct> describe)
    {
        var lines = sales.ToArray();
        if (lines.Length == 0)
        {
            throw new SetupException($"{name} holds no sale.");
        }

        var first = lines.Min(line => line.Day);
        var days = lines.Max(line => line.Day).DayNumber - first.DayNumber + 1;
        var products = lines.GroupBy(line => line.Product, line => (line.Day.DayNumber - first.DayNumber, line.Units))
            .OrderBy(product => product.Key, StringComparer.Ordinal)
            .Select(product => describe(ShopProduct.Create(product.Key, [.. product], days), first));
        return new ShopDemand(name, first, days, [.. products]);
    }

    private static DateOnly ToDay(DateTimeOffset time) => DateOnly.FromDateTime(time.UtcDateTime);

    private static PriceChange ToPrice(string id, DateOnly day, decimal price) =>
        new() { ProductId = id, Day = day, Price = (long)(100 * price) };

    private static Promotion ToPromotion(string? category, DateOnly first, DateOnly last, double discount) => new()
    {
        PromotionId = $"{category} {first:O}",
        Name = "Sale",
        Category = category,
        FirstDay = first,
        LastDay = last,
        Discount = discount,
        UpdatedAt = default,
        UpdatedBy = "evaluation",
    };
}
