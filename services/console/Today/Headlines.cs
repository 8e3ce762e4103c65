using Ecom.Api.Analytics;
using Ecom.Console.Api;
using Ecom.Console.Sales;

namespace Ecom.Console.Today;

/// <summary>The totals at the top of Today, which the weekly summary repeats.</summary>
internal static class Headlines
{
    public static SalesPeriod GetPeriod(string preset, DateOnly today) =>
        SalesPeriod.FindPreset(preset, today)! with { Compare = "week" };

    public static Task<StatsResponse> ReadAsync(ServiceApi api, SalesPeriod period, CancellationToken cancellation) =>
        period.AddTo(api.Analytics($"v1/stats?metrics={string.Join(',', SalesMetric.Headlines)}"))
            .GetAsync<StatsResponse>(cancellation);
}
