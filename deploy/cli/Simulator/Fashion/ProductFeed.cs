using System.Text.Json;
using System.Text.Json.Serialization;

namespace Ecom.Cli.Simulator.Fashion;

/// <summary>Reports the catalogue at midnight, as a shop system's nightly feed does.</summary>
internal sealed class ProductFeed(Assortment assortment, FashionCalendar calendar, Warehouses warehouses, EventLog log)
{
    private const string Site = "https://fashion.example";

    private static readonly JsonSerializerOptions _json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    private readonly Dictionary<int, ProductUpdate> _last = [];

    public List<ProductUpdate> Updates { get; } = [];

    /// <summary>
    /// Reports the products that are new, repriced, received, sold out or back in stock. From the end of the history
    /// on, it reports every change of stock.
    /// </summary>
    public void Report(DateOnly day, IReadOnlySet<int> received)
    {
        var at = FashionCalendar.Midnight(day);
        foreach (var style in assortment.Styles.Where(style => !(style.Year > day.Year)))
        {
            var price = calendar.GetShelfPrice(style, day < style.LastDay ? day : style.LastDay);
            foreach (var product in assortment.GetProducts(style.Group))
            {
                int? stock = style.Parts.Count > 0 ? null : warehouses.GetStock(product, day);
                if (!_last.TryGetValue(product, out var last) || last.Price != price || received.Contains(product)
                    || (stock != last.Stock && (stock == 0 || last.Stock == 0 || at >= log.LiveFrom)))
                {
                    var id = assortment.Variants[product].ProductId;
                    _last[product] = new ProductUpdate(at, id, price, stock, Describe(product, price, day));
                    Updates.Add(_last[product]);
                }
            }
        }
    }

    private byte[] Describe(int product, decimal price, DateOnly day)
    {
        var (variant, at) = (assortment.Variants[product], FashionCalendar.Midnight(day));
        var style = variant.Style;
        var isBundle = style.Parts.Count > 0;
        string[] ranges = style.Season == Season.AllYear ? [] : [$"Collections / {style.Season}"];
        var description = new
        {
            variant.ProductId,
            variant.Name,
            Names = new { De = style.GermanName + variant.Suffix },
            Group = style.HasColours ? style.Group : null,
            GroupName = style.HasColours ? style.Name : null,
            Options = style.HasColours ? new { variant.Colour, variant.Size } : null,
            style.Brand,
            Category = ranges.Prepend(style.Category),
            Attributes = new
            {
                style.Department,
                Returnable = style.ReturnRate > 0,
                WeightGrams = 100 + (5 * (int)style.Price),
            },
            Description = $"{style.Name} by {style.Brand}, from our {style.Department} department.",
            Url = $"{Site}/products/{style.Group}",
            ImageUrl = $"{Site}/images/{variant.ProductId}.jpg",
            Price = price,
            style.Cost,
            FashionShop.Currency,
            StockByLocation = isBundle ? null : warehouses.GetStockByLocation(product, day),
            Components = isBundle ? style.Parts.Select(part => new { part.ProductId, part.Quantity }) : null,
            Active = true,
            AvailableFrom = style.Year is null ? null : $"{style.FirstDay:O}T00:00:00Z",
            AvailableUntil = style.Year is null ? null : $"{style.LastDay.AddDays(1):O}T00:00:00Z",
            ChangedAt = at.UtcDateTime,
            Backfill = at < log.LiveFrom,
        };
        return JsonSerializer.SerializeToUtf8Bytes(description, _json);
    }
}
