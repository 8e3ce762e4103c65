using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Dapper;
using Ecom.Fraud.Alerts;
using Ecom.Fraud.Labels;
using Ecom.Fraud.Payments;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Fraud;

/// <summary>Tests cases and the event stream.</summary>
public sealed class CaseTests(FraudFixture fixture) : IClassFixture<FraudFixture>
{
    private readonly HttpClient _client = fixture.First.CreateClient(Scopes.Fraud);
    private readonly HttpClient _other = fixture.Second.CreateClient(Scopes.Admin);

    [Fact]
    public async Task Alerts_of_a_device_are_one_case_whose_closing_labels_every_payment()
    {
        var caseId = await AttackAsync("life", 7);
        var path = $"/v1/cases/{caseId}";
        var opened = await GetAsync(path);
        Assert.Equal(
            ("open", 3, 5), ((string)opened["state"]!, (int)opened["alerts"]!, (int)opened["payments"]!));
        Assert.Equal(3, (await GetAsync($"/v1/alerts?case={caseId}"))["items"]!.AsArray().Count);
        var version = (int)opened["version"]!;

        await DoneAsync($"{path}/investigate", new { version });
        await DoneAsync($"{path}/assign", new { assignee = "ann" });
        await DoneAsync($"{path}/notes", new { note = "rang the bank" });
        await DoneAsync($"{path}/close", new { outcome = "confirmed_fraud", note = "a ring" });
        Assert.Equal(5, await CountAsync("labels where payment_id like 'life-%' and fraud"));
        Assert.Equal(3, await CountAsync($"alerts where case_id = '{caseId}' and state = 'confirmed'"));
        Assert.Equal("rang the bank", (string)(await GetAsync($"{path}/notes"))["items"]![0]!["body"]!);

        Assert.Equal(HttpStatusCode.BadRequest, (await PostAsync($"{path}/reopen", new { })).Status);
        await DoneAsync($"{path}/reopen", new { reason = "the bank was wrong" });
        Assert.Equal(3, await CountAsync($"alerts where case_id = '{caseId}' and state = 'open'"));
        await DoneAsync($"{path}/close", new { outcome = "false_positive" });
        Assert.Equal(5, await CountAsync("labels where payment_id like 'life-%' and not fraud"));

        var trail = (await GetAsync($"{path}/events"))["items"]!.AsArray();
        Assert.Equal(
            ["opened", "joined", "joined", "investigate", "assign", "note", "close", "reopen", "close"],
            trail.Select(one => (string)one!["data"]!["change"]!));
        Assert.All(trail.Skip(3), one => Assert.Equal("client-fraud", (string)one!["by"]!));
        await AssessAsync("life", 8);
        Assert.Equal(1, await CountAsync($"cases where device_id = 'd-life' and case_id <> '{caseId}'"));
    }

    [Fact]
    public async Task A_false_alarm_reverts_confirmed_alerts_and_a_fraud_leaves_dismissed_ones_unchanged()
    {
        foreach (var (name, first, then, confirmed) in new[]
        {
            ("alarm", "confirmed_fraud", "false_positive", 0), ("mixed", "false_positive", "confirmed_fraud", 2),
        })
        {
            var caseId = await AttackAsync(name, 7);
            var alert = (string)(await GetAsync($"/v1/alerts?case={caseId}"))["items"]![0]!["raised"]!["alertId"]!;
            await DoneAsync($"/v1/alerts/{alert}/resolve", new { outcome = first });
            var rejected = await PostAsync($"/v1/alerts/{alert}/resolve", new { outcome = then });
            Assert.Equal(HttpStatusCode.Conflict, rejected.Status);
            Assert.Contains("POST /v1/labels", (string)rejected.Body!["detail"]!, StringComparison.Ordinal);
            await DoneAsync($"/v1/cases/{caseId}/close", new { outcome = then });

            Assert.Equal(confirmed, await CountAsync($"alerts where case_id = '{caseId}' and state = 'confirmed'"));
            Assert.Equal(confirmed > 0, await CountAsync($"""
                (select distinct on (payment_id) fraud from labels where payment_id like '{name}-%'
                order by payment_id, {LabelStore.Newest}) as newest where fraud
                """) > 0);
        }
    }

