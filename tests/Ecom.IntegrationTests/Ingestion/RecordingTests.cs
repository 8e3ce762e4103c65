using System.Text.Json;
using Dapper;
using Ecom.Testing;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

public sealed class RecordingTests(IngestionFixture ingestion) : IClassFixture<IngestionFixture>
{
    [Fact]
    public async Task An_event_that_is_sent_again_is_a_duplicate_of_the_first()
    {
        var first = await ingestion.SendAsync("/v1/track", IngestionFixture.View("again-1"));
        var second = await ingestion.SendAsync(
            "/v1/batch", IngestionFixture.Batch(IngestionFixture.View("again-1"), IngestionFixture.View("again-2")));

        Assert.Equal("accepted", first.Body.GetProperty("result").GetProperty("status").GetString());
        Assert.Equal(["duplicate", "accepted"], [second.GetStatus(0), second.GetStatus(1)]);
        Assert.Equal(
            first.Body.GetProperty("result").GetProperty("eventId").GetString(),
            second.Result(0).GetProperty("eventId").GetString());
    }

    [Fact]
    public async Task An_event_twice_in_one_batch_is_accepted_once()
    {
        var reply = await ingestion.SendAsync(
            "/v1/batch", IngestionFixture.Batch(IngestionFixture.View("twin"), IngestionFixture.View("twin")));

        Assert.Equal(["accepted", "duplicate"], [reply.GetStatus(0), reply.GetStatus(1)]);
        Assert.Equal(
            reply.Result(0).GetProperty("eventId").GetString(), reply.Result(1).GetProperty("eventId").GetString());
        Assert.Equal(1, await ingestion.ScalarAsync<int>("select count(*) from events where message_id = 'twin'"));
    }

    [Fact]
    public async Task The_same_message_id_of_another_client_is_another_event()
    {
        await ingestion.SendAsync("/v1/track", IngestionFixture.View("shared"));
        var reply = await ingestion.SendAsync("/v1/track", IngestionFixture.View("shared"), scope: "admin");

        Assert.Equal("accepted", reply.Body.GetProperty("result").GetProperty("status").GetString());
    }

    [Fact]
    public async Task An_order_and_a_payment_are_accepted_once_whatever_their_message_ids()
    {
        var reply = await ingestion.SendAsync("/v1/batch", IngestionFixture.Batch(
            Order("m-1", "order-1"), Order("m-2", "order-1"), Payment("m-3", "pay-1"), Payment("m-4", "pay-1")));
        var later = await ingestion.SendAsync("/v1/batch", IngestionFixture.Batch(
            Order("m-5", "order-1"), Payment("m-6", "pay-1"), Order("m-7", "order-2")));

        Assert.Equal(
            ["accepted", "duplicate", "accepted", "duplicate"], Enumerable.Range(0, 4).Select(reply.GetStatus));
        Assert.Equal(["duplicate", "duplicate", "accepted"], Enumerable.Range(0, 3).Select(later.GetStatus));
        Assert.Equal(
            reply.Result(0).GetProperty("eventId").GetString(), later.Result(0).GetProperty("eventId").GetString());
        Assert.Equal(
            (1, 1, 0), Lines(reply));
    }

    [Theory]
    [InlineData("Order Refunded", """ "refund_id":"ID","total":1 """)]
    [InlineData("Order Cancelled", """ "order_id":"ID" """)]
    [InlineData("Payment Disputed", """ "payment_id":"ID","reason":"fraudulent" """)]
    public async Task An_event_that_a_webhook_repeats_is_accepted_once(string name, string properties)
    {
        string EventWith(string messageId, string id) => $$$"""
            {"event":"{{{name}}}","messageId":"{{{name}}}-{{{messageId}}}","userId":"u",
             "properties":{{{{properties.Replace("ID", id, StringComparison.Ordinal)}}}}}
            """;

        var first = await ingestion.SendAsync(
            "/v1/batch",
            IngestionFixture.Batch(EventWith("1", "sent-1"), EventWith("2", "sent-1"), EventWith("3", "sent-2")));
        var later = await ingestion.SendAsync("/v1/batch", IngestionFixture.Batch(EventWith("4", "sent-1")));

        Assert.Equal(["accepted", "duplicate", "accepted"], Enumerable.Range(0, 3).Select(first.GetStatus));
        Assert.Equal("duplicate", later.GetStatus(0));
        Assert.Equal(
            first.Result(0).GetProperty("eventId").GetString(), later.Result(0).GetProperty("eventId").GetString());
    }

    [Fact]
    public async Task Refunds_without_their_own_id_are_distinguished_by_message_id()
    {
        const string Refund = """{"event":"Order Refunded","messageId":"ID","userId":"u","properties":{"total":1}}""";

        var reply = await ingestion.SendAsync("/v1/batch", IngestionFixture.Batch(
            Refund.Replace("ID", "own-1", StringComparison.Ordinal),
            Refund.Replace("ID", "own-2", StringComparison.Ordinal)));

        Assert.Equal(["accepted", "accepted"], Enumerable.Range(0, 2).Select(reply.GetStatus));
    }

