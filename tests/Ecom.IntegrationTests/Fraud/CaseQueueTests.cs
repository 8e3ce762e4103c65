using System.Net;
using System.Text.Json.Nodes;
using Ecom.Hosting.Keys;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>Tests the queue of cases, and the results of deciding them. Each test leaves no case to take.</summary>
public sealed class CaseQueueTests(FraudFixture fixture) : IClassFixture<FraudFixture>
{
    private readonly HttpClient _client = fixture.First.CreateClient(Scopes.Fraud);
    private readonly HttpClient _other = fixture.Second.CreateClient(Scopes.Admin);

    [Fact]
    public async Task Concurrent_analysts_never_take_the_same_case()
    {
        var opened = await Task.WhenAll(Enumerable.Range(0, 30).Select(number => OpenAsync($"race-{number}")));

        var taken = await Task.WhenAll(Enumerable.Range(0, 40).Select(at => TakeAsync(at % 2 == 0 ? _client : _other)));

        Assert.Equal(opened.Order(), taken.OfType<string>().Order());
    }

    [Fact]
    public async Task The_most_urgent_case_that_nobody_works_on_is_taken_first()
    {
        var before = await GetAsync("/v1/cases/totals");
        var until = TimeProvider.System.GetUtcNow().AddDays(1);
        await PostAsync($"/v1/cases/{await OpenAsync("snoozed")}/snooze", new { until });
        await PostAsync($"/v1/cases/{await OpenAsync("locked")}/lock", new { });
        await PostAsync($"/v1/cases/{await OpenAsync("assigned")}/assign", new { assignee = "ann" });
        var (mild, severe) = (await OpenAsync("mild"), await AttackAsync("severe", 7));

        Assert.Equal(severe, (string?)(await GetAsync("/v1/cases/queue"))[0]!["caseId"]);
        Assert.Equal(severe, await TakeAsync(_client));
        Assert.Equal(mild, await TakeAsync(_client));
        Assert.Null(await TakeAsync(_client));
        Assert.Equal(
            [4, 1, 2, 25_000],
            Subtract(await GetAsync("/v1/cases/totals"), before, "waiting", "snoozed", "mine", "amountAtRisk"));
    }

    [Fact]
    public async Task Results_count_each_payment_by_its_newest_label()
    {
        await PostAsync($"/v1/cases/{await AttackAsync("judged", 7)}/close", new { outcome = "confirmed_fraud" });
        await PostAsync("/v1/labels", new { paymentId = "judged-3", fraud = false });
        await PostAsync("/v1/labels", new { paymentId = "judged-1", fraud = true });

        var results = await GetAsync("/v1/results");

        string[] fields = ["fraudStopped", "fraudStoppedAmount", "genuineStopped", "fraudMissed"];
        var rule = results["rules"]!.AsArray().Single(one => (string?)one!["code"] == "device_ring")!;
        Assert.Equal([4, 20_000, 1, 1], fields.Select(field => (int)results["total"]![field]!));
        Assert.Equal([4, 20_000, 1, 0], fields.Select(field => (int)rule[field]!));
        Assert.Equal(4, (await GetAsync("/v1/decisions?rule=device_ring&fraud=true")).AsArray().Count);
    }

    [Theory]
    [InlineData("/v1/cases/queue?view=some")]
    [InlineData("/v1/cases/queue?sort=colour")]
    [InlineData("/v1/decisions?decision=maybe")]
    [InlineData("/v1/results?days=367")]
    public async Task An_invalid_filter_is_rejected(string path) =>
        Assert.Equal(HttpStatusCode.BadRequest, (await _client.GetAsync(path)).StatusCode);

    private static IEnumerable<int> Subtract(JsonNode after, JsonNode before, params string[] fields) =>
        fields.Select(field => (int)after[field]! - (int)before[field]!);

    private static async Task<string?> TakeAsync(HttpClient client)
    {
        using var response = await client.PostAsync("/v1/cases/next", null);
        return response.StatusCode == HttpStatusCode.NotFound ? null : (string)(await ReadAsync(response))["caseId"]!;
    }

    private static async Task<JsonNode> ReadAsync(HttpResponseMessage response) =>
        (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonNode>())!;

    private async Task<string> OpenAsync(string customerId) =>
        (string)(await PostAsync("/v1/cases", new { customerId, note = "Reported." }))["caseId"]!;

    // The third customer on the device opens the case.
    private async Task<string> AttackAsync(string deviceId, int customers)
    {
        foreach (var id in Enumerable.Range(1, customers).Select(number => $"{deviceId}-{number}"))
        {
            await PostAsync(
                "/v1/assess", new { paymentId = id, customerId = id, amount = 5_000, currency = "GBP", deviceId });
        }

        return (string)(await GetAsync($"/v1/cases?device={deviceId}"))["items"]![0]!["caseId"]!;
    }

    private async Task<JsonNode> GetAsync(string path) => await ReadAsync(await _client.GetAsync(path));

    private async Task<JsonNode> PostAsync(string path, object body) =>
        await ReadAsync(await _client.PostAsJsonAsync(path, body));
}
