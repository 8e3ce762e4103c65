namespace Ecom.Api.Forecasting;

/// <summary>The sales and expected demand of a product, a group, a category or the shop.</summary>
/// <param name="Origin">The last day of known sales. The forecast starts on the next day.</param>
/// <param name="Products">The number of products that have a forecast.</param>
/// <param name="ProductsWithoutPrice">The number of those that the expected revenue excludes.</param>
/// <param name="Year">The total of the 52 weeks after the origin.</param>
/// <param name="Periods">The days, weeks or months, earliest first.</param>
public sealed record OutlookResponse(
    DateOnly Origin, int Products, int ProductsWithoutPrice, OutlookPeriod Year, IReadOnlyList<OutlookPeriod> Periods)
{
    /// <summary>
    /// The share of the expected units and revenue that is in no product's forecast, because it comes from new products
    /// and unusually large orders. It is 0 unless the total is that of the whole shop.
    /// </summary>
    public double OtherShare { get; init; }

    /// <summary>
    /// The share of the planned prices that coupons, unplanned reductions and free goods took in the whole shop's last
    /// 13 weeks. It is already subtracted from every expected revenue.
    /// </summary>
    public double DiscountShare { get; init; }
}

/// <summary>The sales and forecast of a period. One that has begun has both, which add up to its total.</summary>
/// <param name="FirstDay">The first day.</param>
/// <param name="LastDay">The last day.</param>
/// <param name="Expected">The expected units on its days after the origin, or null if none is forecast.</param>
/// <param name="Low80">The lower bound of the 80% interval, in units.</param>
/// <param name="High80">The upper bound of the 80% interval, in units.</param>
/// <param name="Low95">The lower bound of the 95% interval, in units.</param>
/// <param name="High95">The upper bound of the 95% interval, in units.</param>
/// <param name="Revenue">The expected units at their planned prices less the usual discounts, in minor units.</param>
/// <param name="Sold">The units sold on its days up to the origin, or null if the history has none of them.</param>
/// <param name="SoldRevenue">The revenue of those days after discounts, in minor units of the base currency.</param>
/// <param name="LastYear">
/// The units sold in the same month a year earlier, or 364 days earlier for other periods. It is null if the history
/// does not cover that period.
/// </param>
/// <param name="LastYearRevenue">The revenue of that period after discounts, in minor units.</param>
/// <param name="NetRevenue">The expected revenue without tax, in minor units.</param>
/// <param name="SoldNetRevenue">The net sales of the days up to the origin, before refunds, in minor units.</param>
/// <param name="LastYearNetRevenue">The net sales a year earlier, before refunds, in minor units.</param>
public sealed record OutlookPeriod(
    DateOnly FirstDay,
    DateOnly LastDay,
    double? Expected,
    double? Low80,
    double? High80,
    double? Low95,
    double? High95,
    long? Revenue,
    long? Sold,
    long? SoldRevenue,
    long? LastYear,
    long? LastYearRevenue,
    long? NetRevenue,
    long? SoldNetRevenue,
    long? LastYearNetRevenue);

/// <summary>A product's expected demand in each coming week or month.</summary>
/// <param name="ProductId">The product's id.</param>
/// <param name="Name">The product's name.</param>
/// <param name="Category">The product's category.</param>
/// <param name="Periods">The weeks or months, earliest first.</param>
public sealed record ProductPeriods(
    string ProductId, string? Name, string? Category, IReadOnlyList<PeriodUnits> Periods);

/// <summary>The expected demand of a week or month.</summary>
/// <param name="FirstDay">The first day.</param>
/// <param name="Expected">The expected units on its days after the last known sales.</param>
public sealed record PeriodUnits(DateOnly FirstDay, double Expected);

/// <summary>The combined expected demand of a group of products.</summary>
/// <param name="Group">The category, the day or "shop". It is empty for products without a category.</param>
/// <param name="Products">The number of products in the group.</param>
/// <param name="Units">Expected units.</param>
/// <param name="Low80">Lower end of the 80 % interval of the units.</param>
/// <param name="High80">Upper end of the 80 % interval.</param>
/// <param name="Low95">Lower end of the 95 % interval.</param>
/// <param name="High95">Upper end of the 95 % interval.</param>
/// <param name="Revenue">
/// The expected revenue of the products with a known price after the usual discounts, in minor units of the base
/// currency, or null if none has one.
/// </param>
/// <param name="ProductsWithoutPrice">The number of products that the revenue excludes.</param>
/// <param name="NetRevenue">The revenue without tax, in minor units.</param>
public sealed record DemandTotal(
    string Group,
    int Products,
    double Units,
    double Low80,
    double High80,
    double Low95,
    double High95,
    long? Revenue,
    int ProductsWithoutPrice,
    long? NetRevenue)
{
    /// <summary>
    /// The share of the expected units and revenue that is in no product's forecast, because it comes from new products
    /// and unusually large orders. It is 0 unless the total is that of the whole shop.
    /// </summary>
    public double OtherShare { get; init; }
}

/// <summary>The shop's yearly growth. A value of 0.2 means 20% more.</summary>
/// <param name="Rate">
/// The growth from the last 52 weeks to the next: the planned one, or else that of the shop's forecast.
/// </param>
/// <param name="Measured">
/// The shop's growth in the last half year over a year before, or null if the history is too short.
/// </param>
/// <param name="Products">The number of products and groups in the shop's forecast.</param>
/// <param name="Planned">The growth that a planner has entered, or null.</param>
public sealed record ShopGrowth(double Rate, double? Measured, int Products, PlannedGrowth? Planned);

/// <summary>The growth that a planner expects instead of the measured one.</summary>
public sealed record PlannedGrowth
{
    /// <summary>The growth over the same weeks a year before. A value of 0.2 means 20% more.</summary>
    public required double Rate { get; init; }

    public required DateTimeOffset UpdatedAt { get; init; }

    /// <summary>The person or API key that entered it.</summary>
    public required string UpdatedBy { get; init; }
}
