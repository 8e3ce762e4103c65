namespace Ecom.Analytics.ProductReports;

/// <summary>The variant groups that are rarely bought or often returned.</summary>
/// <param name="Currency">The ISO 4217 code of all amounts.</param>
/// <param name="From">The first day.</param>
/// <param name="To">The last day.</param>
/// <param name="AverageRate">The rate of all matching products, where 1 is 100 %; null without data.</param>
/// <param name="Rows">One page of groups.</param>
/// <param name="Total">The number of groups on all pages.</param>
internal sealed record ProductReport<T>(
    string Currency, DateOnly From, DateOnly To, double? AverageRate, IReadOnlyList<T> Rows, long Total);
