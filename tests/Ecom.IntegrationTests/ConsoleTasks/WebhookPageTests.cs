using System.Collections.Concurrent;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Ecom.IntegrationTests.ConsoleTasks;

/// <summary>An administrator connects another system by webhook.</summary>
[Collection(nameof(DemoShop)), Lane(Lane.Fraud)]
public sealed class WebhookPageTests(DemoShop shop)
{
    private readonly ConcurrentQueue<string?> _received = [];
    private volatile bool _isGone;

    [Fact]
    public async Task A_webhook_is_added_tested_enabled_resent_rotated_and_deleted()
    {
        await using var receiver = await StartReceiverAsync();
        var url = $"{receiver.Urls.Single()}/secret-path";
        var admin = shop.As(Roles.Admin);
        await using var tab = await shop.OpenAsync(Roles.Admin, "/settings/webhooks");

        await tab.Button("Add webhook", tab.Card("Fraud")).ClickAsync();
        await tab.FillAsync("URL", "no address", tab.Dialog);
        await tab.Dialog.GetByText("Alert raised").ClickAsync();
        await tab.Button("Add", tab.Dialog).ClickAsync();
        await tab.SeeAsync("Correct the following", tab.Dialog);
        await tab.FillAsync("URL", url, tab.Dialog);
        await tab.SubmitAsync();
        await tab.SeeAsync("whsec_");
        await Expect(tab.Row(url)).ToContainTextAsync("Alert raised");
        await tab.CheckLayoutAsync("webhooks");

        await tab.Row(url).GetByRole(AriaRole.Link).ClickAsync();
        await tab.Button("Send test event").ClickAsync();
        await tab.SeeToastAsync("responded with 200");
        var id = tab.Page.Url.Split('/')[^1];
        _isGone = true;
        await RaiseAlertAsync();
        await tab.SeeAsync("Answered 410.");
        await tab.GoToAsync($"/settings/webhooks/fraud/{id}");
        await tab.SeeAsync("The receiver responded with 410 Gone.");
        _isGone = false;
        await tab.Button("Enable").ClickAsync();
        await tab.Button("Resend", tab.Row("Delivered").First).ClickAsync();
        await Eventually.BeTrueAsync(() => Task.FromResult(_received.Count(kind => kind == "alert.raised") >= 3));
        await Eventually.BeTrueAsync(async () =>
            (int)(await admin.PostAsync("fraud", $"/v1/webhooks/{id}/replay", new { delivered = true }))["replayed"]!
            > 0);

        await tab.Button("Rotate secret").ClickAsync();
        await tab.SubmitAsync();
        await tab.SeeAsync("whsec_");
        await tab.CheckLayoutAsync("webhook");
        await tab.Button("Delete").ClickAsync();
        await tab.FillAsync("Reason", "No longer needed", tab.Dialog);
        await tab.SubmitAsync();

        await tab.GoToAsync($"/settings/webhooks/fraud/{id}");
        await tab.SeeAsync("No such webhook");
        await admin.AssertAuditedAsync(
            "fraud", operation => operation.Path.StartsWith("/v1/webhooks", StringComparison.Ordinal));
        var records = await admin.GetAsync("fraud", $"/v1/audit?subject=webhook:{id}");
        Assert.Equal("No longer needed", (string?)records[0]!["reason"]);
        Assert.DoesNotMatch("whsec_|secret-path", records.ToJsonString());
    }

    [Fact]
    public async Task An_audience_webhook_can_be_limited_to_one_audience()
    {
        await using var receiver = await StartReceiverAsync();
        var (admin, name) = (shop.As(Roles.Admin), DemoShop.NewId("Regulars"));
        var created = await admin.PostAsync(
            "profiling", "/v1/audiences", new { name, purpose = "marketing", condition = "orders >= 500" });
        await using var tab = await shop.OpenAsync(Roles.Admin, "/settings/webhooks");

        await tab.Button("Add webhook", tab.Card("Audiences")).ClickAsync();
        await tab.FillAsync("URL", $"{receiver.Urls.Single()}/secret-path", tab.Dialog);
        await tab.Dialog.GetByRole(AriaRole.Combobox).SelectOptionAsync(name);
        await tab.SubmitAsync();

        var webhook = (await admin.GetAsync("profiling", "/v1/webhooks")).AsArray()[^1]!;
        await admin.DeleteAsync("profiling", $"/v1/webhooks/{webhook["webhookId"]}");
        Assert.Equal((string?)created["audience"]!["audienceId"], (string?)webhook["subjects"]![0]);
    }

    // The demo blocks this IP address.
    private async Task RaiseAlertAsync() => await shop.WithKey("checkout").PostAsync("fraud", "/v1/assess", new
    {
        paymentId = DemoShop.NewId("pay"),
        customerId = DemoShop.NewId("buyer"),
        amount = 1_500,
        currency = "GBP",
        ip = "2001:db8:bad::17",
    });

    private async Task<WebApplication> StartReceiverAsync()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Logging.ClearProviders();
        var receiver = builder.Build();
        receiver.MapPost("/secret-path", (HttpRequest request) =>
        {
            _received.Enqueue(request.Headers["X-Ecom-Event"]);
            return Results.StatusCode(_isGone ? 410 : 200);
        });
        await receiver.StartAsync();
        return receiver;
    }
}
