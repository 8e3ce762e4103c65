using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using Ecom.Cli.Import;
using Ecom.Cli.Services;
using Ecom.Cli.Verify;
using Ecom.Hosting.Keys;
using Ecom.Import.Mappings;
using Ecom.Import.Sending;
using Ecom.IntegrationTests.Connectors;
using Ecom.IntegrationTests.Connectors.Months;
using Ecom.Testing;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>A shop's first steps on an empty system. They are one test because each builds on the last.</summary>
[Trait("Length", "Long")]
public sealed class NewShopTests(EmptyShop shop) : IClassFixture<EmptyShop>
{
    private const int Receipts = 600;
    private const int Buyers = 120;
    private const int TrainingSeconds = 600;

    [Fact]
    public async Task An_empty_system_gets_results_from_an_unknown_file_and_counts_each_vendors_month_correctly()
    {
        await DescribeShopAsync();
        await ReadOldSalesAsync();
        await ImportUnknownFileAsync();
        await ReadImportedSalesAsync();
        await SaveClusterAsAudienceAsync();
        await CorrectWrongImportAsync();
        await LinkVisitByPixelAsync();
        await Assert.AllAsync(MonthDelivery.RunAll(shop).ToArray(), month => month);

        var verification = new Verification(shop.Instance, TimeProvider.System)
        {
            RecheckTimeout = TimeSpan.FromMinutes(2),
        };
        Assert.Empty((await verification.RunAsync(sample: null, _ => { }, default)).Differences);
    }

    // A till's export of the last 120 days. Each buyer prefers one of six ranges, and each receipt totals 25.50.
    private static byte[] CreateTillExport()
    {
        string[] ranges = ["Teapot", "Candle", "Blanket", "Notebook", "Planter", "Apron"];
        var text = new StringBuilder("Slip;Rung up;Loyalty card;Ware;Wording;How many;Unit price\n");
        var (random, today) = (new Random(1), DateTime.UtcNow.Date);
        for (var receipt = 0; receipt < Receipts; receipt++)
        {
            var buyer = receipt % 5 == 0 ? receipt / 5 : random.Next(Buyers);
            var (range, first, at) = (buyer % 6, random.Next(12), today.AddDays((receipt / 5) - 120).AddHours(12));
            foreach (var (item, quantity) in new[] { (first, 1), ((first + random.Next(1, 12)) % 12, 2) })
            {
                text.Append(
                    CultureInfo.InvariantCulture,
                    $"B-{receipt};{at:dd.MM.yyyy HH:mm};K{buyer};A-{range}{item:00};{ranges[range]} no. {item};"
                    + $"{quantity};8,50\n");
            }
        }

        return Encoding.UTF8.GetBytes(text.ToString());
    }

    private async Task DescribeShopAsync()
    {
        await using var tab = await shop.OpenAsync(Roles.Admin, "/");
        await Expect(tab.Page.Locator("main .badge")).ToHaveTextAsync(["To do", "To do", "To do", "To do"]);
        await tab.CheckLayoutAsync("empty-shop");
        await tab.Page.GetByText("Edit the shop's settings").ClickAsync();
        await tab.Button("Edit").ClickAsync();
        await tab.FillAsync("Name", "Corner Shop", tab.Dialog);
        await tab.FillAsync("Currency", "GBP", tab.Dialog);
        await tab.SubmitAsync();
        await tab.SeeAsync("Corner Shop", tab.Card("Details"));
        await tab.Button("Set tax").ClickAsync();
        await tab.FillAsync("Default tax rate", "0", tab.Dialog);
        await tab.SubmitAsync();
        await tab.SeeAsync("Include tax", tab.Card("Tax"));
        await tab.Button("Store contact details").ClickAsync();
        await tab.SubmitAsync();
        await tab.GoToAsync("/");
        await Expect(tab.Page.Locator("main .badge")).ToHaveTextAsync(["Done", "To do", "To do", "To do"]);
    }

    private async Task ReadOldSalesAsync()
    {
        await Eventually.ReadAsync(
            () => shop.As(Roles.Viewer).GetAsync("analytics", "/v1/log-fill"), fill => (bool)fill["done"]!);
        await using var tab = await shop.OpenAsync(Roles.Viewer, "/");
        await tab.SeeAsync("No orders have arrived yet");
        var products = new[] { new { product_id = "sample", price = 12.5, quantity = 1 } };
        await shop.WithKey("importer").PostAsync("ingestion", "/v1/track", new
        {
            @event = "Order Completed",
            anonymousId = "first-guest",
            timestamp = "2020-03-09T12:00:00Z",
            properties = new { order_id = "first", products },
        });
        await WaitForOrdersAsync(1);

        await tab.GoToAsync("/");
        await tab.SeeAsync("The last order was placed on 9 Mar 2020");
        await tab.Link("View the 28 days up to then").ClickAsync();
        await Expect(tab.Figure("Net sales")).ToContainTextAsync("£12.50");
    }

