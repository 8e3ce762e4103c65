using Ecom.IntegrationTests.Forecasting;
using Ecom.Shops;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.Lending;

public sealed class LentHostTests
{
    [Fact]
    public async Task The_next_test_finds_neither_the_data_nor_the_shop_settings_of_the_last()
    {
        // No other test has this setting, so none takes the host in between.
        var own = ("Forecasting:ReorderInterval", "00:00:07");
        await using (var first = await RunningForecasting.StartAsync(own))
        {
            await first.StockAsync("tea", 5);
        }

        await using (var second = await RunningForecasting.StartAsync(own))
        {
            Assert.Equal(0, await second.CountAsync("products"));
            second.Service.Services.GetRequiredService<Shop>().Update(new ShopOptions { TimeZone = "Asia/Kolkata" });
        }

        await using var third = await RunningForecasting.StartAsync(own);
        Assert.Equal(TimeSpan.Zero, third.Service.Services.GetRequiredService<Shop>().TimeZone.BaseUtcOffset);
    }
}
