using System.Globalization;
using System.Text.RegularExpressions;
using Ecom.Hosting.Keys;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>An owner reads what Ecom earned, and what work is waiting.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.Planning)]
public sealed partial class ValuePageTests(DemoShop shop)
{
    private const string Experiment = "Similar products in the cart";

    [Fact]
    public async Task An_owner_sees_what_Ecom_earned()
    {
        string[] columns = ["Measured", "Credited", "Estimated"];
        await Eventually.ReadAsync(
            () => shop.As(Roles.Viewer).GetAsync("analytics", "/v1/value"),
            value => columns.All(column => (long?)value[column.ToLowerInvariant()]!["amount"] is not (null or 0)));
        await using var tab = await shop.OpenAsync(Roles.Viewer, "/today");
        var summary = tab.Card("What Ecom earned");
        await Expect(summary.Locator(".stat > span"))
            .ToContainTextAsync(["Recommendations", "Experiments", "Fraud screening"]);
        await Expect(summary.Locator(".stat > strong").First).ToHaveTextAsync(Money());

        await summary.GetByText("See details").ClickAsync();

        var (measured, fraud) = (Row("Experiments"), Row("Fraud screening"));
        foreach (var row in new[] { Row("Recommendations"), measured, fraud, Row("Sales lost to empty shelves") })
        {
            await Expect(row.Locator("summary strong")).ToHaveTextAsync(Money());
            await Expect(row.Locator("p").First).ToBeHiddenAsync();
            await row.Locator("summary").ClickAsync();
        }

        await tab.SeeAsync("95% interval", measured.Locator("li", new() { HasText = Experiment }));
        await tab.SeeAsync("Good orders refused", fraud);
        await Expect(fraud.GetByRole(AriaRole.Link)).ToHaveCountAsync(0);
        await tab.CheckLayoutAsync("value");

        await tab.GoToAsync("/sales/value?from=2020-01-01&to=2020-01-31");
        await Expect(measured).ToHaveCountAsync(0);
        await tab.Link("experiment", tab.Card("By feature")).ClickAsync();
        await Expect(tab.Row(Experiment)).ToBeVisibleAsync();

        ILocator Row(string feature) => tab.Page.Locator($"details[aria-label='{feature}']");
    }

    [Fact]
    public async Task Tasks_are_ranked_by_money_limited_to_the_role_and_survive_an_outage()
    {
        var (admin, id) = (shop.As(Roles.Admin), DemoShop.NewId("task"));
        try
        {
            await CreateWorkAsync(admin, id);
            await using var tab = await shop.OpenAsync(Roles.Admin, "/today");
            var tasks = tab.Card("Tasks").GetByRole(AriaRole.List);
            foreach (var text in new[] { "fraud case", "Reorder", Experiment, "silent sender", $"connector {id}" })
            {
                await tab.SeeAsync(text, tasks);
            }

            var amounts = (await tasks.Locator("strong").AllInnerTextsAsync())
                .Select(text => text == "–" ? -1 : decimal.Parse(text[1..], CultureInfo.InvariantCulture))
                .ToArray();
            Assert.Equal(amounts.OrderDescending(), amounts);
            Assert.Equal(600_000, amounts[0]);
            await tab.CheckLayoutAsync("tasks");
            await tasks.GetByRole(AriaRole.Link).First.ClickAsync();
            await Expect(tab.Row("£1,000,000.00")).ToContainTextAsync("Late");

            await using var replica = await shop.StartConsoleAsync(without: "forecasting");
            await using var viewer = await shop.OpenAsync(Roles.Viewer, $"{replica.Address}today");
            await viewer.SeeAsync("could not be checked: reorders, deliveries.", viewer.Card("Tasks"));
            await viewer.SeeAsync($"Apply the winner of “{Experiment}”", viewer.Card("Tasks"));
            Assert.DoesNotMatch("fraud|sender|connector", await viewer.Card("Tasks").InnerTextAsync());
        }
        finally
        {
            const string Sql = """
                delete from ingestion.sender_hours where client = @id;
                delete from forecasting.purchase_orders where placed_by = @id;
                delete from forecasting.purchase_order_headers where placed_by = @id
                """;
            await shop.ConsoleDatabase.ExecuteAsync(Sql, new { id }, default);
            await admin.DeleteAsync("ingestion", $"/v1/connectors/{id}");
        }
    }

    [GeneratedRegex(@"^−?£[\d,]+\.\d\d$")]
    private static partial Regex Money();

    // Lateness and silence take days, so their rows are written directly.
    private async Task CreateWorkAsync(ShopApi admin, string id)
    {
        const string Sql = """
            insert into ingestion.sender_hours (client, hour, accepted, rejected, last_seen_at, last_event_at,
                last_live_at)
            select @id, at, 1, 0, at, at, at
            from generate_series(now() - interval '20 days', now() - interval '10 days', '1 hour') as at;
            insert into forecasting.purchase_orders (order_id, product_id, quantity, received_quantity, unit_cost,
                placed_at, placed_by, expected_at)
            values (gen_random_uuid(), @id, 100, 40, 1000000, now() - interval '9 days', @id, now() - interval '3 days')
            """;

        await admin.PostAsync(
            "ingestion", "/v1/connectors", new { connectorId = id, vendor = "shopify", webhookSecret = $"{id}-{id}" });
        using var outdatedSecret = await admin.SendAsync(
            HttpMethod.Post, "ingestion", $"/v1/connectors/{id}/webhook", new { }, ("X-Shopify-Hmac-Sha256", "b2xk"));
        await admin.PostAsync("fraud", "/v1/cases", new { customerId = id, note = "Reported." });
        await shop.ConsoleDatabase.ExecuteAsync(Sql, new { id }, default);
        await Eventually.ReadAsync(
            () => admin.GetAsync("recommendation", "/v1/experiments/similar-products-in-the-cart/results"),
            results => (string?)results["verdict"] != "running");
    }
}