    [Fact]
    public async Task Of_two_concurrent_edits_one_wins_and_the_other_sees_the_current_version()
    {
        var path = $"/v1/cases/{await AttackAsync("race", 3)}";
        var responses = await Task.WhenAll(Enumerable.Range(0, 6).Select(i => PostAsync(
            $"{path}/assign", new { assignee = $"person-{i}", version = 1 }, i % 2 == 0 ? _client : _other)));

        Assert.Single(responses, response => response.Status == HttpStatusCode.OK);
        Assert.All(responses.Where(response => response.Status != HttpStatusCode.OK), response =>
        {
            Assert.Equal(HttpStatusCode.Conflict, response.Status);
            Assert.Equal(2, (int)response.Body!["current"]!["version"]!);
        });

        await DoneAsync($"{path}/lock", new { minutes = 5 });
        var locked = await PostAsync($"{path}/close", new { outcome = "inconclusive" }, _other);
        Assert.Equal((HttpStatusCode)423, locked.Status);
        Assert.Contains("client-fraud", (string)locked.Body!["detail"]!, StringComparison.Ordinal);
        await DoneAsync($"{path}/unlock", new { });
        await DoneAsync($"{path}/close", new { outcome = "inconclusive" }, _other);
        Assert.Equal(0, await CountAsync("labels where payment_id like 'race-%'"));
    }

    [Fact]
    public async Task Cases_are_merged_snoozed_and_changed_in_bulk_each_with_its_own_result()
    {
        var (one, two) = (await AttackAsync("one", 3), await AttackAsync("two", 3));
        await DoneAsync($"/v1/cases/{one}/snooze", new { until = TimeProvider.System.GetUtcNow().AddDays(1) });
        Assert.Equal(0, await ListedAsync("device=d-one&snoozed=false"));
        Assert.Equal(1, await ListedAsync("device=d-one&snoozed=true"));
        Assert.Equal(
            HttpStatusCode.BadRequest,
            (await PostAsync($"/v1/cases/{one}/snooze", new { until = "2020-01-01T00:00:00Z" })).Status);
        Assert.Equal(
            HttpStatusCode.BadRequest,
            (await PostAsync($"/v1/cases/{one}/merge", new { cases = new[] { one } })).Status);
        var merged = await DoneAsync($"/v1/cases/{one}/merge", new { cases = new[] { two } });
        Assert.Equal((2, 3), ((int)merged["alerts"]!, (int)merged["version"]!));
        Assert.Equal(one, (string)(await GetAsync($"/v1/cases/{two}"))["mergedInto"]!);

        var bulk = await PostAsync("/v1/cases/bulk", new
        {
            action = "close",
            with = new { outcome = "false_positive" },
            cases = new object[]
            {
                new { caseId = one, version = 3 }, new { caseId = two }, new { caseId = Guid.NewGuid() },
            },
        });
        Assert.Equal(
            ["Done", "Refused", "NotFound"], bulk.Body!.AsArray().Select(item => (string)item!["result"]!));
        Assert.Equal(
            HttpStatusCode.BadRequest, (await PostAsync("/v1/cases/bulk", new { action = "explode" })).Status);
        Assert.Equal(
            HttpStatusCode.BadRequest,
            (await PostAsync("/v1/cases/bulk", new { action = "investigate", cases = new object?[] { null } })).Status);
    }

    [Fact]
    public async Task An_erasure_does_not_run_concurrently_with_a_case_decision()
    {
        var one = await AttackAsync("beside", 3);
        var alert = (string)(await GetAsync($"/v1/alerts?case={one}"))["items"]![0]!["raised"]!["alertId"]!;
        var other = (string)(await PostAsync("/v1/cases", new { deviceId = "d-else", note = "odd" })).Body!["caseId"]!;
        await BlockedAsync(
            connection => LockStore.HoldErasureAsync(connection, CancellationToken.None),
            () => Task.CompletedTask,
            () => DoneAsync($"/v1/alerts/{alert}/resolve", new { outcome = "suspected" }),
            () => DoneAsync($"/v1/cases/{one}/assign", new { assignee = "ann" }),
            () => DoneAsync($"/v1/cases/{one}/merge", new { cases = new[] { other } }));
    }