    [Fact]
    public async Task An_accepted_event_names_the_known_fields_that_were_left_out()
    {
        var reply = await ingestion.SendAsync("/v1/batch", IngestionFixture.Batch(
            """{"event":"Cart Viewed","messageId":"left-1","userId":"u","context":{"country":"Atlantis"}}""",
            IngestionFixture.View("left-2")));

        Assert.Equal(["accepted", "accepted"], [reply.GetStatus(0), reply.GetStatus(1)]);
        var ignored = Assert.Single(reply.Result(0).GetProperty("ignored").EnumerateArray());
        Assert.Equal("$.context.country", ignored.GetProperty("path").GetString());
        Assert.Equal("country_unknown", ignored.GetProperty("reason").GetString());
        Assert.False(reply.Result(1).TryGetProperty("ignored", out _));
    }

    [Fact]
    public async Task The_context_of_a_batch_applies_to_its_events()
    {
        await ingestion.SendAsync(
            "/v1/batch",
            $$$"""{"batch":[{{{IngestionFixture.View("shared-1")}}}],"context":{"device":{"id":"d1"} } }""");

        Assert.Equal("d1", await ingestion.ScalarAsync<string>(
            "select body::json -> 'source' ->> 'deviceId' from events where message_id = 'shared-1'"));
    }

    [Fact]
    public async Task Invalid_lines_are_reported_counted_and_stored()
    {
        var order = """
            {"type":"track","event":"Order Completed","messageId":"lines","userId":"u","properties":{
             "order_id":"lines-1","products":[{"product_id":"a","price":1},{"product_id":"b","price":-1},
             {"product_id":"c","price":1,"type":"fee"}],"total":1}}
            """;

        var reply = await ingestion.SendAsync("/v1/batch", IngestionFixture.Batch(order));

        Assert.Equal((1, 0, 2), Lines(reply));
        Assert.Equal(
            ["price_not_positive", "not_a_product"],
            reply.Result(0).GetProperty("rejectedLines").EnumerateArray()
                .Select(line => line.GetProperty("reason").GetString()));
        Assert.Equal(2, await ingestion.ScalarAsync<int>(
            "select count(*) from rejections where line and message_id = 'lines'"));
    }

    [Fact]
    public async Task A_product_gets_a_version_for_each_change_and_for_nothing_else()
    {
        async Task<string> PutAsync(int stock) =>
            (await ingestion.SendAsync(
                "/v1/products/mug", $$"""{"name":"Mug","price":2.5,"stock":{{stock}}}""", method: HttpMethod.Put))
            .Body.GetProperty("result").GetProperty("status").GetString()!;

        Assert.Equal("accepted", await PutAsync(4));
        var bulk = await ingestion.SendAsync(
            "/v1/products/bulk",
            """
            {"products":[{"product_id":"mug","name":"Mug","price":2.5,"stock":3},
             {"product_id":"mug","name":"Mug","price":2.5,"stock":3},
             {"product_id":"mug","name":"Mug","price":2.5,"stock":2},
             {"product_id":"cup"}]}
            """,
            method: HttpMethod.Put);

        Assert.Equal(
            ["accepted", "duplicate", "accepted", "rejected"], Enumerable.Range(0, 4).Select(bulk.GetStatus));
        await using var connection = await ingestion.Database.OpenConnectionAsync();
        var bodies = await connection.QueryAsync<string>(
            "select body from events where subject = 'mug' and kind = 'ProductChanged' order by position");
        Assert.Equal(
            [1, 2, 3],
            bodies.Select(body => JsonElement.Parse(body).GetProperty("version").GetInt32()));
    }

    [Fact]
    public async Task The_log_is_partitioned_by_the_day_of_receipt()
    {
        await ingestion.SendAsync("/v1/track", IngestionFixture.View("partitioned"));

        var partition = await ingestion.ScalarAsync<string>(
            "select tableoid::regclass::text from events where message_id = 'partitioned'");
        var expected = await ingestion.ScalarAsync<string>(
            "select 'events_' || to_char(received_at at time zone 'utc', 'YYYYMMDD') from events"
            + " where message_id = 'partitioned'");
        Assert.Equal(expected, partition);
        await Eventually.BeTrueAsync(async () => await ingestion.ScalarAsync<int>(
            "select count(*) from pg_inherits where inhparent = 'events'::regclass") >= 4);
    }

