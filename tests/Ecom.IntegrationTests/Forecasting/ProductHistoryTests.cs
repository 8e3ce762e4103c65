using Ecom.Contracts.Catalogue;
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
                var product = shop.Product(order, stock: 10 * version) with
                {
                    Version = version,
                    Price = RunningForecasting.Pence(price),
                    ChangedAt = at,
                    StockReportedAt = at,
                };
                await stock.UpsertAsync([product], default);
            }

            var changes = (await prices.ReadAsync([order], default))[order].Changes;
            Assert.Equal([(1, 1000), (2, 800), (3, 1000)], changes.Select(one => (one.Day.Day, one.Price!.Value)));
            var days = await stock.ReadDaysAsync(order, new(2026, 3, 1), new(2026, 3, 4), default);
            Assert.Equal([10, 20, 30, 40], days.Select(day => day.Stock));
        }
    }

    [Fact]
    public async Task Each_product_of_a_batch_gets_its_own_history()
    {
        await using var shop = await RunningForecasting.StartAsync();
        var stock = shop.Service.Services.GetRequiredService<StockStore>();
        ProductChanged Report(string id, int day, int units) => shop.Product(id, units) with
        {
            Version = day,
            ChangedAt = _first.AddDays(day - 1),
            StockReportedAt = _first.AddDays(day - 1),
        };

        await stock.UpsertAsync([Report("back", 1, 0), Report("gone", 1, 5), Report("late", 3, 7)], default);
        await stock.UpsertAsync(
            [Report("late", 2, 0), Report("gone", 2, 0), Report("back", 3, 4), Report("new", 1, 2)], default);

        string[] ids = ["back", "gone", "late", "new"];
        var outs = await stock.ReadStockOutsAsync(ids, default);
        Assert.Equal(
            [("back", 1, 3), ("gone", 2, null)],
            ids.SelectMany(id => outs[id]).Select(one => (one.ProductId, one.Reported!.Value.Day, one.Back?.Day)));
        var days = await Task.WhenAll(
            ids.Select(id => stock.ReadDaysAsync(id, new(2026, 3, 2), new(2026, 3, 3), default)));
        Assert.Equal([0, 4, 0, 0, 0, 7, 2, 2], days.SelectMany(some => some).Select(day => day.Stock));
    }
}
