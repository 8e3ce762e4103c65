using System.Net;
using Ecom.Hosting.Keys;
using Ecom.Storage.Postgres;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>What the console says about a demo.</summary>
[Collection(nameof(DemoShop))]
public sealed class DemoNoticeTests(DemoShop shop)
{
    [Fact]
    public async Task Pages_show_the_progress_of_a_demo_and_Today_says_what_it_invented()
    {
        const string Silence = """update demo_status set status = status || '{"ReportedAt": "2020-01-01T00:00:00Z"}'""";
        Assert.Equal(HttpStatusCode.BadRequest, await ReportAsync(101));
        try
        {
            await ReportAsync(40);
            await using var tab = await shop.OpenAsync(Roles.Viewer, "/today");
            await tab.SeeAsync("The demo added invented data to your file");

            await shop.ConsoleDatabase.ExecuteAsync(Silence, null, default);
            await tab.SeeAsync("The demo stopped at 40%");

            await ReportAsync(60);
            await tab.SeeAsync("The shop is loading: training (60%)");

            await ReportAsync(100);
            await Expect(tab.Page.GetByText("The shop is loading")).ToHaveCountAsync(0);
        }
        finally
        {
            await ReportAsync(100, isImported: false);
        }
    }

    private async Task<HttpStatusCode> ReportAsync(int percent, bool isImported = true)
    {
        var status = new { Shop = "test", StartedAt = "2026-03-02T09:00:00Z", Step = "training", percent, isImported };
        using var response = await shop.As(Roles.Admin).SendAsync(HttpMethod.Put, "console", "/v1/demo", status);
        return response.StatusCode;
    }
}
