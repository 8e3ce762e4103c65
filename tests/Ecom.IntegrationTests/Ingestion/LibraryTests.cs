using System.Text.Json;
using Xunit;

namespace Ecom.IntegrationTests.Ingestion;

/// <summary>
/// Tests requests as the Segment and RudderStack libraries send them when configured with only an address and a key.
/// </summary>
[Collection(nameof(IngestionFixture))]
public sealed class LibraryTests(IngestionFixture ingestion)
{
    private const string Key = "test-ingest";

    /// <summary>Gets one event in each library's format, with the status that the library treats as success.</summary>
    public static TheoryData<string, SentRequest> Libraries { get; } = new()
    {
        { "python-2", new SentRequest("/v1/batch", Batch("python-2", withKey: true)) { Compression = "gzip" } },
        { "python", new SentRequest("/v1/batch", Batch("python", withKey: true)) },
        { "java", new SentRequest("/v1/import", Batch("java")) { User = Key, Compression = "gzip" } },
        { "dotnet", new SentRequest("/v1/import", DotNetBatch("dotnet")) { User = Key } },
        { "csharp", new SentRequest("/v1/b", DotNetBatch("csharp")) { ContentType = null, Compression = "gzip" } },
        { "rudder-phone", FromRudderPhone(Batch("rudder-phone")) },
        {
            "php", new SentRequest("/v1/batch", Batch("php"))
            {
                User = Key,
                Headers = new Dictionary<string, string> { ["User-Agent"] = "analytics-php/3.8.0" },
            }
        },
        {
            "rudder-python", new SentRequest("/v1/batch", Batch("rudder-python"))
            {
                User = Key,
                Compression = "gzip",
                Headers = new Dictionary<string, string> { ["User-Agent"] = "analytics-python/2.1.4" },
            }
        },
        {
            "rudder-dotnet", new SentRequest("/v1/batch", DotNetBatch("rudder-dotnet"))
            {
                User = Key,
                Compression = "gzip",
                Headers = new Dictionary<string, string> { ["User-Agent"] = "RudderAnalytics.NET/2.0.0" },
            }
        },
        {
            "android", new SentRequest("/v1/b", Batch("android", withKey: true))
            {
                ContentType = "text/plain",
                Compression = "gzip",
            }
        },
        {
            "ios", new SentRequest("/v1/b", Batch("ios", withKey: true))
            {
                ContentType = "application/json; charset=utf-8",
            }
        },
        {
            "browser", new SentRequest("/v1/t", IngestionFixture.View("browser"))
            {
                ContentType = "text/plain",
                User = Key,
            }
        },
        {
            "beacon", new SentRequest($"/beacon/v1/batch?writeKey={Key}", Batch("beacon"))
            {
                ContentType = "text/plain;charset=UTF-8",
            }
        },
    };

    [Theory]
    [MemberData(nameof(Libraries))]
    public async Task A_library_gets_200_and_its_event_arrives_once(string messageId, SentRequest request)
    {
        Assert.Equal(200, (await request.ToAsync(ingestion.Service)).Status);
        Assert.Equal(200, (await request.ToAsync(ingestion.Service)).Status);

        Assert.Equal(1, await CountAsync(messageId));
    }

    [Fact]
    public async Task A_key_in_a_header_still_gets_202()
    {
        var batch = new SentRequest("/v1/batch", Batch("ever", withKey: true)) { User = Key };
        var compressed = new SentRequest("/v1/track", IngestionFixture.View("ever-2"))
        {
            User = Key,
            Compression = "br",
        };

        Assert.Equal(202, (await batch.ToAsync(ingestion.Service)).Status);
        Assert.Equal(202, (await compressed.ToAsync(ingestion.Service)).Status);
        Assert.Equal(1, await CountAsync("ever-2"));
    }

