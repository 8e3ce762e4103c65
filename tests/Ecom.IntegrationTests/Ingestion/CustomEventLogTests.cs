using System.Text.Json;
using Ecom.Contracts.Behaviour;
using Ecom.Ingestion.Operations;
using Ecom.Testing;
using Npgsql;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

/// <summary>Tests custom events in the log, counts and search.</summary>
public sealed class CustomEventLogTests(IngestionFixture ingestion) : IClassFixture<IngestionFixture>
{
    [Fact]
    public async Task Custom_events_are_stored_counted_searched_exported_and_erased()
    {
        var before = await ingestion.GetAsync("/v1/summary", "ops");
        var sent = await ingestion.SendAsync("/v1/batch", IngestionFixture.Batch(
            Custom("own-1", "Newsletter Signed Up", "own-customer", """{"list":"spring"}"""),
            Custom("own-2", "Newsletter Signed Up", "own-customer", "{}"),
            Custom("own-3", "Quiz Answered", "own-customer", "{}"),
            IngestionFixture.View("own-4", "own-customer")));

        Assert.Equal(4, sent.Body.GetProperty("accepted").GetInt32());
        var after = await ingestion.GetAsync("/v1/summary", "ops");
        Assert.Equal(2, after.GetProperty("customEvents").GetProperty("Newsletter Signed Up").GetInt64());
        Assert.Equal(4, after.GetProperty("accepted").GetInt64() - before.GetProperty("accepted").GetInt64());

        Assert.Equal(["Newsletter Signed Up", "Newsletter Signed Up"], await FoundAsync("Newsletter Signed Up"));
        Assert.Contains("p1", await FoundAsync("product viewed"));
        Assert.Empty(await FoundAsync("Never Heard Of"));

        var export = await ingestion.GetAsync("/v1/customers/own-customer/export", "admin");
        Assert.Contains("spring", export.GetRawText(), StringComparison.Ordinal);
        await ingestion.SendAsync("/v1/customers/own-customer/erase", "", "admin");
        Assert.Empty(await FoundAsync("Newsletter Signed Up"));
    }

    [Fact]
    public async Task The_log_returns_custom_events_only_on_request()
    {
        await ingestion.SendAsync("/v1/batch", IngestionFixture.Batch(
            Custom("log-1", "Chat Opened", "log-customer", "{}"), IngestionFixture.View("log-2", "log-customer")));

        // An open transaction of any service on the server delays the visible end of the log.
        var all = await Eventually.ReadAsync(
            () => ingestion.GetAsync("/v1/log?customEvents=true&limit=10000", "read"),
            log => log.GetRawText().Contains("Chat Opened", StringComparison.Ordinal));
        var released = await ingestion.GetAsync("/v1/log?limit=10000", "read");

        var custom = Assert.Single(Messages(all, nameof(CustomEventsRecorded)), message =>
            message.GetRawText().Contains("Chat Opened", StringComparison.Ordinal));
        Assert.Equal(1, custom.GetProperty("body").GetProperty("events").GetArrayLength());
        Assert.Empty(Messages(released, nameof(CustomEventsRecorded)));
        Assert.Equal(
            Messages(all, nameof(InteractionsRecorded)).Count(),
            Messages(released, nameof(InteractionsRecorded)).Count());
        Assert.Equal(all.GetProperty("next").GetString(), released.GetProperty("next").GetString());
    }

    [Fact]
    public async Task Names_beyond_the_limit_are_accepted_and_counted_together()
    {
        var (service, database) = await ingestion.StartIsolatedAsync(null, ("Ingestion:MaxEventNames", "2"));
        await using var stopping = service;
        await using var closing = database;
        foreach (var name in new[] { "First", "Second", "Order 1001 Seen", "Order 1002 Seen", "First" })
        {
            var reply = await IngestionFixture.SendAsync(
                service, "/v1/track", Custom($"{Guid.NewGuid()}", name, "u", "{}"));
            Assert.Equal(202, reply.Status);
        }

        var counts = (await IngestionFixture.GetAsync(service, "/v1/summary", "ops")).GetProperty("customEvents");

        Assert.Equal("""{"(others)":2,"First":2,"Second":1}""", counts.GetRawText());
    }

    [Fact]
    public async Task A_search_by_name_reads_only_the_rows_it_returns()
    {
        var (service, database) = await ingestion.StartIsolatedAsync();
        await using var stopping = service;
        await using var closing = database;
        await IngestionFixture.CreatePartitionsAsync(service);
        await using var connection = await database.OpenConnectionAsync();
        await using (var fill = new NpgsqlCommand(
            """
            insert into events (received_at, occurred_at, event_id, client, message_id, kind, subject, backfill,
                bus_message_id, body)
            select now(), now(), gen_random_uuid(), 'c', i::text,
                case i % 10 when 0 then 'CustomEvent' else 'ProductViewed' end,
                case i % 1000 when 0 then 'Rare' else 'Common' end, false, gen_random_uuid(), '{}'
            from generate_series(1, 50000) as i;
            analyze events;
            """, connection))
        {
            await fill.ExecuteNonQueryAsync();
        }

        var plan = string.Empty;
        var search = RecentEventReader.ByName.Replace("@name", "'Rare'", StringComparison.Ordinal)
            .Replace("@limit", "20", StringComparison.Ordinal);
        await using var explain = new NpgsqlCommand($"explain (analyze) {search}", connection);
        await using var row = await explain.ExecuteReaderAsync();
        while (await row.ReadAsync())
        {
            plan += row.GetString(0) + "\n";
        }

        Assert.Contains("Index Scan", plan, StringComparison.Ordinal);
        Assert.DoesNotContain("Removed by Filter", plan, StringComparison.Ordinal);
    }

    private async Task<string[]> FoundAsync(string name) =>
    [
        .. (await ingestion.GetAsync($"/v1/events/recent?event={Uri.EscapeDataString(name)}", "ops")).EnumerateArray()
            .Select(found => found.GetProperty("subject").GetString() ?? ""),
    ];

    private static IEnumerable<JsonElement> Messages(JsonElement page, string type) =>
        page.GetProperty("messages").EnumerateArray().Where(message =>
            message.GetProperty("type").GetString()!.EndsWith(type, StringComparison.Ordinal));

    private static string Custom(string messageId, string name, string userId, string properties) => $$"""
        {"type":"track","event":"{{name}}","messageId":"{{messageId}}","userId":"{{userId}}",
         "properties":{{properties}} }
        """;
}
