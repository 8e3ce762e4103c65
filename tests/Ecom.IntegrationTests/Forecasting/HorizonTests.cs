using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>
/// Forecasts and corrections are evaluated on the days that were forecast. The forecast is ten units a day.
/// </summary>
public sealed class HorizonTests
{
    [Fact]
    public async Task Each_full_week_ahead_is_evaluated_once_it_is_over()
    {
        await using var shop = await StartAsync(
            ("Forecasting:HorizonDays", "24"), ("Forecasting:RefreshInterval", "30.00:00:00"));
        await shop.SellAsync("tea", days: 56, _ => 10);
        await shop.ForecastAsync("tea", f => f.HistoryDays == 56);

        // Store all sales together, because the first sale of a new day would start a run.
        await SellAsync(shop, (1, 20), (7, 30), (8, 35), (15, 60), (21, 80), (22, 9));
        await shop.PassAsync(days: 8);
        await shop.ForecastAllAsync();
        var first = Assert.Single(await ReadWeeksAsync(shop, 1));
        Assert.Equal(new Week("1", 1, 50, 70, 0.4, 0.4, 0.4), first.Round());

        // The weeks with this day without stock still count. The three days after the third are not a full week.
        await shop.StockAsync("tea", 0);
        await shop.PassAsync(days: 1);
        await shop.StockAsync("tea", 500);
        await shop.PassAsync(days: 19);
        await shop.ForecastAllAsync();

        // The second forecast's weeks cover days 9 to 15 and 16 to 22.
        var weeks = await ReadWeeksAsync(shop, 3);
        Assert.Equal([("1", 50 + 60), ("2", 35 + 89), ("3", 140)], weeks.Select(week => (week.Group, week.Sold)));
        Assert.Equal(new Week("3", 1, 140, 70, 0.5, 0.5, -0.5), weeks[2].Round());
    }

    [Theory]
    [InlineData("2026-11-21")]
    [InlineData("2026-11-10")]
    public async Task A_long_correction_is_evaluated_on_the_days_that_were_forecast(string firstDay)
    {
        await using var shop = await StartAsync(("Forecasting:RefreshInterval", "30.00:00:00"));
        await shop.SellAsync("tea", days: 56, _ => 10);
        await shop.ForecastAllAsync();
        using var made = await shop.Service.CreateClient("ops").PostAsJsonAsync(
            "/v1/products/tea/corrections", new { factor = 2, firstDay, lastDay = "2027-02-28", reason = "winter" });
        Assert.True(made.IsSuccessStatusCode, await made.Content.ReadAsStringAsync());
        await shop.ForecastAllAsync();

        await SellAsync(shop, (1, 200), (28, 300), (29, 900));
        await shop.PassAsync(days: 30);
        await shop.ForecastAllAsync();

        var evaluation = Assert.Single(await shop.ReadAsync<List<Evaluation>>("/v1/corrections"));
        Assert.Equal(new Evaluation(new(2026, 11, 21), new(2026, 12, 18), 280, 560, 500, true), evaluation);
    }

    private static async Task SellAsync(RunningForecasting shop, params (int Day, int Units)[] orders)
    {
        foreach (var (day, units) in orders)
        {
            await shop.PublishAsync(Order($"later-{day}", "tea", units, LastDay.AddDays(day)));
            await shop.ConsumedAsync();
        }
    }

    private static async Task<List<Week>> ReadWeeksAsync(RunningForecasting shop, int count)
    {
        await shop.SettleAsync();
        var weeks = await shop.ReadAsync<List<Week>>("/v1/accuracy?by=horizon");
        Assert.Equal(count, weeks.Count);
        return weeks;
    }

    private sealed record Week(
        string Group, int Forecasts, int Sold, double Expected, double Wape, double PlainMeanWape, double Bias)
    {
        public Week Round() => new(
            Group, Forecasts, Sold, Expected, Math.Round(Wape, 3), Math.Round(PlainMeanWape, 3), Math.Round(Bias, 3));
    }

    private sealed record Evaluation(
        DateOnly? JudgedFrom,
        DateOnly? JudgedUntil,
        double? Uncorrected,
        double? Corrected,
        int? JudgedSold,
        bool? HasHelped);
}
