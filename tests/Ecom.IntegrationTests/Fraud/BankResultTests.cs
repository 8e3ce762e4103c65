using System.Net;
using System.Text.Json.Nodes;
using Dapper;
using Ecom.Contracts.Customers;
using Ecom.Contracts.Payments;
using Ecom.Fraud.Decisions;
using Ecom.Fraud.Rules;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>Follows payments from their assessment through step-up to the bank's results.</summary>
public sealed class BankResultTests(BankResultFixture fixture) : IClassFixture<BankResultFixture>
{
    private const long Small = 1_000;
    private const long Large = 50_000;

    private static readonly object _authenticated = new { threeDsResult = "Y" };
    private static readonly object _wrongCode = new { cvcResult = "fail" };

    private readonly HttpClient _checkout = fixture.First.CreateClient(Scopes.Assess);
    private readonly HttpClient _team = fixture.Second.CreateClient(Scopes.Fraud);
    private readonly string _id = $"pay-{Guid.NewGuid():N}";

    [Fact]
    public async Task A_failed_check_holds_a_payment_once_and_keeps_the_first_decision()
    {
        var first = await AssessAsync(Small);
        var result = new { cvcResult = "fail", succeeded = true, orderId = "late" };
        var all = await Task.WhenAll(Enumerable.Range(0, 6).Select(number =>
            PostAsync(number % 2 == 0 ? _checkout : _team, $"/v1/decisions/{_id}/bank-result", result)));

        Assert.All(all, one => Assert.Equal(["Allow", "Review"], GetAll(one["revisions"], "decision")));
        Assert.Equal(1, (double)all[0]["features"]!["code_check_failed"]!);
        Assert.Equal("late", (await ReadAlertAsync(1)).Single()["orderId"]!.ToString());
        Assert.True(JsonNode.DeepEquals(first, await AssessAsync(Small)));
        Assert.Equal(0, (int)(await GetAsync("/v1/decisions/verification"))["differing"]!);

        // Training reads the stored vector.
        var stored = await fixture.First.Services.GetRequiredService<DecisionStore>().FindAsync(_id, default);
        Assert.Null(stored!.Vector["code_check_failed"]);
    }

    [Theory]
    [InlineData("""{"threeDsResult":"authenticated"}""", "Allow", "completed", false)]
    [InlineData("""{"succeeded":true}""", "Review", "skipped", true)]
    [InlineData("""{"threeDsResult":"failed","succeeded":false}""", "Review", "failed", false)]
    [InlineData("""{"threeDsResult":"failed","cvcResult":"mismatch"}""", "Block", "failed", true)]
    [InlineData("""{"cvcResult":"unchecked"}""", "StepUp", "pending", false)]
    public async Task A_step_up_ends_with_the_banks_result(string result, string decision, string state, bool alerts)
    {
        var first = await AssessAsync(Large, canStepUp: true);
        Assert.Equal(("StepUp", null), ($"{first["decision"]}", first["alertId"]));
        Assert.Equal("Review", $"{(await GetAsync($"/v1/decisions/{_id}"))["decision"]}");
        Assert.Equal("Review", $"{(await AssessAsync(Large))["decision"]}");

        Assert.Equal(decision, await ReportAsync(JsonNode.Parse(result)!));

        var listed = (await GetAsync($"/v1/decisions?search={_id}&stepUp={state}&sort=probability")).AsArray().Single();
        Assert.Equal(alerts, listed!["caseId"] is not null);
        var events = (await GetAsync($"/v1/payment-events?customer={_id}")).AsArray();
        Assert.Equal((double)listed["probability"]!, (double)events[0]!["probability"]!);
    }

    [Fact]
    public async Task A_step_up_without_a_result_is_abandoned_and_not_held()
    {
        var held = (int)(await GetAsync("/v1/results"))["total"]!["held"]!;
        await AssessAsync(Large, canStepUp: true);
        await QueryAsync("update decisions set decided_at = decided_at - interval '61 minutes' where payment_id = @id");

        var total = (await GetAsync("/v1/results"))["total"]!;
        Assert.Equal((held, 1), ((int)total["held"]!, (int)total["stepUpsAbandoned"]!));
    }

