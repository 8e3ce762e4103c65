using Ecom.Api.Forecasting;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Prices.History;

namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>A product of an evaluated shop. Days count from the shop's first day.</summary>
/// <param name="Id">The product's id.</param>
/// <param name="Lines">The order lines that customers would have placed with unlimited stock.</param>
/// <param name="Demand">The units of those lines on each day.</param>
/// <param name="Sales">The units sold on each day, or null while the shop reported no stock.</param>
internal sealed record ShopProduct(string Id, (int Day, int Units)[] Lines, double[] Demand, double?[] Sales)
{
    public string? Category { get; init; }

    public string? Group { get; init; }

    /// <summary>The name that it shares with its other sizes, or null. It serves only to add up errors.</summary>
    public string? Style { get; init; }

    public IReadOnlyDictionary<string, string>? Options { get; init; }

    /// <summary>The catalogue's prices, oldest first.</summary>
    public IReadOnlyList<PriceChange> Prices { get; init; } = [];

    /// <summary>The prices in its orders. They can be left out if the catalogue and promotions state them.</summary>
    public IReadOnlyList<PricedLine> Paid { get; init; } = [];

    /// <summary>The cost of a unit in minor units, or null if it is unknown.</summary>
    public long? Cost { get; init; }

    /// <summary>The true probability that a sold unit comes back. No buyer sees it.</summary>
    public double ReturnRate { get; init; }

    /// <summary>The supply terms, or null for the service's defaults.</summary>
    public ProductSupply? Supply { get; init; }

    /// <summary>The planned launch of the product or its group, or null.</summary>
    public Launch? Launch { get; init; }

    /// <summary>The first day of sale in the catalogue, or null if there is none.</summary>
    public DateOnly? FirstDay { get; init; }

    /// <summary>The last day of sale in the catalogue, or null if there is none.</summary>
    public DateOnly? LastDay { get; init; }

    /// <summary>Creates a product that was always in stock.</summary>
    public static ShopProduct Create(string id, (int Day, int Units)[] lines, int days)
    {
        var demand = new double[days];
        foreach (var (day, units) in lines)
        {
            demand[day] += units;
        }

        return new ShopProduct(id, lines, demand, Array.ConvertAll(demand, units => (double?)units));
    }
}
