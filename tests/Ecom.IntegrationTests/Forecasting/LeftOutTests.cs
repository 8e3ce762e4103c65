using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>A forecast reports what it excludes.</summary>
public sealed class LeftOutTests
{
    [Fact]
    public async Task The_effect_of_a_first_promotion_is_reported_as_unknown()
    {
        await using var shop = await StartAsync();
        await shop.SellAsync("tea", days: 56, _ => 10);
        await shop.ForecastAllAsync();
        Assert.Equal(new Response(280, 0, 0, null, null, null), await ReadAsync(shop));

        using var sent = await shop.Service.CreateClient("ops").PutAsJsonAsync(
            "/v1/promotions/first", new { discount = 0.3, firstDay = "2026-11-25", lastDay = "2026-12-01" });
        await shop.ForecastAllAsync();

        var response = await ReadAsync(shop);
        Assert.Equal((280, 7, 7), (response.Next28Days, response.PromotedDays, response.DaysOfUnknownEffect));
        Assert.Contains("is unknown", response.Warning, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_ten_largest_excluded_orders_are_listed()
    {
        await using var shop = await StartAsync();
        await shop.SellAsync("tea", days: 56, _ => 10);
        foreach (var back in Enumerable.Range(1, 11))
        {
            await shop.PublishAsync(Order($"bulk-{back}", "tea", 1_000 * back, LastDay.AddDays(-back)));
        }

        await shop.ForecastAllAsync();

        var response = await ReadAsync(shop);
        Assert.Equal((280, 66_000), (Math.Round(response.Next28Days, 3), response.UnitsSetAside));
        Assert.Equal(
            Enumerable.Range(2, 10).Reverse()
                .Select(back => new ExcludedOrder($"bulk-{back}", new DateOnly(2026, 11, 20 - back), 1_000 * back)),
            response.OrdersSetAside);
    }

    private static Task<Response> ReadAsync(RunningForecasting shop) =>
        shop.ReadAsync<Response>("/v1/products/tea/forecast");

    private sealed record Response(
        double Next28Days,
        int PromotedDays,
        int DaysOfUnknownEffect,
        string? Warning,
        int? UnitsSetAside,
        List<ExcludedOrder>? OrdersSetAside);

    private sealed record ExcludedOrder(string OrderId, DateOnly Day, int Units);
}