    [Fact]
    public async Task Authentication_resolves_an_alert_with_its_last_payment_and_a_failed_check_reopens_it()
    {
        await AssessAsync(Large);
        await AssessAsync(Large, attempt: "-2");

        Assert.Equal("Allow", await ReportAsync(_authenticated));
        Assert.Equal("Allow", await ReportAsync(_authenticated, "-2"));
        var resolved = (await ReadAlertAsync(4))[3];
        Assert.Equal("false_positive", $"{resolved["outcome"]}");
        Assert.Equal([_id, $"{_id}-2"], GetAll(resolved["payments"], "paymentId").Order());
        Assert.Equal(["Allow", "Allow"], GetAll(resolved["payments"], "decision"));
        Assert.Equal("closed", $"{(await GetAsync($"/v1/cases/{resolved["caseId"]}"))["state"]}");
        Assert.False(await QueryAsync("select true from labels where payment_id = @id"));

        Assert.Equal("Review", await ReportAsync(_wrongCode));
        Assert.Equal(
            ["revised Allow", "resolved Allow", "reopened Review"],
            (await ReadAlertAsync(5)).Skip(2).Select(one => $"{one["change"]} {one["revisedDecision"]}"));
        Assert.Equal("open", $"{(await GetAsync($"/v1/cases/{resolved["caseId"]}"))["state"]}");
    }

    [Fact]
    public async Task A_block_escalates_the_alert_and_stays()
    {
        await AssessAsync(Large);

        Assert.Equal("Block", await ReportAsync(_wrongCode));
        Assert.Equal("Block", await ReportAsync(_authenticated));
        Assert.Equal("Block", $"{(await ReadAlertAsync(2))[1]["decision"]}");
    }

    [Theory]
    [InlineData("close", """{"outcome":"suspected"}""")]
    [InlineData("investigate", "{}")]
    [InlineData("lock", "{}")]
    [InlineData("assign", """{"assignee":"analyst"}""")]
    public async Task Authentication_does_not_overrule_the_team(string action, string body)
    {
        await AssessAsync(Large);
        await PostAsync(_team, $"/v1/cases/{(await ReadAlertAsync(1))[0]["caseId"]}/{action}", JsonNode.Parse(body)!);

        Assert.Equal("Review", await ReportAsync(_authenticated));
    }

    [Fact]
    public async Task A_late_decline_is_counted_and_ends_the_review_unless_it_is_contradicted()
    {
        await AssessAsync(Small);
        await ReportAsync(_wrongCode);
        await ReportAsync(new { succeeded = false });
        await ReportAsync(new { succeeded = false });
        await RejectAsync(new { succeeded = true, avsResult = "match" }, HttpStatusCode.Conflict, "succeeded");

        Assert.Equal(["", "inconclusive", ""], (await ReadAlertAsync(3)).Select(one => $"{one["outcome"]}"));
        Assert.Null((await GetAsync($"/v1/decisions/{_id}"))["texts"]!["address_check"]);
        Assert.Equal(1, (double)(await AssessAsync(Small, attempt: "-2"))["features"]!["card_failures_1h"]!);
    }

    [Fact]
    public async Task Checks_that_arrive_in_steps_count_for_the_next_payment()
    {
        await AssessAsync(Small);
        await ReportAsync(_authenticated);
        await ReportAsync(_wrongCode);
        await ReportAsync(new { avsResult = "mismatch", succeeded = true });

        Assert.Equal(1, (double)(await AssessAsync(Small, attempt: "-2"))["features"]!["card_failed_checks_1h"]!);
    }

    [Fact]
    public async Task A_repeated_assessment_brings_checks()
    {
        await AssessAsync(Small, cvcResult: "unchecked");

        Assert.Equal("Review", $"{(await AssessAsync(Small, cvcResult: "mismatch"))["decision"]}");
    }

    [Fact]
    public async Task A_result_on_the_bus_waits_for_its_payment_and_an_event_adds_to_it()
    {
        await fixture.PublishAsync(Guid.NewGuid(), new BankResultReported { PaymentId = _id, CodeCheck = "mismatch" });
        await fixture.SettleAsync();
        Assert.True(await QueryAsync("select true from waiting_bank_results where payment_id = @id"));
        await AssessAsync(5_000);
        var payment = FraudFixture.Payment(_id, _id, _id, TimeProvider.System.GetUtcNow());
        await fixture.PublishAsync(payment.EventId, payment with { AddressCheck = "match" });

        await fixture.SettleAsync();
        var decision = await GetAsync($"/v1/decisions/{_id}");
        Assert.Equal(3, decision["revisions"]!.AsArray().Count);
        Assert.Equal(("Review", "match"), ($"{decision["decision"]}", $"{decision["texts"]!["address_check"]}"));
    }