    private async Task ReadImportedSalesAsync()
    {
        await WaitForOrdersAsync(1 + Receipts);
        await using var tab = await shop.OpenAsync(Roles.Admin, "/");

        // The shop sells 1,785 in 14 days.
        var outlook = await tab.Card("Sales and forecast").GetByText("expected in the 14 days").InnerTextAsync();
        Assert.InRange(decimal.Parse(outlook.Split('£')[2].Split(' ')[0], CultureInfo.InvariantCulture), 1_400, 2_200);
        await tab.SeeAsync("Next step: add the snippet");
        await Expect(tab.Card("What Ecom earned")).ToHaveCountAsync(0);
        await tab.CheckLayoutAsync("today-without-visits");

        await tab.GoToAsync($"/sales?from={DateOnly.FromDateTime(DateTime.UtcNow).AddDays(-130):O}");
        await Expect(tab.Card("Totals").Locator(".figures").First.Locator("strong"))
            .ToHaveTextAsync(["£15,300.00", "600", "£25.50"]);
        await tab.SeeAsync("Next step: add the snippet");
        await Expect(tab.Card("Funnel")).ToHaveCountAsync(0);
        await tab.CheckLayoutAsync("sales-without-visits");
    }

    private async Task WaitForOrdersAsync(int count) => await Eventually.ReadAsync(
        () => shop.As(Roles.Viewer).GetAsync("analytics", "/v1/stats?metrics=orders&from=2020-01-01"),
        stats => (decimal)stats["totals"]!["orders"]! == count);

    private async Task ImportUnknownFileAsync()
    {
        await using var tab = await shop.OpenAsync(Roles.Admin, "/imports");
        await tab.SeeAsync("No imports yet");
        await tab.Page.Locator("[type=file]").SetInputFilesAsync(
            new FilePayload { Name = "till.csv", MimeType = "text/csv", Buffer = CreateTillExport() });
        await tab.Card("Columns").GetByLabel("Order", new() { Exact = true }).SelectOptionAsync("Slip");
        await tab.Card("Columns").GetByLabel("Quantity", new() { Exact = true }).SelectOptionAsync("How many");
        await tab.Card("Columns").GetByLabel("Buyer").SelectOptionAsync("Loyalty card");
        await tab.Card("Columns").GetByLabel("Product", new() { Exact = true }).SelectOptionAsync("Ware");
        await tab.Page.GetByText("More fields").ClickAsync();
        await tab.Page.GetByLabel(FieldLabels.Get(Targets.Name), new() { Exact = true }).SelectOptionAsync("Wording");
        await tab.Button("Continue").ClickAsync();
        await tab.SeeAsync("Nothing is imported yet", tab.Card("Preview"));
        await tab.SeeAsync("£15,300.00", tab.Card("Preview"));
        await tab.Button("Start import").ClickAsync();
        await tab.SeeAsync("Already known", tab.Card("Result"));

        // Nothing but the import starts the training.
        var api = shop.WithKey("admin");
        await Eventually.ReadAsync(
            () => api.GetAsync("recommendation", "/v1/recommendations?customerId=K0"),
            list => list["model"]?["version"] is not null && (bool)list["personalised"]!,
            TrainingSeconds);
        await Eventually.ReadAsync(
            () => api.GetAsync("profiling", "/v1/segments"),
            segments => segments["modelVersion"] is not null && (int)segments["customersWaiting"]! == 0,
            TrainingSeconds);
        await Eventually.ReadAsync(
            () => api.GetAsync("forecasting", "/v1/forecast-runs"),
            runs => (string?)runs[0]!["state"] == "succeeded",
            TrainingSeconds);
        await tab.SeeAsync("Succeeded", tab.Row("Segments"));
        await tab.CheckLayoutAsync("import-result");

        await tab.GoToAsync("/recommendations?id=K0");
        await Expect(tab.Page.Locator("article").First).ToContainTextAsync("Teapot");

        // The average product sells 5.8 units in 28 days.
        await tab.GoToAsync("/products/A-000");
        var forecast = tab.Page.GetByRole(AriaRole.Group, new() { Name = "Next 28 days" }).Locator("strong");
        Assert.InRange(int.Parse(await forecast.InnerTextAsync(), CultureInfo.InvariantCulture), 2, 15);

        await tab.GoToAsync("/customer-reports");
        var sizes = await tab.Card("Segments").Locator("td[data-title=Customers]").AllInnerTextsAsync();
        Assert.InRange(sizes.Count, 2, 20);
        Assert.Equal(Buyers, sizes.Sum(size => int.Parse(size, CultureInfo.InvariantCulture)));
        await Expect(tab.Card("Segments")).Not.ToContainTextAsync("No segment");
    }

