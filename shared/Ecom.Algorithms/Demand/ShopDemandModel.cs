using Ecom.Algorithms.Seasons;

namespace Ecom.Algorithms.Demand;

/// <summary>What all products of a shop share. It is immutable, and holds nothing per product.</summary>
public sealed record ShopDemandModel
{
    private readonly Dictionary<string, SeasonEvidence> _categories;

    internal ShopDemandModel(ShopTrend? trend, Trust trust, Dictionary<string, SeasonEvidence> categories) =>
        (Trend, Trust, _categories) = (trend, trust, categories);

    /// <summary>A shop of which nothing is known.</summary>
    public static ShopDemandModel None { get; } = new(null, Trust.ForProducts, []);

    /// <summary>The shop's growth and season, or null if nothing is known.</summary>
    public ShopTrend? Trend { get; }

    /// <summary>How far each cause came true for the shop's products.</summary>
    public Trust Trust { get; }

    /// <summary>The forecast of the whole shop.</summary>
    public ShopTotal Total { get; internal init; } = new([], null);

    /// <summary>The same, if the shop and its products continue their recent rates.</summary>
    public ShopTotal RecentTotal { get; internal init; } = new([], null);

    /// <summary>Estimates a product's demand.</summary>
    /// <param name="product">Its sales.</param>
    /// <param name="source">The sales that show its season, which are usually the same.</param>
    /// <param name="categories">The categories of those sales, the widest first.</param>
    public DemandEstimate Estimate(DailyDemand product, DailyDemand source, IReadOnlyList<string> categories)
    {
        var inherited = categories.LastOrDefault(_categories.ContainsKey) is { } category
            ? _categories[category]
            : Trend?.Estimate.Season;
        var sales = new KnownSales(product, product.Days.Length);
        var season = inherited is null ? SeasonEvidence.None
            : source.FindSeason(source == product ? sales.Days : source.GetKnown(source.Days.Length), inherited);
        return new(sales, season, Trend?.Weeks ?? ShopWeeks.Unknown);
    }
}

/// <summary>The forecast of a whole shop, which is known far better than that of any product.</summary>
/// <param name="Factors">
/// For each coming four weeks, the shop's units divided by the sum of its products. The rest will go to new products.
/// </param>
/// <param name="Growth">The factor from the last year to the coming one, or null without a last year.</param>
public sealed record ShopTotal(double[] Factors, double? Growth)
{
    /// <summary>The number of factors.</summary>
    public const int Months = 15;

    /// <summary>Returns the factor of a coming day. Day 0 is the first.</summary>
    public double GetFactor(int day) => Factors is [] ? 1 : Factors[Math.Min(day / Tallies.Month, Factors.Length - 1)];
}
