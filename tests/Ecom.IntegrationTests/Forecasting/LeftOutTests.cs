using System.Net.Http.Json;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>A forecast reports what it excludes.</summary>
public sealed class LeftOutTests(Backends backends) : IClassFixture<Backends>
{
    [Fact]
    public async Task The_effect_of_a_first_promotion_is_said_to_be_unknown()
    {
        await using var shop = await StartAsync(backends);
        await shop.SellAsync("tea", days: 56, _ => 10);
        await shop.ForecastAllAsync();
        Assert.Equal(new Answer(280, 0, 0, null, null, null), await ReadAsync(shop));

        using var sent = await shop.Service.CreateClient("ops").PutAsJsonAsync(
            "/v1/promotions/first", new { discount = 0.3, firstDay = "2026-11-25", lastDay = "2026-12-01" });
        await shop.ForecastAllAsync();

        var answer = await ReadAsync(shop);
        Assert.Equal((280, 7, 7), (answer.Next28Days, answer.PromotedDays, answer.DaysOfUnknownEffect));
        Assert.Contains("is unknown", answer.Warning, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_ten_largest_orders_that_are_set_aside_are_named()
    {
        await using var shop = await StartAsync(backends);
        await shop.SellAsync("tea", days: 56, _ => 10);
        foreach (var back in Enumerable.Range(1, 11))
        {
            await shop.PublishAsync(Order($"bulk-{back}", "tea", 1_000 * back, LastDay.AddDays(-back)));
        }

        await Eventually.BeTrueAsync(async () => await shop.CountAsync("order_lines") == 67);
        await shop.ForecastAllAsync();

        var answer = await ReadAsync(shop);
        Assert.Equal((280, 66_000), (answer.Next28Days, answer.UnitsSetAside));
        Assert.Equal(
            Enumerable.Range(2, 10).Reverse()
                .Select(back => new Named($"bulk-{back}", new DateOnly(2026, 11, 20 - back), 1_000 * back)),
            answer.OrdersSetAside);
    }

    private static Task<Answer> ReadAsync(RunningForecasting shop) =>
        shop.ReadAsync<Answer>("/v1/products/tea/forecast");

    private sealed record Answer(
        double Next28Days,
        int PromotedDays,
        int DaysOfUnknownEffect,
        string? Warning,
        int? UnitsSetAside,
        List<Named>? OrdersSetAside);

    private sealed record Named(string OrderId, DateOnly Day, int Units);
}