    [Fact]
    public async Task No_case_or_label_appears_before_an_already_listed_one()
    {
        const string Drawn = "generate_series(1, (select last_value from cases_position_seq))";
        var before = await CountAsync(Drawn);
        await BlockedAsync(
            async connection => await EventLogStore.LockAsync(connection, CancellationToken.None),
            async () => Assert.Equal(before, await CountAsync(Drawn)),
            () => PostAsync("/v1/cases", new { deviceId = "d-position-1", note = "odd" }),
            () => AttackAsync("position", 3));
        await BlockedAsync(
            connection => LabelStore.LabelAlertsAsync(
                connection, [Guid.Empty], true, null, TimeProvider.System.GetUtcNow(), CancellationToken.None),
            () => Task.CompletedTask,
            () => GetAsync("/v1/labels"));
    }

    [Fact]
    public async Task A_case_is_opened_manually_once_and_gains_alerts_and_becomes_overdue()
    {
        Assert.Equal(HttpStatusCode.BadRequest, (await PostAsync("/v1/cases", new { note = "odd" })).Status);
        var wish = new { caseId = Guid.NewGuid(), deviceId = "d-hand", note = "odd calls", assignee = "ann" };
        Assert.Equal(HttpStatusCode.Created, (await PostAsync("/v1/cases", wish)).Status);
        var again = await DoneAsync("/v1/cases", wish);
        Assert.Equal(("open", 1), ((string)again["state"]!, (int)again["version"]!));
        Assert.Equal(wish.caseId.ToString(), await AttackAsync("hand", 3));
        var path = $"/v1/cases/{wish.caseId}";
        Assert.Equal("odd calls", (string)(await GetAsync($"{path}/notes"))["items"]![0]!["body"]!);
        Assert.Equal(
            ["opened", "joined"],
            (await GetAsync($"{path}/events"))["items"]!.AsArray().Select(one => (string)one!["data"]!["change"]!));

        Assert.Equal(0, await ListedAsync("device=d-hand&overdue=true"));
        await using (var source = NpgsqlDataSource.Create(fixture.Database.ConnectionString))
        await using (var connection = await source.OpenConnectionAsync())
        {
            await connection.ExecuteAsync(
                "update cases set opened_at = opened_at - interval '4 days' where case_id = @caseId", wish);
        }

        Assert.Equal(1, await ListedAsync("device=d-hand&overdue=true"));
        await DoneAsync($"{path}/snooze", new { until = TimeProvider.System.GetUtcNow().AddDays(1) });
        Assert.Equal(0, await ListedAsync("device=d-hand&overdue=true"));
        await DoneAsync($"{path}/close", new { outcome = "inconclusive" });
        Assert.Equal(1, await ListedAsync("device=d-hand&overdue=false"));
    }

    [Fact]
    public async Task A_stream_resumes_after_the_last_seen_event_on_any_replica()
    {
        await AttackAsync("sse", 3);
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(5));
        const string Kinds = "kinds=alert.raised,alert.updated";
        var all = await ReadAsync(
            _client, null, $"?after=0&{Kinds}", seen => GetPaymentId(seen[^1]) == "sse-3", timeout.Token);
        var last = all[^1].Id;

        // One event is stored before the stream resumes, and one arrives while it is open.
        await AssessAsync("sse", 4);
        var received = 0;
        var reading = ReadAsync(_other, last, $"?{Kinds}", seen => (received = seen.Count) == 2, timeout.Token);
        await Eventually.BeTrueAsync(() => received > 0);
        await AssessAsync("sse", 5);
        var next = await reading;

