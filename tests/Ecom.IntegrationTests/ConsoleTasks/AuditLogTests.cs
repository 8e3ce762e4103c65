using System.Globalization;
using System.Net;
using Ecom.Hosting.Keys;
using Ecom.Storage.Audit;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>The audit records of all services.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.People)]
public sealed class AuditLogTests(DemoShop shop)
{
    private readonly string _supplier = DemoShop.NewId("supplier");

    [Fact]
    public async Task The_log_merges_the_services_by_time_on_every_page_and_in_the_export()
    {
        var person = shop.As(Roles.Admin, Random.Shared.Next(100, int.MaxValue));
        foreach (var days in Enumerable.Range(1, 27))
        {
            await person.PutAsync("forecasting", $"/v1/suppliers/{_supplier}", Terms(days));
            if (days == 2)
            {
                var audience = new { name = _supplier, purpose = "marketing", condition = "orders >= 500" };
                await person.PostAsync("profiling", "/v1/audiences", audience);
            }
        }

        await using var tab = await shop.OpenAsync(Roles.Admin, "/settings/audit");
        await tab.FillAsync("Who", person.Name);
        await tab.SeeAsync("1–25 of 28");
        await tab.GoToAsync($"{tab.Page.Url}&page=2");

        await Expect(tab.Row(person.Name)).ToContainTextAsync(["orders >= 500", "1 → 2", "<b>Harbour</b>"]);
        await tab.CheckLayoutAsync("audit-log");
        var lines = (await tab.DownloadAsync(tab.Button("Export CSV"))).TrimEnd().Split("\r\n");
        Assert.Equal(29, lines.Length);
        Assert.Contains(",profiling,", lines[26], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_role_reads_only_the_records_of_its_own_job()
    {
        await shop.As(Roles.Planner).PutAsync("forecasting", $"/v1/suppliers/{_supplier}", Terms(3));

        var path = $"/v1/audit?subject=supplier:{_supplier}";
        Assert.Single((await shop.As(Roles.Planner, 2).GetAsync("forecasting", path)).AsArray());
        Assert.Empty((await shop.As(Roles.Marketer).GetAsync("forecasting", path)).AsArray());
    }

    [Fact]
    public async Task Of_several_simultaneous_edits_one_is_saved_and_recorded()
    {
        var (path, audit) = ($"/v1/suppliers/{_supplier}", $"/v1/audit?subject=supplier:{_supplier}");
        var planner = shop.As(Roles.Planner);
        await planner.PutAsync("forecasting", path, Terms(1));
        var created = (DateTimeOffset)(await planner.GetAsync("forecasting", audit))[0]!["at"]!;
        var readAt = (AuditContext.ReadAtHeader, created.ToString("O", CultureInfo.InvariantCulture));

        var edits = await Task.WhenAll(Enumerable.Range(2, 5).Select(async days =>
        {
            using var response = await shop.As(Roles.Planner, days)
                .SendAsync(HttpMethod.Put, "forecasting", path, Terms(days), readAt);
            return (Days: days, Status: response.StatusCode);
        }));

        var saved = Assert.Single(edits, edit => edit.Status != HttpStatusCode.PreconditionFailed);
        var stored = (await planner.GetAsync("forecasting", "/v1/suppliers?limit=500")).AsArray()
            .Single(supplier => (string?)supplier!["supplierId"] == _supplier)!;
        Assert.Equal(saved.Days, (int)stored["leadTimeDays"]!);
        Assert.Equal(2, (await planner.GetAsync("forecasting", audit)).AsArray().Count);
    }

    [Fact]
    public async Task A_colleagues_export_is_no_conflicting_edit()
    {
        var marketer = shop.As(Roles.Marketer);
        var created = await marketer.PostAsync(
            "profiling", "/v1/audiences", new { name = _supplier, purpose = "marketing", condition = "orders >= 500" });
        var path = $"/v1/audiences/{created["audience"]!["audienceId"]}";
        var readAt = (await marketer.GetAsync("profiling", "/v1/audit?subject=audience"))[0]!["at"];
        await shop.As(Roles.Marketer, 2).GetAsync("profiling", $"{path}/export");

        using var edit = await marketer.SendAsync(
            HttpMethod.Put,
            "profiling",
            path,
            new { name = _supplier, purpose = "marketing", condition = "orders >= 600" },
            (AuditContext.ReadAtHeader, $"{readAt}"));

        Assert.Equal(HttpStatusCode.OK, edit.StatusCode);
    }

    private static object Terms(int leadTimeDays) => new { name = "<b>Harbour</b>", leadTimeDays };
}
