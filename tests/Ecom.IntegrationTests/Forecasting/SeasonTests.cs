using System.Net;
using Dapper;
using Ecom.Api.Forecasting;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;
using PlanningClient = Ecom.Client.PlanningClient;

namespace Ecom.IntegrationTests.Forecasting;

public sealed class SeasonTests
{
    private const int Gifts = 10;

    [Fact]
    public async Task A_gift_shop_is_forecast_through_Christmas_and_January()
    {
        await using var shop = await StartAsync();

        var advent = await ForecastGiftsAsync(shop, new(2026, 11, 24));

        // Without a category, the gifts share a season with products that sell no more in Advent.
        Assert.InRange(advent.Average(gift => gift.Next28Days), 0.6 * 140, 1.2 * 140);
        Assert.Contains(advent, gift => gift.Season?.Source == "shop");
        Assert.InRange(advent.Average(gift => gift.Season!.Months[11] / gift.Season.Months[5]), 2.8, 4.4);

        await ChooseRecentSalesAsync(shop);
        var january = await ForecastGiftsAsync(shop, new(2026, 12, 29));

        // The mean of eight weeks would give three times the sales.
        Assert.InRange(january.Average(gift => gift.Next28Days), 0.8 * 28, 1.5 * 28);
        Assert.All(january, gift => Assert.InRange(gift.SafetyStock, 1, 15));

        await shop.StockAsync("gift-1", 60);
        await shop.StockAsync("gone", 0);
        await shop.StockAsync("diary", 0);
        await shop.ForecastAllAsync();
        await shop.ReviseAsync();

        var diary = await shop.ReadAsync<ForecastResponse>("/v1/products/diary/forecast");
        Assert.InRange(diary.Next28Days, 0.3 * 26 * 20, 0.8 * 26 * 20);
        Assert.True(diary.Season is { Source: "product", IsAssumed: true });
        var proposal = Assert.Single(await shop.ReadProposalsAsync(all => all.Count > 0));
        Assert.Equal("diary", proposal.ProductId);
        Assert.InRange(proposal.Quantity, 100, 620);
        Assert.Equal(0, await shop.CountAsync("forecasts where product_id = 'gone'"));
    }

    private static async Task ChooseRecentSalesAsync(RunningForecasting shop)
    {
        const string Path = "/v1/forecast-bases";
        var ops = shop.Service.CreateClient("ops");
        Task<ForecastResponse> ReadGiftAsync() => shop.ReadAsync<ForecastResponse>("/v1/products/gift-1/forecast");
        Assert.Contains((await ReadGiftAsync()).Explanation!.Causes, cause => cause is { Kind: "season", Units: > 50 });
        foreach (var wrong in new object[]
        {
            new { basis = "last-year" }, new { basis = "recent", productId = "nothing" },
            new { basis = "recent", category = "" }, new { basis = "recent", product = "gift-1" },
        })
        {
            Assert.Equal(HttpStatusCode.BadRequest, (await ops.PutAsJsonAsync(Path, wrong)).StatusCode);
        }

        await new PlanningClient(ops).SetForecastBasisAsync("recent");
        await new PlanningClient(ops).SetForecastBasisAsync("recent");
        await shop.ForecastAllAsync();

        var gift = await ReadGiftAsync();
        Assert.Equal(("recent", null), (gift.Explanation!.Basis, gift.Season));
        Assert.Equal(28 * gift.Explanation.RecentRate, gift.Next28Days, 3);
        Assert.Equal(1, await shop.CountAsync("forecast_bases"));
        using var withBody = new HttpRequestMessage(HttpMethod.Delete, Path)
        {
            Content = new StringContent("""{"productId":"gift-1"}"""),
        };
        Assert.All(
            [
                await ops.SendAsync(withBody), await ops.DeleteAsync($"{Path}?product=gift-1"),
                await ops.PutAsJsonAsync($"{Path}?productId=gift-1", new { basis = "automatic" }),
            ],
            widened => Assert.Equal(HttpStatusCode.BadRequest, widened.StatusCode));
        Assert.Equal(HttpStatusCode.NotFound, (await ops.DeleteAsync($"{Path}?productId=gift-1")).StatusCode);
        Assert.Equal(HttpStatusCode.NoContent, (await ops.DeleteAsync(Path)).StatusCode);
    }

    // Gifts sell one a day, and five in Advent. The diary sold last January only, and another product until March.
    private static async Task<ForecastResponse[]> ForecastGiftsAsync(RunningForecasting shop, DateOnly origin)
    {
        const string Sql = """
            insert into order_lines (order_id, product_id, placed_at, day, units, revenue)
            select 'o-' || day::date, product_id, day + interval '12 hours', day, units, 100 * units
            from generate_series(timestamp '2024-01-01', @origin::timestamp, '1 day') as day,
            lateral (
                select 'gift-' || gift, count(*) from generate_series(1, @Gifts) as gift, generate_series(1, 10) as try
                where (hashtext(concat_ws('/', gift, day::date, try)) & 1023) / 102.4
                    < case when to_char(day, 'MMDD') between '1125' and '1222' then 5 else 1 end
                group by gift
                union all select 'diary', 20 where to_char(day, 'YYYYMM') = '202601'
                union all select 'gone', 3 where day < '2026-04-01') as sold (product_id, units)
            on conflict do nothing
            """;

        await shop.PassAsync(origin.DayNumber + 1 - DateOnly.FromDateTime(shop.Clock.Now.Date).DayNumber);
        await using var connection = await shop.Service.Services.GetRequiredService<NpgsqlDataSource>()
            .OpenConnectionAsync();
        await connection.ExecuteAsync(Sql, new { origin, Gifts });
        await shop.ForecastAllAsync();
        return await Task.WhenAll(Enumerable.Range(1, Gifts)
            .Select(gift => shop.ReadAsync<ForecastResponse>($"/v1/products/gift-{gift}/forecast")));
    }
}