    [Theory]
    [InlineData("/v1/t", "track")]
    [InlineData("/v1/p", "page")]
    [InlineData("/v1/s", "screen")]
    [InlineData("/v1/screen", "screen")]
    [InlineData("/v1/i", "identify")]
    [InlineData("/v1/g", "group")]
    [InlineData("/v1/group", "group")]
    [InlineData("/v1/a", "alias")]
    [InlineData("/v1/alias", "alias")]
    public async Task Each_path_knows_the_type_of_its_event(string path, string type)
    {
        var messageId = "typed-" + path[4..];
        var reply = await new SentRequest(path, $$"""
            {"event":"Cart Viewed","messageId":"{{messageId}}","userId":"u","previousId":"b","writeKey":"{{Key}}"}
            """).ToAsync(ingestion.Service);

        Assert.Equal(200, reply.Status);
        Assert.Equal("accepted", reply.Body.GetProperty("result").GetProperty("status").GetString());
        Assert.Equal(
            type switch
            {
                "track" => "CartViewed",
                "identify" or "alias" => "CustomerIdentified",
                "group" => "CustomEvent",
                _ => "PageViewed",
            },
            await ingestion.ScalarAsync<string>(
                "select kind from events where message_id = @messageId", new { messageId }));
    }

    [Theory]
    [InlineData("""{"type":"page"}""", "browser-ä")]
    [InlineData("""{"type":"page","anonymousId":"own"}""", "own")]
    [InlineData("""{"type":"page","userId":"u"}""", null)]
    public async Task An_event_without_an_identity_belongs_to_the_browser_in_the_header(string json, string? expected)
    {
        var reply = await new SentRequest("/v1/batch", $$"""{"batch":[{{json}}]}""")
        {
            User = Key,
            Headers = new Dictionary<string, string> { ["AnonymousId"] = "YnJvd3Nlci3DpA==" },
        }.ToAsync(ingestion.Service);

        var eventId = reply.Result(0).GetProperty("eventId").GetGuid();
        Assert.Equal(expected, await ingestion.ScalarAsync<string?>(
            "select anonymous_id from events where event_id = @eventId", new { eventId }));
    }

    [Fact]
    public async Task A_rejected_event_returns_an_error_that_the_library_can_read()
    {
        const string Invalid = """{"event":"Order Completed","userId":"u","writeKey":"test-ingest"}""";

        var one = await new SentRequest("/v1/t", Invalid).ToAsync(ingestion.Service);
        var all = await new SentRequest("/v1/b", $$"""{"batch":[{{Invalid}}],"writeKey":"{{Key}}"}""")
            .ToAsync(ingestion.Service);
        var some = await new SentRequest(
            "/v1/b", $$"""{"batch":[{{Invalid}},{{IngestionFixture.View("some")}}],"writeKey":"{{Key}}"}""")
            .ToAsync(ingestion.Service);

        Assert.Equal((422, 422, 200), (one.Status, all.Status, some.Status));
        Assert.Equal("order_id_missing", one.Body.GetProperty("code").GetString());
        Assert.Equal("order_id_missing", all.Body.GetProperty("code").GetString());
        Assert.Equal(JsonValueKind.String, one.Body.GetProperty("message").ValueKind);
        Assert.Equal("rejected", some.GetStatus(0));
    }

    [Fact]
    public async Task A_rejected_event_does_not_make_a_mobile_library_retry_forever()
    {
        var reply = await FromRudderPhone("""{"batch":[{"type":"track","event":"Order Completed","userId":"u"}]}""")
            .ToAsync(ingestion.Service);

        Assert.Equal((200, "rejected"), (reply.Status, reply.GetStatus(0)));
    }

    [Theory]
    [InlineData(2_500, 200, 2_500)]
    [InlineData(2_501, 413, 0)]
    public async Task A_library_may_send_batches_as_large_as_Segment_accepts(int events, int status, int stored)
    {
        var views = Enumerable.Range(0, events).Select(number => IngestionFixture.View($"burst-{events}-{number}"));

        var reply = await new SentRequest("/v1/b", $$"""{"batch":[{{string.Join(',', views)}}],"writeKey":"{{Key}}"}""")
            .ToAsync(ingestion.Service);

        Assert.Equal(status, reply.Status);
        Assert.Equal(stored, await ingestion.ScalarAsync<int>(
            "select count(*) from events where message_id like @ids", new { ids = $"burst-{events}-%" }));
    }

