using System.Text.Json.Nodes;
using Ecom.Client;
using Ecom.Fraud.Lists;
using Ecom.Fraud.Rules;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>What a checkout and a single analyst can do, and what is recorded about it.</summary>
[Collection(nameof(OptionsFixture))]
public sealed class RightsTests(OptionsFixture fixture)
{
    private readonly HttpClient _analyst = fixture.First.CreateClient(Scopes.Fraud);
    private readonly HttpClient _colleague = fixture.Second.CreateClient(Scopes.Admin);

    [Theory]
    [InlineData("vips", "Allow", "Allow")]
    [InlineData("trusted_devices", null, null)]
    [InlineData("turned", "Block", "Allow")]
    public async Task An_entry_that_lets_payments_pass_waits_for_a_colleague(string name, string? first, string? action)
    {
        var entry = new { value = name, reason = "Known to us" };
        await _analyst.CallAsync("POST lists", new { name, entity = "device", action = first, description = "A" }, 201);
        await _analyst.CallAsync($"POST lists/{name}/entries", entry);
        Assert.Equal(first == "Block", await IsListedAsync(name));
        await _analyst.CallAsync($"PUT lists/{name}", new { action, description = "B" }, 204);

        await _analyst.CallAsync($"POST lists/{name}/approve", status: 409);
        Assert.False(await IsListedAsync(name));
        var lists = (await _analyst.CallAsync("GET lists")).AsArray();
        Assert.Equal(1, (int)lists.Single(list => (string?)list!["name"] == name)!["pending"]!);

        await _colleague.CallAsync($"POST lists/{name}/approve", status: 204);
        Assert.True(await IsListedAsync(name));

        var shortened = new { entry.value, entry.reason, expiresAt = DateTimeOffset.UtcNow.AddDays(1) };
        Assert.Null((await _analyst.CallAsync($"POST lists/{name}/entries", shortened))["requestedBy"]);
        Assert.NotNull((await _analyst.CallAsync($"POST lists/{name}/entries", entry))["requestedBy"]);
    }

    [Theory]
    [InlineData("retired", "versions/2/retire")]
    [InlineData("rolled", "rollback")]
    [InlineData("replaced", "versions/1/activate")]
    public async Task It_takes_two_to_end_an_active_rule(string code, string step)
    {
        for (var version = 1; version <= 2; version++)
        {
            var draft = new { code, when = "terminal == \"none\"", weight = 0.1 * version, text = "A reason." };
            await _colleague.CallAsync("POST rules", draft, 201);
            await _analyst.CallAsync($"POST rules/{code}/versions/{version}/activate");
        }

        await _analyst.CallAsync($"POST rules/{code}/{step}", status: 409);
        var again = await _analyst.CallAsync($"POST rules/{code}/{step}", status: 409);
        Assert.Contains("two people", $"{again["detail"]}", StringComparison.Ordinal);
        Assert.Equal("active", await ReadStateAsync());

        await _colleague.CallAsync($"POST rules/{code}/{step}");
        Assert.Equal("retired", await ReadStateAsync());

        async Task<string> ReadStateAsync() =>
            $"{(await _analyst.CallAsync($"GET rules/{code}/versions"))[0]!["state"]}";
    }

    [Fact]
    public async Task Bulk_reads_of_payments_are_recorded_without_personal_values()
    {
        await _analyst.CallAsync("GET decisions?search=one-customer");
        await _analyst.CallAsync("GET decisions?limit=0", status: 400);
        await _analyst.CallAsync("GET decisions?search=%20&identifier=private&limit=200");
        await _analyst.CallAsync("GET decisions/verification");
        await _colleague.CallAsync("GET consistency/payments");
        await _colleague.GetStringAsync("/v1/history/payments");

        var records = (await _colleague.CallAsync("GET audit?subject=payments")).AsArray();

        Assert.Equal(
            ["payments:history", "payments:recount", "payments:verification", "payments:list"],
            records.Select(record => $"{record!["subject"]}"));
        Assert.True(JsonNode.DeepEquals(
            JsonNode.Parse("""{"search":"set","identifier":"set","limit":"200"}"""), records[3]!["after"]));
    }

    [Fact]
    public async Task The_client_library_assesses_a_payment_and_reports_its_result()
    {
        await using var services = new ServiceCollection().AddEcomClient(settings =>
        {
            (settings.FraudAddress, settings.ApiKey) = (fixture.First.Address, ServiceHost.GetKey(Scopes.Assess));
            settings.BackgroundTimeout = TimeSpan.FromMinutes(2);
        }).BuildServiceProvider();
        var client = services.GetRequiredService<FraudClient>();
        var payment = new PaymentAttempt
        {
            PaymentId = "client/1",
            Amount = 9_000,
            Currency = "GBP",
            CardFingerprint = "client",
            IpCountry = "XX",
            OtherIds = ["ch_client"],
            ProviderRisk = "normal",
            PaymentMethod = "card",
            Goods = [new("tea", 1.5m, 6_000)],
        };

        var first = await client.AssessAsync(payment);
        var revised = await client.ReportBankResultAsync(
            payment.PaymentId, new() { ThreeDsResult = "failed", CvcResult = "mismatch", AvsResult = "mismatch" });

        Assert.Equal(("Allow", "low", "ipCountry"), (first.Decision, first.Risk!.Level, Assert.Single(first.Ignored)));
        Assert.Equal(("Review", "high", false), (revised.Decision, revised.Risk!.Level, revised.Risk.Calibrated));
        await Assert.ThrowsAsync<EcomRequestException>(() => client.AssessAsync(payment with { Currency = "USD" }));
    }

    private async Task<bool> IsListedAsync(string deviceId)
    {
        var services = fixture.First.Services;
        var change = await services.GetRequiredService<ChangeLogStore>().ReadNewestAsync(default);
        await Eventually.BeTrueAsync(() => services.GetRequiredService<CurrentRules>().Snapshot.Change >= change);
        var payment = new { paymentId = Guid.NewGuid(), deviceId, amount = 500, currency = "GBP" };
        return (await _analyst.CallAsync("POST assess", payment))["listed"]!.AsArray().Count > 0;
    }
}
