using Ecom.Hosting.Keys;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>People try a ranking, export a mailing and switch the control group on.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.Recommendations)]
public sealed class WholePageTaskTests(DemoShop shop)
{
    [Fact]
    public async Task A_marketer_exports_the_products_for_an_audience()
    {
        var audiences = await shop.As(Roles.Marketer).GetAsync("profiling", "/v1/audiences");
        var audience = audiences["items"]!.AsArray().First(one => (int)one!["size"]! > 10)!["audienceId"];
        var members = await shop.As(Roles.Marketer).GetAsync("profiling", $"/v1/audiences/{audience}/members?limit=3");
        await using var tab = await shop.OpenAsync(Roles.Marketer, $"/audiences/{audience}");
        await tab.Button("Export").ClickAsync();
        await tab.Dialog.GetByLabel("Content").SelectOptionAsync("Products for a mailing");
        await Expect(tab.Dialog.GetByLabel("Placement")).ToHaveValueAsync("email");
        await tab.CheckLayoutAsync("mailings");

        var lines = (await tab.DownloadAsync(tab.Button("Download CSV", tab.Dialog))).Split('\n');

        Assert.Contains("product4Url", lines[0], StringComparison.Ordinal);
        Assert.Equal(
            members["items"]!.AsArray().Select(member => $"{member!["customerId"]}"),
            lines[1..4].Select(line => line.Split(',')[0]));
    }

    [Fact]
    public async Task A_merchandiser_tries_a_ranking_and_switches_the_control_group_on_and_off()
    {
        await using var tab = await shop.OpenAsync(Roles.Merchandiser, "/recommendations?placement=ranking");
        await tab.SeeAsync("New position");
        await Expect(tab.Page.GetByText("uses popularity")).ToHaveCountAsync(0);
        await tab.CheckLayoutAsync("ranking");
        await tab.Button("Paste your list").ClickAsync();
        await tab.FillAsync("Product ids", "<b>gone</b>", tab.Dialog);
        await tab.SubmitAsync();
        await tab.SeeAsync("Not in the catalogue", tab.Row("<b>gone</b>"));

        await tab.GoToAsync("/recommendations/experiments");
        try
        {
            await tab.Button("Switch on").ClickAsync();
            await tab.Dialog.GetByRole(AriaRole.Combobox).SelectOptionAsync("bestsellers");
            await tab.SubmitAsync();
            await tab.SeeAsync("of visitors have seen only bestsellers", tab.Card("Control group"));
            await tab.Button("Switch off").ClickAsync();
            await tab.SubmitAsync();
            await tab.SeeAsync("All visitors get recommendations.", tab.Card("Control group"));
        }
        finally
        {
            await shop.As(Roles.Merchandiser).PutAsync("recommendation", "/v1/control-group", new { share = 0 });
        }
    }
}