    [Fact]
    public async Task A_wrong_key_in_the_body_is_401_with_a_challenge()
    {
        var reply = await new SentRequest("/v1/b", """{"batch":[],"writeKey":"none-such"}""")
            .ToAsync(ingestion.Service);

        Assert.Equal(401, reply.Status);
        Assert.Equal("Unauthorized", reply.Body.GetProperty("code").GetString());
        Assert.Equal(["Bearer", "Basic"], reply.Headers.WwwAuthenticate.Select(challenge => challenge.Scheme));
    }

    [Fact]
    public async Task Two_different_keys_are_rejected_and_a_header_key_takes_precedence()
    {
        var body = Batch("two-keys", withKey: true);

        var rejected = await new SentRequest("/beacon/v1/batch?writeKey=other", body).ToAsync(ingestion.Service);
        var headed = await new SentRequest("/v1/b?writeKey=other", body) { User = Key }.ToAsync(ingestion.Service);

        Assert.Equal(400, rejected.Status);
        Assert.Equal("Two keys", rejected.Body.GetProperty("title").GetString());
        Assert.Equal(200, headed.Status);
        Assert.Equal(1, await CountAsync("two-keys"));
    }

    [Fact]
    public async Task A_key_of_another_scope_sends_nothing()
    {
        var reply = await new SentRequest("/v1/b", """{"batch":[],"writeKey":"test-read"}""")
            .ToAsync(ingestion.Service);

        Assert.Equal(403, reply.Status);
    }

    [Fact]
    public async Task Settings_point_a_library_to_the_address_that_it_requested()
    {
        var segment = await new SentRequest($"/v1/projects/{Key}/settings", "") { Method = HttpMethod.Get }
            .ToAsync(ingestion.Service);
        var rudder = await new SentRequest($"/sourceConfig/?p=npm&v=3.34.1&writeKey={Key}", "")
        {
            Method = HttpMethod.Get,
            User = Key,
        }.ToAsync(ingestion.Service);
        var unknown = await new SentRequest("/v1/projects/none-such/settings", "") { Method = HttpMethod.Get }
            .ToAsync(ingestion.Service);

        var target = segment.Body.GetProperty("integrations").GetProperty("Segment.io");
        Assert.Equal(Key, target.GetProperty("apiKey").GetString());
        Assert.Equal($"{ingestion.Service.Address.Authority}/v1", target.GetProperty("apiHost").GetString());
        Assert.Equal("http", target.GetProperty("protocol").GetString());
        Assert.True(rudder.Body.GetProperty("source").GetProperty("enabled").GetBoolean());
        Assert.Equal(0, rudder.Body.GetProperty("source").GetProperty("destinations").GetArrayLength());
        Assert.Equal(401, unknown.Status);
    }

    private static string Batch(string messageId, bool withKey = false) => $$"""
        {"batch":[{{IngestionFixture.View(messageId)}}],"sentAt":"2026-12-18T00:00:00.000+0000"
         {{(withKey ? $",\"writeKey\":\"{Key}\"" : "")}} }
        """;

    // The .NET libraries write missing values as null, and local times with seven decimals.
    private static string DotNetBatch(string messageId) => $$"""
        {"batch":[{"type":"track","event":"Product Viewed","messageId":"{{messageId}}","userId":"u","anonymousId":null,
          "properties":{"product_id":"p"},"timestamp":"2026-03-01T11:00:00.1234567+01:00","sentAt":null,
          "integrations":null,"context":{"library":{"name":"Analytics"} } }],"writeKey":"{{Key}}"}
        """;

    private static SentRequest FromRudderPhone(string batch) => new("/v1/batch", batch)
    {
        User = Key,
        Compression = "gzip",
        Headers = new Dictionary<string, string>
        {
            ["AnonymousId"] = "cGhvbmU=",
            ["User-Agent"] = "Dalvik/2.1.0 (Linux; U; Android 13; Pixel 7 Build/TQ3A)",
        },
    };

    private Task<int> CountAsync(string messageId) => ingestion.ScalarAsync<int>(
        "select count(*) from events where message_id = @messageId", new { messageId });
}
