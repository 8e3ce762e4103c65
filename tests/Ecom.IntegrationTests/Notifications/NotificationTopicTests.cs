using System.Net;
using Ecom.Analytics.Alerts;
using Ecom.Console.Notifications;
using Ecom.Contracts.Sales;
using Ecom.Hosting.Keys;
using Ecom.IntegrationTests.ConsoleTasks;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using MimeKit;
using Xunit;

namespace Ecom.IntegrationTests.Notifications;

/// <summary>People choose topics in the console, and hear what the real services have found.</summary>
public sealed class NotificationTopicTests(MailingShop shop) : IClassFixture<MailingShop>
{
    [Fact]
    public async Task A_planner_chooses_reorders_and_a_summary_with_the_figures_of_Today()
    {
        var (products, planner) = (await StockedProducts.CreateAsync(shop), shop.As(Roles.Planner));
        var order = new { lines = new[] { new { productId = products.Ids[0], quantity = 2 } } };
        await planner.PostAsync("forecasting", "/v1/purchasing/orders", order);
        await Eventually.ReadAsync(
            () => planner.GetAsync("forecasting", "/v1/reorder-proposals?state=open"),
            open => open.AsArray().Any(one => (int)one!["underWay"]! == 2));
        await Eventually.ReadAsync(
            () => shop.As(Roles.Viewer).GetAsync("analytics", "/v1/stats?metrics=orders"),
            stats => (double?)stats["totals"]!["orders"] == 5);
        await shop.As(Roles.Fraud).PostAsync("fraud", "/v1/cases", new { customerId = "bob", note = "A call" });
        await using var tab = await shop.OpenAsync(Roles.Planner, "/account");
        await tab.Page.GetByLabel("Weekly summary").CheckAsync();
        await tab.Page.GetByLabel("Reorders").CheckAsync();
        Assert.Equal(0, await tab.Page.GetByLabel("Urgent fraud cases").CountAsync());
        await tab.Button("Save notifications").ClickAsync();
        await tab.SeeToastAsync("Your notifications were saved");
        await tab.Page.GetByText("Preview the weekly summary").ClickAsync();
        await tab.SeeAsync("Reorder 3 products");
        await tab.CheckLayoutAsync("account-notifications");
        await tab.Button("Send a test").ClickAsync();
        await WaitForAsync(Roles.Planner, "A test from Ecom");

        var reorders = await WaitForAsync(Roles.Planner, "Reorder");
        Assert.Equal($"[Corner Shop] Reorder {products.Names[2]}, and 2 more", reorders.Subject);
        Assert.All(products.Names, name => Assert.Contains($"- Reorder {name}. Order ", reorders.TextBody));
        Assert.Contains("The stock is 1, with 2 on order.", reorders.TextBody);
        var summary = (await WaitForAsync(Roles.Planner, "Your shop's week")).TextBody;
        Assert.Contains("- Orders: 5 vs 0", summary);
        Assert.DoesNotContain("fraud", summary);
        var today = StockedProducts.Today;
        Assert.Contains($"/sales?from={today.AddDays(-7):O}&to={today.AddDays(-1):O}&compare=week", summary);
        await tab.GoToAsync("/today?period=7d");
        var figures = await tab.Card("Totals").Locator(".figure").AllAsync();
        Assert.InRange(figures.Count, 3, 4);
        Assert.DoesNotContain("Visits", summary);
        foreach (var figure in figures)
        {
            var value = await figure.Locator("> strong").InnerTextAsync();
            Assert.Contains($"- {await figure.GetAttributeAsync("aria-label")}: {value}", summary);
        }

        using var other = await shop.As(Roles.Viewer).SendAsync(
            HttpMethod.Put, "console", GetPath(Roles.Planner), new TopicsRequest([]));
        Assert.Equal(HttpStatusCode.NotFound, other.StatusCode);
    }

    [Fact]
    public async Task Critical_and_overdue_cases_are_reported_without_their_buyers()
    {
        var analyst = shop.As(Roles.Fraud);
        await analyst.PostAsync(
            "fraud", "/v1/lists", new { name = "thieves", entity = "email", action = "Block", description = "Known" });
        await analyst.PostAsync("fraud", "/v1/lists/thieves/entries", new { value = "zoe@example.com", reason = "x" });
        await analyst.PostAsync("fraud", "/v1/cases", new { customerId = "zoe-late", note = "A call" });
        await analyst.PostAsync("fraud", "/v1/cases", new { customerId = "zoe-new", note = "A call" });
        await ExecuteAsync("update fraud.cases set opened_at = now() - '9d'::interval where customer_id = 'zoe-late'");
        var currency = (string?)(await analyst.GetAsync("ingestion", "/v1/shop"))["baseCurrency"];
        await Eventually.ReadAsync(
            () => shop.WithKey("admin").PostAsync("fraud", "/v1/assess", new
            {
                paymentId = TestShop.NewId("pay"),
                customerId = "zoe",
                email = "zoe@example.com",
                amount = 500_000,
                currency,
            }),
            result => (string?)result["decision"] == "Block");
        await Eventually.ReadAsync(
            () => analyst.GetAsync("fraud", "/v1/cases/queue?severity=Critical"), cases => cases.AsArray().Count > 0);
        await ChooseAsync(Roles.Fraud, Topic.UrgentCases);

        var mail = await WaitForAsync(Roles.Fraud, "Fraud case");
        Assert.EndsWith("is critical, and 1 more", mail.Subject);
        Assert.Contains("is overdue", mail.TextBody);
        Assert.Contains("/fraud/cases/", mail.TextBody);
        Assert.DoesNotContain("zoe", mail.Subject + mail.TextBody);
    }

