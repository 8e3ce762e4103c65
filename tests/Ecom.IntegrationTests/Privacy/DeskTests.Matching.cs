using Ecom.Api.Ingestion;
using Ecom.Fraud.Privacy;
using Ecom.Hosting.Keys;
using Ecom.IntegrationTests.Fraud;
using Ecom.Storage.Postgres;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Privacy;

public sealed partial class DeskTests
{
    [Fact]
    public async Task A_search_accepts_other_spellings_and_warns_if_an_id_is_also_an_order_number()
    {
        await AcceptAsync([
            Identify("1001", "quin@example.org"), .. Buy("1002", null, "#1001"), .. Buy("1002", null, "#UK7"),
        ]);

        Assert.Equal("1001 true, 1002 true", await SearchAsync("1001"));
        Assert.Equal("1001 false", await SearchAsync("mailto:quin@example.org"));
        Assert.Equal("1002 false", await SearchAsync("uk7"));
    }

    [Fact]
    public async Task A_search_finds_a_customer_whom_only_fraud_knows()
    {
        Assert.Empty(await SearchAsync("rae"));

        await AssessAsync("p-rae", "o-rae", null, "rae");

        Assert.Equal("rae false", await SearchAsync("rae"));
    }

    [Fact]
    public async Task A_subscriber_without_an_account_is_found_by_their_address()
    {
        await AcceptAsync(new { type = "identify", anonymousId = "sy-pc", traits = new { email = "sy@example.org" } });

        Assert.Matches("sy-pc", $"{await desk.Client.ExportAsync(new() { Email = "sy@example.org" })}");
    }

    [Theory]
    [InlineData("tia", "tia@example.org")]
    [InlineData("tom", null)]
    public async Task Payments_without_a_customer_or_browser_are_exported_and_erased(string name, string? email)
    {
        await AcceptAsync(Buy(null, $"{name}-pc", $"o-{name}", email)[0]);
        await AssessAsync($"{name}-1", $"o-{name}", email);
        await AssessAsync($"{name}-2", $"o-{name}", email);
        await AssessAsync($"{name}-3", "o-stranger", "stranger@example.org");
        var guest = new PersonRequest { Email = email, OrderId = email is null ? $"o-{name}" : null };

        var fraud = (await desk.Client.ExportAsync(guest)).GetProperty("services").GetProperty("fraud");
        Assert.Equal(2, fraud[0].GetProperty("payments").GetArrayLength());
        await desk.CompleteAsync(desk.Client.EraseAsync(guest));

        // A browser cannot claim the id that fraud makes up for a payment.
        await AcceptAsync(Buy($"{name}-other", $" payment:{name}-3", $"o-{name}-other"));
        await desk.CompleteAsync(desk.Client.EraseAsync(new() { CustomerId = $"{name}-other" }));
        Assert.Equal(1, await CountAsync("fraud", $"decisions where payment_id like '{name}-_'"));
    }

    [Fact]
    public async Task A_guest_payment_that_only_fraud_has_is_erased_although_fraud_was_down()
    {
        await AcceptAsync(Identify("wren", "wren@example.org"));
        await AssessAsync("p-wren", "o-wren", "wren@example.org");
        await desk.StopAsync("fraud");
        var request = await desk.Client.EraseAsync(new() { Email = "wren@example.org" });

        await desk.StartAsync("fraud");
        await desk.CompleteAsync(Task.FromResult(request));

        await Eventually.ReadAsync(() => CountAsync("fraud", "decisions where order_id = 'o-wren'"), left => left == 0);
    }

    [Fact]
    public async Task A_repeated_erasure_spares_another_account_that_typed_the_address()
    {
        var wes = new PersonRequest { Email = "wes@example.org" };
        await AcceptAsync([Identify("wes", wes.Email), .. Buy("wes-friend", null, "o-gift", wes.Email)]);
        await desk.Client.EraseAsync(wes);

        await FailAsync(409, desk.Client.EraseAsync(wes));
    }

    [Fact]
    public async Task An_old_guest_order_does_not_come_back_on_another_browser()
    {
        var yan = new PersonRequest { Email = "yan@example.org" };
        object[] old = [Buy(null, "yan-old", "o-yan-old", yan.Email, 60)[0]];
        await AcceptAsync(Identify("yan", yan.Email));

        await desk.CompleteAsync(desk.Client.EraseAsync(yan));
        await RejectAsync(old);
        await AcceptAsync(Buy(null, "yan-new", "o-yan-new", yan.Email));

        await desk.CompleteAsync(desk.Client.ReinstateAsync(yan));
        await RejectAsync(old);
    }

    [Fact]
    public async Task An_export_by_the_address_of_an_erased_customer_points_to_their_legal_hold()
    {
        var zed = new PersonRequest { Email = "zed@example.org" };
        await AssessAsync("p-zed", "o-zed", zed.Email, "zed");
        await AcceptAsync(new { @event = "Payment Disputed", properties = new { payment_id = "p-zed" } });
        await desk.SettleAsync();
        Assert.NotNull((await desk.PostAsync("/v1/privacy/erasures/preview", zed))["legalHold"]);
        await DecideCaseAsync(await desk.Client.EraseAsync(zed));

        Assert.Matches("legal hold", (await FailAsync(404, desk.Client.ExportAsync(zed))).Message);
    }

    // Confirms the fraud in the only open case, and waits until the erasure that it holds up is complete.
    private async Task<PrivacyRequest> DecideCaseAsync(PrivacyRequest erasure)
    {
        var host = desk.Hosts["fraud"];
        using var fraud = host.CreateClient(Scopes.Admin);
        await desk.SettleAsync();
        var open = Assert.Single((await fraud.CallAsync("GET cases?state=open"))["items"]!.AsArray())!;
        await fraud.CallAsync($"POST cases/{open["caseId"]}/close", new { outcome = "confirmed_fraud" });
        await host.Services.GetRequiredService<NpgsqlDataSource>().ExecuteAsync(
            "update cases set closed_at = closed_at - interval '1 minute'", null, default);
        return await Eventually.ReadAsync(
            async () =>
            {
                await JobCycle.RunAsync<LegalHoldJob>(host);
                return await desk.Client.GetRequestAsync(erasure.Id);
            },
            request => request.State == "completed");
    }

    private async Task<string> SearchAsync(string text) => string.Join(
        ", ",
        (await desk.PostAsync("/v1/privacy/search", new { text }))["people"]!.AsArray()
            .Select(one => $"{one!["customerId"]} {one["needsCheck"]}"));

    private async Task AssessAsync(string paymentId, string orderId, string? email, string? customerId = null)
    {
        using var fraud = desk.Hosts["fraud"].CreateClient(Scopes.Admin);
        using var response = await fraud.PostAsJsonAsync(
            "/v1/assess", new { paymentId, orderId, email, customerId, amount = 1250, currency = "GBP" });
        response.EnsureSuccessStatusCode();
        await Eventually.ReadAsync(
            () => CountAsync("fraud", $"decisions where payment_id = '{paymentId}'"), n => n > 0);
    }
}