    [Fact]
    public async Task Bad_results_and_those_of_unknown_or_erased_payments_are_rejected()
    {
        await RejectAsync(_authenticated, HttpStatusCode.NotFound, "has been assessed");
        await AssessAsync(Large);
        await RejectAsync(new { }, HttpStatusCode.BadRequest, "Send threeDsResult");
        await RejectAsync(new { cvcResult = "maybe" }, HttpStatusCode.BadRequest, "cvcResult");
        await RejectAsync(new { succeeded = true, cvvResult = "N" }, HttpStatusCode.BadRequest, "cvvResult");
        await ReportAsync(_authenticated);

        var (eventId, now) = (Guid.NewGuid(), TimeProvider.System.GetUtcNow());
        await fixture.PublishAsync(
            eventId, new CustomerErased { EventId = eventId, CustomerId = _id, RequestedAt = now, PartitionKey = _id });
        await fixture.SettleAsync();
        Assert.True(await QueryAsync("select count(*) = 0 from alert_events where body ~ @id"));
        await RejectAsync(_wrongCode, HttpStatusCode.NotFound, "erased");
    }

    private static IEnumerable<string> GetAll(JsonNode? items, string name) =>
        items!.AsArray().Select(item => $"{item![name]}");

    private static async Task<JsonNode> PostAsync(HttpClient client, string path, object body)
    {
        using var response = await client.PostAsJsonAsync(path, body);
        var text = await response.Content.ReadAsStringAsync();
        Assert.True(response.IsSuccessStatusCode, text);
        return JsonNode.Parse(text)!;
    }

    private Task<JsonNode> AssessAsync(
        long amount, bool canStepUp = false, string? cvcResult = null, string attempt = "")
    {
        var (paymentId, customerId, cardFingerprint, currency) = (_id + attempt, _id, _id, "GBP");
        return PostAsync(
            _checkout,
            "/v1/assess",
            new { paymentId, customerId, cardFingerprint, amount, currency, canStepUp, cvcResult });
    }

    private async Task<string> ReportAsync(object result, string attempt = "") =>
        $"{(await PostAsync(_checkout, $"/v1/decisions/{_id}{attempt}/bank-result", result))["decision"]}";

    private async Task RejectAsync(object result, HttpStatusCode status, string cause)
    {
        using var response = await _checkout.PostAsJsonAsync($"/v1/decisions/{_id}/bank-result", result);
        Assert.Equal(status, response.StatusCode);
        Assert.Contains(cause, await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    private async Task<JsonNode> GetAsync(string path) => (await _team.GetFromJsonAsync<JsonNode>(path))!;

    private async Task<bool> QueryAsync(string sql)
    {
        await using var database = new NpgsqlConnection(fixture.Database.ConnectionString);
        return await database.ExecuteScalarAsync<bool>(sql, new { id = _id });
    }

    private Task<JsonNode[]> ReadAlertAsync(int count) => Eventually.ReadAsync(
        async () => (await fixture.ReadAlertsAsync())
            .Where(one => one.PaymentId?.StartsWith(_id, StringComparison.Ordinal) == true)
            .Select(one => JsonNode.Parse(one.Body.GetRawText())!)
            .ToArray(),
        found => found.Length == count);
}

/// <summary>Holds a large payment without authentication or one with a wrong code, and blocks one with both.</summary>
public sealed class BankResultFixture : FraudFixture
{
    private const string Large = "amount >= 50000 and coalesce(is_authenticated, 0) == 0";

    protected override Dictionary<string, string?> Settings { get; } = new(
    [
        .. DefaultRules.Create().Keys.Select(code => Set(code, "Enabled", "false")),
        .. Rule("large", Large, "Review"),
        .. Rule("wrong_code", "code_check == \"mismatch\"", "Review"),
        .. Rule("both", $"{Large} and code_check_failed == 1", "Block"),
    ]);

    private static KeyValuePair<string, string?>[] Rule(string code, string when, string action) =>
        [Set(code, "When", when), Set(code, "Action", action), Set(code, "Weight", "0.6"), Set(code, "Text", code)];

    private static KeyValuePair<string, string?> Set(string code, string name, string value) =>
        new($"Fraud:Rules:{code}:{name}", value);
}