    // The file has no categories, so the six ranges are found by the products' names.
    private async Task SaveClusterAsAudienceAsync()
    {
        await Eventually.ReadAsync(
            () => shop.As(Roles.Viewer).GetAsync("profiling", "/v1/clusters"),
            found => found["clusters"]!.AsArray().Count(one => (int)one!["customers"]! == Buyers / 6) == 6);
        await using var tab = await shop.OpenAsync(Roles.Marketer, "/customer-reports?show=products");
        var links = tab.Card("Clusters").Locator("tr:has-text('Teapot') a");
        await links.First.ClickAsync();
        await Expect(tab.Page.Locator("tbody tr")).ToHaveCountAsync(20);
        await tab.Page.Locator("tbody a").First.ClickAsync();
        await tab.SeeAsync("Teapot", tab.Card("Details"));

        await tab.GoToAsync("/customer-reports?show=products");
        await links.Last.ClickAsync();
        await tab.SeeAsync("20 match", tab.Card("Live size"));
        await tab.WaitUntilLoadedAsync();
        await tab.Button("Save audience").ClickAsync();
        await Expect(tab.Page.Locator("h1")).ToContainTextAsync("Teapot");
    }

    // The wrong file has other numbers, days, buyers and quantities. The final verification covers every service.
    private async Task CorrectWrongImportAsync()
    {
        var (day, api) = (DateOnly.FromDateTime(DateTime.UtcNow).AddDays(-20), shop.WithKey("admin"));
        var client = new ImportClient(IngestionGateway.Connect(
            shop.GetAddress("ingestion"), ApiKeyFile.Read(shop.Instance)["admin"], TimeProvider.System));
        var wrong = await ImportAsync($"""
            U-1,{day.AddDays(-5):O},undo-a,vase,9,10.00,refunded
            row-2,{day:O},undo-b,vase,4,10.00,paid
            C-1,{day:O},undo-a,vase,-3,10.00,paid
            row-4,{day:O},undo-b,vase,-1,10.00,paid
            """);
        await AssertBuyerAsync("undo-a", "1 9000 12000");

        await client.UndoAsync(wrong, default);
        await AssertBuyerAsync("undo-a", "0 0 0");
        await ImportAsync($"U-1,{day:O},undo-a,vase,2,10.00,paid\nC-1,{day:O},undo-a,vase,-1,10.00,paid");

        await AssertBuyerAsync("undo-a", "1 2000 1000");
        await AssertBuyerAsync("undo-b", "0 0 0");
        await Eventually.ReadAsync(
            () => api.GetAsync("analytics", "/v1/stats?metrics=orders,net_sales&from=2021-01-01"),
            stats => $"{stats["totals"]!["orders"]} {stats["totals"]!["net_sales"]}" == "601 1531000");

        async Task<Guid> ImportAsync(string rows)
        {
            string[] paths = [Path.Combine(shop.Instance.Root, "orders.csv")];
            await File.WriteAllTextAsync(paths[0], $"Order,Date,Customer ID,SKU,Quantity,Unit price,Status\n{rows}");
            var import = await client.CreateAsync(paths, new ImportOptions(), default);
            await client.RunAsync(import, paths, train: false, (_, _, _) => { }, default);
            return import.Id;
        }

        Task AssertBuyerAsync(string id, string expected) => Eventually.ReadAsync(
            async () =>
            {
                using var response = await api.SendAsync(HttpMethod.Get, "profiling", $"/v1/customers/{id}/profile");
                var profile = JsonNode.Parse(await response.Content.ReadAsStringAsync())!;
                return $"{profile["orders"]} {profile["spent"]} {profile["refunded"]}";
            },
            actual => actual == expected);
    }

    private async Task LinkVisitByPixelAsync()
    {
        var (api, at, id) = (shop.WithKey("admin"), DateTimeOffset.UtcNow.AddHours(-2), VendorSamples.NewId());
        await using var mock = new ShopifyMock();
        using var admin = new HttpClient { BaseAddress = shop.GetAddress("ingestion") };
        admin.DefaultRequestHeaders.Add("X-Api-Key", ApiKeyFile.Read(shop.Instance)["admin"]);
        var connector = await TestConnector.CreateAsync(admin, mock);
        await connector.SendAsync("orders/create", VendorSamples.ShopifyOrder(id).With("created_at", at));
        var properties = new { product_id = "mug", shopify_order = $"Order/{id}" };
        var batch = ((string[])["Product Viewed", "Checkout Completed"])
            .Select(@event => new { type = "track", @event, anonymousId = "pixel", timestamp = at, properties });

        await api.PostAsync("ingestion", "/v1/batch", new { batch });

        await Eventually.ReadAsync(
            () => api.GetAsync("analytics", "/v1/stats?metrics=conversion&from=2021-01-01"),
            stats => (decimal?)stats["totals"]!["conversion"] == 1);
    }
}
