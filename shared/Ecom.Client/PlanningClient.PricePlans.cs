using Ecom.Api.Forecasting;

namespace Ecom.Client;

// The prices of price tests and markdowns, which the shop must charge.
public sealed partial class PlanningClient
{
    /// <summary>Lists the price changes of a price test, in date order.</summary>
    public IAsyncEnumerable<ScheduledPrice> GetPriceTestPricesAsync(
        Guid testId, CancellationToken cancellation = default) =>
        ReadPagesAsync<ScheduledPrice>($"v1/price-tests/{testId}/prices", [], cancellation);

    /// <summary>Lists the price changes of a markdown, in date order.</summary>
    public IAsyncEnumerable<ScheduledPrice> GetMarkdownPricesAsync(
        Guid markdownId, CancellationToken cancellation = default) =>
        ReadPagesAsync<ScheduledPrice>($"v1/markdowns/{markdownId}/prices", [], cancellation);
}
