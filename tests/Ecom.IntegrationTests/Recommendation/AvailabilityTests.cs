using Ecom.Contracts.Orders;
using Ecom.Testing;
using Xunit;
using static Ecom.IntegrationTests.Recommendation.RecommendationHost;

namespace Ecom.IntegrationTests.Recommendation;

/// <summary>
/// A product is recommended only during its availability period, without any event at its start or end.
/// </summary>
public sealed class AvailabilityTests
{
    [Fact]
    public async Task A_product_is_shown_only_while_it_is_available()
    {
        var day = new DateTimeOffset(2026, 11, 20, 12, 0, 0, TimeSpan.Zero);
        var clock = new SetClock(day);
        await using var host = await RecommendationHost.StartAsync(clock);
        foreach (var product in new[]
        {
            Product("always"),
            Product("later") with { AvailableFrom = day.AddDays(1) },
            Product("earlier") with { AvailableUntil = day },
            Product("now") with { AvailableFrom = day, AvailableUntil = day.AddDays(1) },
        })
        {
            await host.PublishAsync(product);
        }

        // Wait until the hidden products are known too, before checking the others.
        await IsNotSoldAsync("later");
        await IsNotSoldAsync("earlier");
        await ShowsAsync("always", "now");
        clock.Now = day.AddDays(1);
        await ShowsAsync("always", "later");

        async Task IsNotSoldAsync(string product) => await Eventually.ReadAsync(
            async () =>
            {
                using var why = await host.Ops.GetAsync($"/v1/recommendations/explain?productId={product}");
                return await why.Content.ReadAsStringAsync();
            },
            why => why.Contains("\"exclusion\":\"not_sold\"", StringComparison.Ordinal));

        Task ShowsAsync(params string[] products) => host.QueryAsync(
            "placement=trending", response => response.Products.Order().SequenceEqual(products));
    }

    [Fact]
    public async Task A_sold_out_product_is_hidden_until_the_order_is_cancelled()
    {
        var day = new DateTimeOffset(2026, 11, 20, 12, 0, 0, TimeSpan.Zero);
        await using var host = await RecommendationHost.StartAsync(new SetClock(day));
        await host.PublishAsync(Product("many"));
        await host.PublishAsync(Product("few", stock: 2) with { ChangedAt = day });
        await ShowsAsync("few", "many");

        var (before, first, last) = (Sale(-1), Sale(1), Sale(2));
        await host.PublishAsync(before);
        await host.PublishAsync(first);
        await host.ConsumedAsync();
        await ShowsAsync("few", "many");
        await host.PublishAsync(last);
        await ShowsAsync("many");
        await host.PublishAsync(Cancellation(first));
        await ShowsAsync("few", "many");

        await host.PublishAsync(Sale(3));
        await ShowsAsync("many");
        await host.PublishAsync(Product("few", stock: 2) with { Version = 2, StockReportedAt = day.AddMinutes(4) });
        await ShowsAsync("few", "many");

        OrderPlaced Sale(int minutes) => Order("ann", null, day.AddMinutes(minutes), ("few", 3));
        Task ShowsAsync(params string[] products) => host.QueryAsync(
            "placement=trending", response => response.Products.Order().SequenceEqual(products));
    }
}