    [Fact]
    public async Task A_link_is_published_once()
    {
        string Both(string id) =>
            $$"""{"type":"page","messageId":"{{id}}","userId":"linked","anonymousId":"browser-1"}""";

        await ingestion.SendAsync("/v1/batch", IngestionFixture.Batch(Both("link-1"), Both("link-2")));
        await ingestion.SendAsync("/v1/page", Both("link-3"));

        Assert.Equal(1, await ingestion.ScalarAsync<int>(
            "select count(*) from events where customer_id = 'linked' and link_message_id is not null"));
        Assert.Equal(1, await ingestion.ScalarAsync<int>(
            "select count(*) from identities where anonymous_id = 'browser-1' and customer_id = 'linked'"));
    }

    [Fact]
    public async Task A_request_that_cannot_be_written_does_not_fail_the_rest_of_its_batch()
    {
        await using var administrator = new Npgsql.NpgsqlConnection(ingestion.TestDatabase.ConnectionString);
        await administrator.OpenAsync();
        await administrator.ExecuteAsync("""
            create function refuse_poison() returns trigger language plpgsql as $$
            begin
                if new.customer_id = 'poison' then raise exception 'poison'; end if;
                return new;
            end $$;
            create trigger refuse_poison before insert on events for each row execute function refuse_poison()
            """);

        var replies = await Task.WhenAll(Enumerable.Range(0, 60).Select(i => ingestion.SendAsync(
            "/v1/track", IngestionFixture.View($"isolated-{i}", i % 20 == 7 ? "poison" : "fine"))));

        Assert.Equal(
            Enumerable.Range(0, 60).Select(i => i % 20 == 7 ? 500 : 202), replies.Select(reply => reply.Status));
        Assert.Equal(57, await ingestion.ScalarAsync<int>(
            "select count(*) from events where message_id like 'isolated-%'"));
    }

    [Fact]
    public async Task Concurrent_requests_share_transactions()
    {
        // The batch size depends on the machine. Without batching there would always be 200 transactions.
        var time = 0;
        await Eventually.ReadAsync(
            async () =>
            {
                time++;
                await Task.WhenAll(Enumerable.Range(0, 200).Select(i => ingestion.SendAsync(
                    "/v1/track", IngestionFixture.View($"grouped-{time}-{i}"))));
                return await ingestion.ScalarAsync<int>(
                    $"select count(distinct transaction_id) from events where message_id like 'grouped-{time}-%'");
            },
            transactions => transactions is > 0 and <= 150);
    }

    [Fact]
    public async Task No_personal_data_is_stored_in_plain_text()
    {
        await ingestion.SendAsync("/v1/batch", IngestionFixture.Batch(
            """
            {"type":"identify","userId":"private","traits":{"email":"jo@private.example","phone":"07700900123"},
             "context":{"ip":"203.0.113.99"}}
            """,
            """
            {"type":"track","event":"Payment Attempted","userId":"private","properties":{"payment_id":"pp","amount":5,
             "card_number":"4111111111111111","email":"jo@private.example"}}
            """,
            """
            {"type":"track","event":"Order Teleported","userId":"private","context":{"ip":"203.0.113.99"},
             "properties":{"card_number":"4111111111111111","email":"jo@private.example","phone":"07700900123"}}
            """));

        await using var connection = await ingestion.Database.OpenConnectionAsync();
        var stored = await connection.QueryAsync<string>("""
            select e::text from events e union all select r::text from rejections r
            union all select c::text from customers c union all select o::text from outbox o
            """);
        var all = string.Join('\n', stored);
        Assert.Contains("private.example", all, StringComparison.Ordinal); // the domain may be kept
        foreach (var clear in new[] { "jo@", "07700900123", "203.0.113", "4111111111111111" })
        {
            Assert.DoesNotContain(clear, all, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task The_service_is_ready_and_documents_itself()
    {
        using var client = ingestion.Service.CreateClient();
        using var ready = await client.GetAsync("/health/ready");
        var document = await client.GetFromJsonAsync<JsonElement>("/openapi/v1.json");

        Assert.Equal(200, (int)ready.StatusCode);
        Assert.True(document.GetProperty("paths").TryGetProperty("/v1/batch", out _));
    }

    private static (int Accepted, int Duplicates, int Rejected) Lines(Reply reply)
    {
        var lines = reply.Body.GetProperty("lines");
        return (lines.GetProperty("accepted").GetInt32(), lines.GetProperty("duplicates").GetInt32(),
            lines.GetProperty("rejected").GetInt32());
    }

    private static string Order(string messageId, string orderId) => $$"""
        {"type":"track","event":"Order Completed","messageId":"{{messageId}}","userId":"u",
         "properties":{"order_id":"{{orderId}}","products":[{"product_id":"p","price":1}]} }
        """;

    private static string Payment(string messageId, string paymentId) => $$"""
        {"type":"track","event":"Payment Attempted","messageId":"{{messageId}}","userId":"u",
         "properties":{"payment_id":"{{paymentId}}","amount":5} }
        """;
}
