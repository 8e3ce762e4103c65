using Ecom.Hosting.Keys;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>What all tables do, shown on the list of products.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.Planning)]
public sealed class TableTests(DemoShop shop)
{
    [Fact]
    public async Task A_table_filters_sorts_and_pages_through_its_address_and_exports_every_page()
    {
        var brand = DemoShop.NewId("brand");
        foreach (var number in Enumerable.Range(1, 30))
        {
            var name = number == 30 ? "=1+1 <b>bold</b>" : $"Mug {number:00}";
            await shop.WithKey("importer").PutAsync(
                "ingestion", $"/v1/products/{brand}-{number}", new { name, brand, price = number + 0.5 });
        }

        await using var tab = await shop.OpenAsync(Roles.Viewer, "/products");
        await tab.FillAsync("Search", brand);
        await tab.SeeAsync("1–25 of 30");
        await tab.Page.GetByRole(AriaRole.Link, new() { Name = "Price", Exact = true }).ClickAsync();
        await Expect(tab.Row(brand).First).ToContainTextAsync("=1+1 <b>bold</b>");
        await Expect(tab.Row(brand).First).ToContainTextAsync("30.50");
        await tab.CheckLayoutAsync("products-filtered");
        await tab.Page.GetByRole(AriaRole.Link, new() { Name = "Next" }).ClickAsync();
        await tab.SeeAsync("26–30 of 30");

        await tab.GoToAsync(tab.Page.Url);
        await Expect(tab.Row(brand).First).ToContainTextAsync("Mug 05");
        var lines = (await tab.DownloadAsync(tab.Button("Export CSV"))).TrimEnd().Split("\r\n");
        Assert.Equal(31, lines.Length);
        Assert.StartsWith($"\"'=1+1 <b>bold</b>\",{brand}-30,{brand},,30.5,", lines[1], StringComparison.Ordinal);
    }
}
