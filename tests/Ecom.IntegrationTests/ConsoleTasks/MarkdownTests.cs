using System.Text;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Microsoft.Playwright;
using Xunit;

namespace Ecom.IntegrationTests.ConsoleTasks;

[Collection(nameof(DemoShop)), Lane(Lane.Planning)]
public sealed class MarkdownTests(DemoShop shop)
{
    [Fact]
    public async Task A_planner_uploads_a_cost_abandons_a_price_test_and_clears_the_stock()
    {
        var id = DemoShop.NewId("sledge");
        await shop.WithKey("importer")
            .PutAsync("ingestion", $"/v1/products/{id}", new { name = "Sledge", price = 49.99, stock = 30 });
        await Eventually.BeTrueAsync(async () =>
        {
            using var response = await shop.As(Roles.Planner)
                .SendAsync(HttpMethod.Get, "forecasting", $"/v1/products/{id}/prices");
            return response.IsSuccessStatusCode;
        });
        await using var tab = await shop.OpenAsync(Roles.Planner, "/stock/suppliers");
        await tab.Button("Upload a sheet").ClickAsync();
        await tab.Dialog.GetByLabel("Contents").SelectOptionAsync("supply");
        await tab.Dialog.GetByLabel("CSV or Excel file").SetInputFilesAsync(new FilePayload
        {
            Name = "costs.csv", MimeType = "text/csv", Buffer = Encoding.UTF8.GetBytes($"SKU,Cost,Notes\n{id},£20,old"),
        });
        await tab.Button("Upload", tab.Dialog).ClickAsync();
        await Assertions.Expect(tab.Page.GetByText("Ignored columns: Notes")).ToBeVisibleAsync();
        await Assertions.Expect(tab.Dialog).ToHaveCountAsync(1);
        await tab.SubmitAsync();

        await tab.GoToAsync($"/prices/tests?product={id}");
        await tab.CheckLayoutAsync("price-tests");
        await tab.Button("Start anyway").ClickAsync();
        await tab.Button("Cancel test").ClickAsync();
        await tab.SubmitAsync();
        await tab.SeeAsync("The test was cancelled");

        await tab.GoToAsync($"/prices/markdowns?product={id}");
        await tab.CheckLayoutAsync("markdowns");
        await tab.Button("Apply markdown").ClickAsync();
        await tab.SubmitAsync();
        Assert.Contains(",20.99,", await tab.DownloadAsync(tab.Button("Download prices")), StringComparison.Ordinal);

        await Assertions.Expect(tab.Link("Calendar")).ToHaveAttributeAsync("aria-current", "page");
        await tab.Link("Calendar").ClickAsync();
        await tab.SeeAsync("30 units to sell", tab.Card("Plans"));
        await Assertions.Expect(tab.Row("Cancelled")).ToHaveCountAsync(0);
        await tab.GoToAsync("/stock/calendar?kind=test&past=true");
        await tab.SeeAsync("Cancelled", tab.Row("Sledge"));
    }
}
