using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;

namespace Ecom.IntegrationTests.Forecasting;

public sealed class ShopDaysTests
{
    [Fact]
    public async Task Sales_fall_on_the_days_of_the_shop_and_move_when_its_time_zone_is_corrected()
    {
        var file = Path.Combine(Directory.CreateTempSubdirectory("ecom-").FullName, "shop.json");
        await using var shop = await RunningForecasting.StartAsync(("Shop:Path", file));

        // 21:00 of each Saturday in New York is 02:00 of Sunday in Greenwich.
        for (var week = 0; week < 12; week++)
        {
            var saturday = new DateTimeOffset(2026, 11, 14, 21, 0, 0, TimeSpan.FromHours(-5)).AddDays(-7 * week);
            await shop.PublishAsync(Order($"o{week}", "tea", 10, saturday.ToUniversalTime()));
        }

        await ExpectAsync(DayOfWeek.Sunday);
        await File.WriteAllTextAsync(file, """{"timeZone":"America/New_York"}""");
        await shop.SettleAsync();
        await ExpectAsync(DayOfWeek.Saturday);

        async Task ExpectAsync(DayOfWeek day)
        {
            var forecast = await shop.ForecastAsync(
                "tea", f => f.HistoryDays > 77 && f.Days.MaxBy(d => d.Expected)!.Day.DayOfWeek == day);
            Assert.All(forecast.Days, d => Assert.True(d.Day.DayOfWeek == day || d.Expected < 2));
        }
    }
}
