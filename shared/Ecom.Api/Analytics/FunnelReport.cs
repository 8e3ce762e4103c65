namespace Ecom.Api.Analytics;

/// <summary>How far the visits of a period got.</summary>
/// <param name="From">The first day.</param>
/// <param name="To">The last day.</param>
/// <param name="Comparison">The earlier period; null without compare.</param>
/// <param name="Steps">The five steps of all matching visits.</param>
/// <param name="Previous">The steps in the earlier period; null without compare.</param>
/// <param name="Rows">One funnel for each value of the dimension; empty without by.</param>
/// <param name="Total">The number of rows on all pages.</param>
public sealed record FunnelReport(
    DateOnly From,
    DateOnly To,
    ComparedPeriod? Comparison,
    IReadOnlyList<FunnelStep> Steps,
    IReadOnlyList<FunnelStep>? Previous,
    IReadOnlyList<FunnelGroup> Rows,
    long Total);

/// <summary>The funnel of one value of a dimension.</summary>
/// <param name="Key">The value, as a filter takes it. It is empty for visits without one.</param>
/// <param name="Steps">The five steps.</param>
/// <param name="Previous">The steps in the earlier period; null without compare.</param>
public sealed record FunnelGroup(string Key, IReadOnlyList<FunnelStep> Steps, IReadOnlyList<FunnelStep>? Previous);

/// <summary>A step of the funnel.</summary>
/// <param name="Name">One of visit, product, cart, checkout and order.</param>
/// <param name="Visits">The number of visits that reached this step or a later one.</param>
/// <param name="Share">Their share of all visits, from 0 to 1; null without visits.</param>
/// <param name="DropOff">The share of them that went no further; null without visits, and for the last step.</param>
public sealed record FunnelStep(string Name, long Visits, double? Share, double? DropOff);