    [Fact]
    public async Task A_drop_in_sales_is_reported_once_although_analytics_goes_away()
    {
        var drop = new SalesDropDetected
        {
            Day = StockedProducts.Today,
            Orders = 3,
            ExpectedOrders = 40,
            Sales = 300,
            ExpectedSales = 4_000,
            Currency = "EUR",
            DetectedAt = DateTimeOffset.UtcNow,
        };
        await shop.Services["analytics"].Services.GetRequiredService<AlertStore>().AddAsync(drop, default);
        await ChooseAsync(Roles.Ops, Topic.SalesDrop);
        Assert.Contains("3 orders instead of the usual 40", (await WaitForAsync(Roles.Ops, "Sales dropped")).TextBody);

        await shop.Services.RestartAsync("analytics", async () =>
        {
            await CheckAsync();
            var incidents = await shop.ConsoleDatabase.QuerySingleAsync<string>(
                "select incidents from subscriptions where topic = 'sales_drop' and checked_at is null", null, default);
            Assert.Contains("\"GoneSince\": null", incidents);
        });
        await CheckAsync();

        Assert.Single(Find(Roles.Ops, "Sales dropped"));
    }

    [Fact]
    public async Task An_administrator_adds_a_channel_that_hears_of_a_failing_connector()
    {
        await using var chat = new ChatServer();
        await chat.StartAsync();
        var admin = shop.As(Roles.Admin);
        await using var tab = await shop.OpenAsync(Roles.Admin, "/settings/notifications");
        await tab.Button("Add a channel").ClickAsync();
        await tab.FillAsync("Name", "#alerts", tab.Dialog);
        await tab.FillAsync("Webhook URL", chat.Url, tab.Dialog);
        await tab.Dialog.GetByLabel("Failing connectors").CheckAsync();
        await tab.SubmitAsync();

        var connector = new { connectorId = "pay", vendor = "stripe", webhookSecret = "whsec_a-long-random-text" };
        await admin.PostAsync("ingestion", "/v1/connectors", connector);
        using var rejected = await admin.SendAsync(
            HttpMethod.Post, "ingestion", "/v1/connectors/pay/webhook", new { }, ("Stripe-Signature", "t=1,v1=00"));
        for (var check = 0; check < 4; check++)
        {
            await CheckAsync();
        }

        Assert.StartsWith(
            "[Corner Shop] The connector pay needs attention\n\nIt has rejected a webhook.",
            (string?)Assert.Single(chat.Received)["text"]);
        await tab.Button("Send a test").ClickAsync();
        await tab.SeeAsync("A test from Ecom", tab.Row("alerts"));
        await tab.CheckLayoutAsync("notifications");
        await tab.Button("Remove").ClickAsync();
        await tab.SubmitAsync();
        await tab.SeeAsync("No channels");
        await admin.PutAsync("console", GetPath(Roles.Admin), new TopicsRequest([]));
        await admin.AssertAuditedAsync(
            "console", one => one.Path.StartsWith("/v1/notifications", StringComparison.Ordinal));
    }

    private static string GetPath(string role) => $"/v1/notifications/people/{TestShop.GetName(role)}";

    private async Task ChooseAsync(string role, string topic)
    {
        await shop.InviteAsync(TestShop.GetName(role), role);
        await shop.As(role).PutAsync("console", GetPath(role), new TopicsRequest([topic]));
    }

    private MimeMessage[] Find(string role, string subject) => Array.FindAll(
        shop.Mail.To(TestShop.GetName(role)), mail => mail.Subject!.Contains($"] {subject}", StringComparison.Ordinal));

    private async Task<MimeMessage> WaitForAsync(string role, string subject)
    {
        await CheckAsync();
        await Eventually.BeTrueAsync(() => Find(role, subject).Length > 0);
        return Find(role, subject)[^1];
    }

    // Makes every topic due, and sends what is found.
    private async Task CheckAsync()
    {
        await JobCycle.RunAsync<WatchJob>(shop.Services["console"]);
        await ExecuteAsync("update subscriptions set checked_at = null");
        await JobCycle.RunAsync<WatchJob>(shop.Services["console"]);
        await JobCycle.RunAsync<DeliveryJob>(shop.Services["console"]);
    }

    private Task<int> ExecuteAsync(string sql) => shop.ConsoleDatabase.ExecuteAsync(sql, null, default);
}
