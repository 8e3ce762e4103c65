namespace Ecom.Forecasting.Outlooks;

/// <summary>The sales and expected demand of a product, a group, a category or the shop.</summary>
/// <param name="Origin">The last day of known sales. The forecast starts on the next day.</param>
/// <param name="Products">The number of products that have a forecast.</param>
/// <param name="ProductsWithoutPrice">The number of those that the expected revenue excludes.</param>
/// <param name="Year">The total of the 52 weeks after the origin.</param>
/// <param name="Periods">The days, weeks or months, earliest first.</param>
internal sealed record OutlookResponse(
    DateOnly Origin, int Products, int ProductsWithoutPrice, OutlookPeriod Year, IReadOnlyList<OutlookPeriod> Periods);

/// <summary>The sales and forecast of a period. One that has begun has both, which add up to its total.</summary>
/// <param name="FirstDay">The first day.</param>
/// <param name="LastDay">The last day.</param>
/// <param name="Expected">The expected units on its days after the origin, or null if none is forecast.</param>
/// <param name="Low80">The lower bound of the 80% interval, in units.</param>
/// <param name="High80">The upper bound of the 80% interval, in units.</param>
/// <param name="Low95">The lower bound of the 95% interval, in units.</param>
/// <param name="High95">The upper bound of the 95% interval, in units.</param>
/// <param name="Revenue">The expected units at their planned prices, in minor units of the base currency.</param>
/// <param name="Sold">The units sold on its days up to the origin, or null if the history has none of them.</param>
/// <param name="SoldRevenue">The revenue of those days, in minor units of the base currency.</param>
/// <param name="LastYear">
/// The units sold in the same month a year earlier, or 364 days earlier for other periods. It is null if the history
/// does not cover that period.
/// </param>
/// <param name="LastYearRevenue">The revenue of that period, in minor units of the base currency.</param>
/// <param name="NetRevenue">The expected revenue without tax, in minor units.</param>
/// <param name="SoldNetRevenue">The net sales of the days up to the origin, before refunds, in minor units.</param>
/// <param name="LastYearNetRevenue">The net sales a year earlier, before refunds, in minor units.</param>
internal sealed record OutlookPeriod(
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
internal sealed record ProductPeriods(
    string ProductId, string? Name, string? Category, IReadOnlyList<PeriodUnits> Periods);

/// <summary>The expected demand of a week or month.</summary>
/// <param name="FirstDay">The first day.</param>
/// <param name="Expected">The expected units on its days after the last known sales.</param>
internal sealed record PeriodUnits(DateOnly FirstDay, double Expected);
