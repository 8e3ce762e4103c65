using Ecom.Algorithms.Demand;
using Ecom.Forecasting.Demand;
using Ecom.Forecasting.Events;
using Ecom.Forecasting.Histories;
using Ecom.Forecasting.Prices;
using Ecom.Forecasting.Sales;

namespace Ecom.UnitTests.Forecasting;

public sealed class SharedModelsTests
{
    [Fact]
    public void The_model_is_given_the_price_promotion_and_holiday_of_each_day()
    {
        DateOnly[] days = [.. Enumerable.Range(23, 3).Select(day => new DateOnly(2026, 12, day))];
        var prices = new ProductPrices
        {
            ProductId = "tea",
            Category = "Drinks",
            Price = 800,
            Changes =
            [
                new PriceChange { ProductId = "tea", Day = days[0], Price = 1000 },
                new PriceChange { ProductId = "tea", Day = days[1], Price = 800 },
            ],
        };
        var product = new ProductHistory(
            new ProductSales { ProductId = "tea", Days = [days[0]], Units = [1], Orders = [1], UnitsSetAside = 0 },
            new DemandSeries([1, 0, 0], [1, 0, 0], [1, 0, 0], days),
            prices,
            Supply: null,
            Corrections: []);
        var sales = new Dictionary<(string, DateOnly), double> { [("Drinks", days[1])] = 0.75 };
        var shop = new ShopDays(new Dictionary<DateOnly, long>(), new SalesCalendar([], sales))
        {
            Events = new EventCalendar([.. PublicHolidays.GetEvents("GB", 2026, 2026)]),
        };

        Assert.Equal(
            [new(days[0], 1000, 0, false), new(days[1], 800, 0.25f, false), new OfferDay(days[2], 800, 0, true)],
            SharedModels.None.AtListPrice(product, shop).Offers);
    }
}