        Assert.All(next, one => Assert.True(one.Id > last, $"{one.Id} was seen already."));
        Assert.Equal(["alert.raised", "alert.updated"], next.Select(one => one.Kind));
        Assert.Equal(["sse-4", "sse-5"], next.Select(GetPaymentId));
        foreach (var query in new[] { "?after=-1", "?kinds=nonsense" })
        {
            Assert.Equal(HttpStatusCode.BadRequest, (await _client.GetAsync("/v1/alerts/stream" + query)).StatusCode);
        }
    }

    private static string GetPaymentId((long Id, string Kind, string Data) heard) =>
        (string)JsonNode.Parse(heard.Data)!["paymentId"]!;

    private static async Task<List<(long Id, string Kind, string Data)>> ReadAsync(
        HttpClient client,
        long? last,
        string query,
        Predicate<List<(long Id, string Kind, string Data)>> isEnough,
        CancellationToken cancellation)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "/v1/alerts/stream" + query);
        if (last is { } id)
        {
            request.Headers.Add("Last-Event-ID", id.ToString(System.Globalization.CultureInfo.InvariantCulture));
        }

        using var response = await client.SendAsync(
            request, HttpCompletionOption.ResponseHeadersRead, cancellation);
        Assert.Equal("text/event-stream", response.Content.Headers.ContentType?.MediaType);
        using var reader = new StreamReader(await response.Content.ReadAsStreamAsync(cancellation));
        var events = new List<(long, string, string)>();
        var (position, kind) = (0L, "");
        while ((events.Count == 0 || !isEnough(events)) && await reader.ReadLineAsync(cancellation) is { } line)
        {
            switch (line.Split(": ", 2))
            {
                case ["id", var text]:
                    position = long.Parse(text, System.Globalization.CultureInfo.InvariantCulture);
                    break;
                case ["event", var text]:
                    kind = text;
                    break;
                case ["data", var text]:
                    events.Add((position, kind, text));
                    break;
            }
        }

        return events;
    }

    // Sends payments of several customers on one device, which raise alerts from the third on. Returns their case.
    private async Task<string> AttackAsync(string name, int customers)
    {
        for (var i = 1; i <= customers; i++)
        {
            await AssessAsync(name, i);
        }

        return (string)(await GetAsync($"/v1/cases?device=d-{name}"))["items"]![0]!["caseId"]!;
    }

    // Asserts that the operation waits for a lock and completes when the lock is released.
    private async Task BlockedAsync(
        Func<NpgsqlConnection, Task> hold, Func<Task> meanwhile, params Func<Task>[] waiting)
    {
        Task[] work;
        await using (var connection = new NpgsqlConnection(fixture.Database.ConnectionString))
        {
            await connection.OpenAsync();
            await using var transaction = await connection.BeginTransactionAsync();
            await hold(connection);
            work = [.. waiting.Select(one => one())];
            await BlockedSessions.WaitAsync(connection, work.Length);
            Assert.All(work, one => Assert.False(one.IsCompleted));
            await meanwhile();
        }

        await Task.WhenAll(work);
    }

    private async Task AssessAsync(string name, int i) => (await _client.PostAsJsonAsync("/v1/assess", new
    {
        paymentId = $"{name}-{i}",
        customerId = $"{name}-c{i}",
        amount = 5_000,
        currency = "GBP",
        cardFingerprint = $"{name}-k{i}",
        deviceId = $"d-{name}",
    })).EnsureSuccessStatusCode();

    private async Task<JsonNode> GetAsync(string path) => (await _client.GetFromJsonAsync<JsonNode>(path))!;

    private async Task<int> ListedAsync(string query) =>
        (await GetAsync($"/v1/cases?{query}"))["items"]!.AsArray().Count;

    private async Task<JsonNode> DoneAsync(string path, object body, HttpClient? client = null)
    {
        var (status, response) = await PostAsync(path, body, client);
        Assert.True(status == HttpStatusCode.OK, $"{path}: {status} {response?.ToJsonString()}");
        return response!;
    }

    private async Task<(HttpStatusCode Status, JsonNode? Body)> PostAsync(
        string path, object body, HttpClient? client = null)
    {
        var response = await (client ?? _client).PostAsJsonAsync(path, body);
        var text = await response.Content.ReadAsStringAsync();
        return (response.StatusCode, text.Length == 0 ? null : JsonSerializer.Deserialize<JsonNode>(text));
    }

    private async Task<long> CountAsync(string what)
    {
        await using var connection = new NpgsqlConnection(fixture.Database.ConnectionString);
        return await connection.QuerySingleAsync<long>($"select count(*) from {what}");
    }
}
