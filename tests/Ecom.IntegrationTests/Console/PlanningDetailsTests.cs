using System.Net;
using System.Text.RegularExpressions;
using Ecom.Client;
using Ecom.Hosting.Keys;
using Ecom.IntegrationTests.Forecasting;
using Ecom.Testing;
using Ecom.Testing.Infrastructure;
using Xunit;
using static Ecom.IntegrationTests.Forecasting.RunningForecasting;

namespace Ecom.IntegrationTests.Console;

public sealed partial class PlanningDetailsTests(ConsoleFixture console, Backends backends)
    : IClassFixture<ConsoleFixture>, IClassFixture<Backends>
{
    [Fact]
    public async Task Planners_see_one_off_orders_values_by_supplier_and_accuracy_by_weeks_ahead()
    {
        await using var shop = await StartAsync(backends, null, ("Forecasting:RefreshInterval", "30.00:00:00"));
        var planning = new PlanningClient(shop.Service.CreateClient("admin"));
        await planning.SetSupplierAsync("Assam", new SupplierTerms { OrderCost = 750 });
        await planning.SetSupplyAsync("tea", new ProductSupply { Supplier = "Assam", UnitCost = 200, CoverDays = 14 });
        await shop.SellAsync("tea", days: 60, unitsOn: _ => 3);
        await SellAsync(shop, "wedding", units: 900, day: -2);
        await shop.StockAsync("tea", 5);
        await shop.ReadProposalsAsync(list => list.Any(one => one.Quantity == 61));
        await using var host = await console.StartAsync(
            new Dictionary<string, string?> { ["Services:Forecasting"] = shop.Service.Address.ToString() });
        using var browser = await PagesTests.SignInAsync(host.Address, ServiceHost.GetKey(Scopes.Read));

        Assert.Equal(
            [new OneOffOrder("wedding", new DateOnly(2026, 11, 18), 900)],
            (await planning.GetForecastAsync("tea")).OrdersSetAside!);
        Assert.Contains("Order Day Units wedding 2026-11-18 900", await ReadAsync(browser, "/planning/tea"));
        Assert.Matches("Assam 1 122 [A-Z]{3} 7.50 [A-Z]{3} 0", await ReadAsync(browser, "/planning"));

        // The forecast for the first week was 21 units, and 14 were sold.
        await shop.StockAsync("tea", 500);
        await shop.PassAsync(days: 7);
        await SellAsync(shop, "later", units: 14, day: 7);
        Assert.Contains(
            "Week Error Error of a plain mean Too high by 1 50 % 50 % 50 %", await ReadAsync(browser, "/planning"));
    }

    private static async Task SellAsync(RunningForecasting shop, string order, int units, int day)
    {
        await shop.PublishAsync(Order(order, "tea", units, LastDay.AddDays(day)));
        await Eventually.BeTrueAsync(async () => await shop.CountAsync($"order_lines where order_id = '{order}'") == 1);
        await shop.ForecastAllAsync();
        await Eventually.ReadAsync(
            () => shop.ReadAsync<List<object>>("/v1/accuracy?by=horizon"), weeks => day < 0 || weeks.Count > 0);
    }

    private static async Task<string> ReadAsync(HttpClient browser, string page) =>
        Markup().Replace(WebUtility.HtmlDecode(await PagesTests.ReadAsync(browser, page)), " ");

    [GeneratedRegex(@"(<[^>]*>|\s)+")]
    private static partial Regex Markup();
}
