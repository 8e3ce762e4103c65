using System.Text.Json;
using Ecom.Api.Forecasting;
using Ecom.Cli.Simulator;
using Ecom.Cli.Simulator.Fashion;
using Ecom.Forecasting.Prices;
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

    /// <summary>The choices between Ecom's forecast and recent sales.</summary>
    public IReadOnlyList<ForecastBasis> Bases { get; init; } = [];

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

    /// <summary>Returns the shop with some order lines. Its products are described given its first day.</summary>
    public static ShopDemand From(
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
