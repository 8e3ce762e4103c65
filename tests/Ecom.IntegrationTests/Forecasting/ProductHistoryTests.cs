using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Sales;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.Forecasting;

/// <summary>Versions of a product may come in any order, and more than once.</summary>
public sealed class ProductHistoryTests
{
    private static readonly DateTimeOffset _first = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly long[] _prices = [1000, 800, 1000, 1000];

    [Fact]
    public async Task Prices_and_stock_have_the_same_history_in_any_order_of_arrival()
    {
        await using var shop = await RunningForecasting.StartAsync();
        var stock = shop.Service.Services.GetRequiredService<StockStore>();
        var prices = shop.Service.Services.GetRequiredService<PriceStore>();

        // Each digit is a version, reported on that day of March.
        foreach (var order in new[] { "1234", "1342", "4321", "1423", "2413", "12341234" })
        {
            foreach (var version in order.Select(digit => digit - '0'))
            {
                var (at, price) = (_first.AddDays(version - 1), _prices[version - 1]);
                await stock.UpsertAsync(
                    shop.Product(order, stock: 10 * version) with
                    {
                        Version = version,
                        Price = RunningForecasting.Pence(price),
                        ChangedAt = at,
                        StockReportedAt = at,
                    },
                    default);
            }

            var changes = (await prices.ReadAsync([order], default))[order].Changes;
            Assert.Equal([(1, 1000), (2, 800), (3, 1000)], changes.Select(one => (one.Day.Day, one.Price!.Value)));
            var days = await stock.ReadDaysAsync(order, new(2026, 3, 1), new(2026, 3, 4), default);
            Assert.Equal([10, 20, 30, 40], days.Select(day => day.Stock));
        }
    }
}
