using System.Diagnostics;
using System.IO.Compression;
using System.Net;
using System.Net.Http.Headers;
using System.Text.Json;
using Dapper;
using Ecom.Console.Otlp.Wire;
using Ecom.Console.Traces;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Google.Protobuf;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Npgsql;
using OpenTelemetry;
using OpenTelemetry.Exporter;
using OpenTelemetry.Logs;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;
using Xunit;
using LogRecord = Ecom.Console.Otlp.Wire.LogRecord;
using Span = Ecom.Console.Otlp.Wire.Span;

namespace Ecom.IntegrationTests.Console;

public sealed class OtlpTests(ConsoleFixture console) : IClassFixture<ConsoleFixture>
{
    private const string MediaType = "application/x-protobuf";

    private static readonly ActivitySource _shop = new($"Test.Shop.{Guid.NewGuid():N}");

    [Fact]
    public async Task Spans_of_a_real_exporter_are_found_by_trace_order_and_customer()
    {
        string traceId, orderId = NewId(), customerId = NewId();
        using (Exporting("ecom-shop"))
        {
            using var request = _shop.StartActivity("POST /v1/batch", ActivityKind.Server)!;
            traceId = request.TraceId.ToHexString();
            request.SetTag("ecom.order.id", new[] { orderId, NewId() });
            request.SetTag("client.address", "203.0.113.7");
            using var consumer = _shop.StartActivity("process order-placed", ActivityKind.Consumer)!;
            consumer.SetTag("ecom.customer.id", customerId);
            consumer.SetStatus(ActivityStatusCode.Error, "out of stock");
        }

        using var ops = console.Host.CreateClient(Scopes.Ops);
        var trace = await ReadTraceAsync(ops, traceId, spans: 2);
        var spans = trace.GetProperty("spans").EnumerateArray().ToArray();
        Assert.Equal("POST /v1/batch", spans[0].GetProperty("name").GetString());
        Assert.Equal("server", spans[0].GetProperty("kind").GetString());
        Assert.Equal("(masked)", spans[0].GetProperty("attributes").GetProperty("client.address").GetString());
        Assert.Equal(JsonValueKind.Null, spans[0].GetProperty("parentId").ValueKind);
        Assert.Equal(spans[0].GetProperty("spanId").GetString(), spans[1].GetProperty("parentId").GetString());
        Assert.Equal("error", spans[1].GetProperty("status").GetString());
        Assert.Equal("ecom-shop", spans[1].GetProperty("service").GetString());

        Assert.Equal([traceId], await FindAsync(ops, $"orderId={orderId}"));
        Assert.Equal([traceId], await FindAsync(ops, $"customerId={customerId}&service=ecom-shop"));
        Assert.Empty(await FindAsync(ops, $"orderId={orderId}&service=ecom-other"));
        Assert.Empty(await FindAsync(ops, $"orderId={orderId}&to=2020-01-01T00:00:00Z"));
    }

    [Fact]
    public async Task A_trace_shows_the_linked_multi_event_message()
    {
        string traceId, messageTraceId, orderId = NewId();
        using (Exporting("ecom-feature-store"))
        {
            using var message = _shop.StartActivity(
                "interactions-recorded", ActivityKind.Consumer, default(ActivityContext))!;
            messageTraceId = message.TraceId.ToHexString();
            var parent = new ActivityContext(
                ActivityTraceId.CreateRandom(), ActivitySpanId.CreateRandom(), ActivityTraceFlags.Recorded);
            traceId = parent.TraceId.ToHexString();
            using var click = _shop.StartActivity(
                "process click", ActivityKind.Consumer, parent, links: [new ActivityLink(message.Context)])!;
            click.SetTag("ecom.order.id", orderId);
        }

        using var ops = console.Host.CreateClient(Scopes.Ops);
        // Each trace shows the other once both are stored.
        await ReadTraceAsync(ops, messageTraceId, spans: 1);
        var fromClick = await ReadTraceAsync(ops, traceId, spans: 1);
        var fromMessage = await ReadTraceAsync(ops, messageTraceId, spans: 1);

        Assert.Equal("interactions-recorded", Assert.Single(Names(fromClick, "linked")));
        Assert.Equal("process click", Assert.Single(Names(fromMessage, "linked")));
        Assert.Equal([traceId, messageTraceId], await FindAsync(ops, $"orderId={orderId}"));
    }

    [Fact]
    public async Task A_trace_includes_its_warning_logs_but_not_its_information_logs()
    {
        string traceId;
        using (Exporting("ecom-shop"))
        using (var logging = LoggerFactory.Create(logger => logger.AddOpenTelemetry(
            telemetry => telemetry.AddOtlpExporter((otlp, processor) =>
            {
                Configure(otlp, "v1/logs");
                processor.ExportProcessorType = ExportProcessorType.Simple;
            }))))
        {
            using var request = _shop.StartActivity("request")!;
            traceId = request.TraceId.ToHexString();
            var logger = logging.CreateLogger("Shop");
            logger.LogInformation("nothing to see");
            logger.LogWarning("mail to ann@example.org bounced");
        }

        using var ops = console.Host.CreateClient(Scopes.Ops);
        var trace = await Eventually.ReadAsync(
            () => ReadTraceAsync(ops, traceId, spans: 1),
            found => found.GetProperty("logs").GetArrayLength() > 0);

        var log = Assert.Single(trace.GetProperty("logs").EnumerateArray());
        Assert.Equal("mail to (masked) bounced", log.GetProperty("body").GetString());
        Assert.Equal(13, log.GetProperty("severity").GetInt32());
    }

    [Fact]
    public async Task A_span_exported_twice_is_stored_once()
    {
        using var client = console.Host.CreateClient(Scopes.Ingest);
        var (export, traceId) = NewExport(DateTimeOffset.UtcNow);

        Assert.Equal(HttpStatusCode.OK, await PostAsync(client, "/v1/traces", export.ToByteArray()));
        Assert.Equal(HttpStatusCode.OK, await PostAsync(client, "/v1/traces", Zipped(export.ToByteArray()), "gzip"));

        using var ops = console.Host.CreateClient(Scopes.Ops);
        await ReadTraceAsync(ops, traceId, spans: 1);
        var (later, laterId) = NewExport(DateTimeOffset.UtcNow);
        await PostAsync(client, "/v1/traces", later.ToByteArray());
        await ReadTraceAsync(ops, laterId, spans: 1);
        await ReadTraceAsync(ops, traceId, spans: 1);
    }

    [Fact]
    public async Task Spans_too_old_or_in_the_future_are_reported_as_rejected()
    {
        using var client = console.Host.CreateClient(Scopes.Ingest);
        foreach (var startedAt in new[] { DateTimeOffset.UtcNow.AddDays(-10), DateTimeOffset.UtcNow.AddDays(2) })
        {
            using var content = Content(NewExport(startedAt).Export.ToByteArray());
            using var response = await client.PostAsync("/v1/traces", content);

            var result = ExportServiceResponse.Parser.ParseFrom(await response.Content.ReadAsByteArrayAsync());
            Assert.Equal(HttpStatusCode.OK, response.StatusCode);
            Assert.Equal(1, result.PartialSuccess.Rejected);
        }
    }

    [Fact]
    public async Task Days_past_the_retention_period_are_dropped_and_newer_ones_stay()
    {
        using var client = console.Host.CreateClient(Scopes.Ingest);
        var (old, oldId) = NewExport(DateTimeOffset.UtcNow.AddDays(-2));
        var (young, youngId) = NewExport(DateTimeOffset.UtcNow);
        await PostAsync(client, "/v1/traces", old.ToByteArray());
        await PostAsync(client, "/v1/traces", young.ToByteArray());
        await PostAsync(client, "/v1/logs", CreateLog(oldId, DateTimeOffset.UtcNow.AddDays(-2)).ToByteArray());
        using var ops = console.Host.CreateClient(Scopes.Ops);
        await Eventually.ReadAsync(
            () => ReadTraceAsync(ops, oldId, spans: 1),
            found => found.GetProperty("logs").GetArrayLength() > 0);
        await ReadTraceAsync(ops, youngId, spans: 1);

        var yesterday = DateOnly.FromDateTime(DateTime.UtcNow).AddDays(-1);
        await console.Host.Services.GetRequiredService<SpanStore>().PruneAsync(yesterday, default);

        using var gone = await ops.GetAsync($"/v1/traces/{oldId}");
        Assert.Equal(HttpStatusCode.NotFound, gone.StatusCode);
        await ReadTraceAsync(ops, youngId, spans: 1);
    }

    [Fact]
    public async Task Spans_of_a_new_day_are_stored_during_a_backup()
    {
        using var client = console.Host.CreateClient(Scopes.Admin);
        var yesterday = DateOnly.FromDateTime(DateTime.UtcNow).AddDays(-1);
        await console.Host.Services.GetRequiredService<SpanStore>().PruneAsync(yesterday, default);
        await using var backup = new NpgsqlConnection(console.Database.ConnectionString + ";Pooling=false");
        await backup.OpenAsync();
        await backup.ExecuteAsync("begin; lock table spans in access share mode");
        var (export, id) = NewExport(DateTimeOffset.UtcNow.AddDays(-2));
        await PostAsync(client, "/v1/traces", export.ToByteArray());
        Assert.Equal(1, (await ReadTraceAsync(client, id, spans: 1)).GetProperty("spans").GetArrayLength());
    }

    [Fact]
    public async Task A_console_prunes_by_itself_at_start()
    {
        using var client = console.Host.CreateClient(Scopes.Ingest);
        using var ops = console.Host.CreateClient(Scopes.Ops);
        var (old, oldId) = NewExport(DateTimeOffset.UtcNow.AddDays(-2));
        await PostAsync(client, "/v1/traces", old.ToByteArray());
        await ReadTraceAsync(ops, oldId, spans: 1);

        await using var second = await console.StartAsync(
            new Dictionary<string, string?> { ["Console:RetentionDays"] = "1" });

        await Eventually.BeTrueAsync(async () =>
        {
            using var response = await ops.GetAsync($"/v1/traces/{oldId}");
            return response.StatusCode == HttpStatusCode.NotFound;
        });
    }

    [Fact]
    public async Task Beyond_the_size_limit_the_oldest_day_is_deleted_unless_a_backup_reads_it()
    {
        using var client = console.Host.CreateClient(Scopes.Admin);
        var store = console.Host.Services.GetRequiredService<SpanStore>();
        var day = DateTimeOffset.UtcNow.AddDays(-2);
        var ((old, oldId), (young, youngId)) = (NewExport(day), NewExport(DateTimeOffset.UtcNow));
        await PostAsync(client, "/v1/traces", old.ToByteArray());
        await PostAsync(client, "/v1/traces", young.ToByteArray());
        await ReadTraceAsync(client, youngId, spans: 1);
        await using var backup = new NpgsqlConnection(console.Database.ConnectionString + ";Pooling=false");
        await backup.OpenAsync();
        await backup.ExecuteAsync(
            """
            insert into spans (
                trace_id, span_id, service, scope, name, kind, started_at, duration_us, status, attributes)
            select 'large', n, 's', 's', repeat('x', 1500), 1, @day, 1, 0, '{}' from generate_series(1, 30000) n
            """,
            new { day });

        Assert.Equal(0, await store.TrimAsync(100_000_000, default));
        await backup.ExecuteAsync("begin; lock table spans in access share mode");
        Assert.Equal(0, await store.TrimAsync(40_000_000, default));
        await backup.ExecuteAsync("commit");
        await Eventually.BeTrueAsync(async () =>
        {
            await store.TrimAsync(40_000_000, default);
            using var response = await client.GetAsync($"/v1/traces/{oldId}");
            return response.StatusCode == HttpStatusCode.NotFound;
        });
        await ReadTraceAsync(client, youngId, spans: 1);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_small_export_of_too_many_items_is_rejected(bool isJson)
    {
        using var client = console.Host.CreateClient(Scopes.Ingest);
        var export = NewExport(DateTimeOffset.UtcNow).Export;
        export.ResourceSpans[0].ScopeSpans[0].Spans.AddRange(Enumerable.Repeat(new Span(), 300_000));

        using HttpContent content =
            isJson ? new StringContent($"{export}", null, "application/json") : Content(export.ToByteArray());
        using var response = await client.PostAsync("/v1/traces", content);

        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, response.StatusCode);
        Assert.Contains("At most 262144 spans", await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Queue_overflow_is_dropped_and_reported()
    {
        await using var small = await console.StartAsync(new Dictionary<string, string?>
        {
            ["Console:QueueLength"] = "100",
        });
        using var client = small.CreateClient(Scopes.Ingest);
        var export = NewExport(DateTimeOffset.UtcNow).Export;
        var spans = export.ResourceSpans[0].ScopeSpans[0].Spans;
        for (var i = 0; i < 50_000; i++)
        {
            var span = spans[0].Clone();
            span.SpanId = ByteString.CopyFrom(BitConverter.GetBytes((long)i + 1));
            spans.Add(span);
        }

        using var content = Content(export.ToByteArray());
        using var response = await client.PostAsync("/v1/traces", content);

        var result = ExportServiceResponse.Parser.ParseFrom(await response.Content.ReadAsByteArrayAsync());
        Assert.InRange(result.PartialSuccess.Rejected, 1, 50_000);
    }

    [Theory]
    [InlineData("/v1/traces")]
    [InlineData("/v1/logs")]
    [InlineData("/v1/metrics")]
    public async Task Exports_need_a_key_with_the_scope(string path)
    {
        using var none = console.Host.CreateClient();
        using var wrong = console.Host.CreateClient();
        wrong.DefaultRequestHeaders.Add("X-Api-Key", "wrong");
        using var reader = console.Host.CreateClient(Scopes.Read);
        using var ingest = console.Host.CreateClient(Scopes.Ingest);

        Assert.Equal(HttpStatusCode.Unauthorized, await PostAsync(none, path, []));
        Assert.Equal(HttpStatusCode.Unauthorized, await PostAsync(wrong, path, []));
        Assert.Equal(HttpStatusCode.Forbidden, await PostAsync(reader, path, []));
        Assert.Equal(HttpStatusCode.OK, await PostAsync(ingest, path, []));
    }

    [Theory]
    [InlineData("/v1/traces")]
    [InlineData("/v1/logs")]
    [InlineData("/v1/metrics")]
    public async Task An_oversized_export_is_rejected_before_or_after_decompression(string path)
    {
        using var client = console.Host.CreateClient(Scopes.Ingest);
        var large = new byte[5 * 1_024 * 1_024];

        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, await PostAsync(client, path, large));
        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, await PostAsync(client, path, Zipped(large), "gzip"));
    }

    [Fact]
    public async Task A_body_that_is_not_otlp_is_rejected()
    {
        using var client = console.Host.CreateClient(Scopes.Ingest);

        Assert.Equal(HttpStatusCode.UnsupportedMediaType, await PostAsync(client, "/v1/traces", [], "br"));
        Assert.Equal(HttpStatusCode.BadRequest, await PostAsync(client, "/v1/traces", "no protobuf"u8.ToArray()));
        Assert.Equal(HttpStatusCode.BadRequest, await PostAsync(client, "/v1/traces", "no gzip"u8.ToArray(), "gzip"));
    }

    [Fact]
    public async Task Traces_are_read_with_scope_ops_only()
    {
        using var reader = console.Host.CreateClient(Scopes.Read);
        using var ops = console.Host.CreateClient(Scopes.Ops);
        using var forbidden = await reader.GetAsync("/v1/traces");
        using var malformed = await ops.GetAsync("/v1/traces/xyz");
        using var limit = await ops.GetAsync("/v1/traces?limit=1000");

        Assert.Equal(HttpStatusCode.Forbidden, forbidden.StatusCode);
        Assert.Equal(HttpStatusCode.BadRequest, malformed.StatusCode);
        Assert.Equal(HttpStatusCode.BadRequest, limit.StatusCode);
    }

    private FlushedAtEnd Exporting(string service) => new(Sdk.CreateTracerProviderBuilder()
        .SetSampler(new AlwaysOnSampler())
        .ConfigureResource(resource => resource.AddService(service))
        .AddSource(_shop.Name)
        .AddOtlpExporter(otlp => Configure(otlp, "v1/traces"))
        .Build());

    private void Configure(OtlpExporterOptions otlp, string path)
    {
        otlp.Endpoint = new Uri(console.Host.Address, path);
        otlp.Protocol = OtlpExportProtocol.HttpProtobuf;
        otlp.TimeoutMilliseconds = 60_000;
        otlp.Headers = $"x-api-key={ServiceHost.GetKey(Scopes.Ops)}";
    }

    private static async Task<JsonElement> ReadTraceAsync(HttpClient client, string traceId, int spans) =>
        await Eventually.ReadAsync(
            async () =>
            {
                using var response = await client.GetAsync($"/v1/traces/{traceId}");
                return await response.Content.ReadFromJsonAsync<JsonElement>();
            },
            trace => trace.TryGetProperty("spans", out var found) && found.GetArrayLength() == spans);

    private static async Task<string[]> FindAsync(HttpClient client, string query)
    {
        var found = await client.GetFromJsonAsync<JsonElement>($"/v1/traces?{query}");
        return [.. found.GetProperty("traces").EnumerateArray().Select(t => $"{t.GetProperty("traceId")}")];
    }

    private static IEnumerable<string?> Names(JsonElement trace, string spans) =>
        trace.GetProperty(spans).EnumerateArray().Select(span => span.GetProperty("name").GetString());

    private static async Task<HttpStatusCode> PostAsync(
        HttpClient client, string path, byte[] body, string? encoding = null)
    {
        using var content = Content(body, encoding);
        using var response = await client.PostAsync(path, content);
        return response.StatusCode;
    }

    private static ByteArrayContent Content(byte[] body, string? encoding = null)
    {
        var content = new ByteArrayContent(body);
        content.Headers.ContentType = new MediaTypeHeaderValue(MediaType);
        if (encoding is not null)
        {
            content.Headers.ContentEncoding.Add(encoding);
        }

        return content;
    }

    private static byte[] Zipped(byte[] body)
    {
        using var zipped = new MemoryStream();
        using (var gzip = new GZipStream(zipped, CompressionLevel.Fastest))
        {
            gzip.Write(body);
        }

        return zipped.ToArray();
    }

    private static (ExportTraceServiceRequest Export, string TraceId) NewExport(DateTimeOffset startedAt)
    {
        var traceId = Guid.NewGuid().ToByteArray();
        var span = new Span
        {
            TraceId = ByteString.CopyFrom(traceId),
            SpanId = ByteString.CopyFrom(traceId, 0, 8),
            Name = "by hand",
            StartTimeUnixNano = (ulong)startedAt.ToUnixTimeMilliseconds() * 1_000_000,
            EndTimeUnixNano = ((ulong)startedAt.ToUnixTimeMilliseconds() + 1) * 1_000_000,
        };
        var export = new ExportTraceServiceRequest
        {
            ResourceSpans = { new ResourceSpans { ScopeSpans = { new ScopeSpans { Spans = { span } } } } },
        };
        return (export, Convert.ToHexStringLower(traceId));
    }

    private static ExportLogsServiceRequest CreateLog(string traceId, DateTimeOffset at)
    {
        var log = new LogRecord
        {
            TraceId = ByteString.CopyFrom(Convert.FromHexString(traceId)),
            SeverityNumber = 17,
            TimeUnixNano = (ulong)at.ToUnixTimeMilliseconds() * 1_000_000,
            Body = new AnyValue { StringValue = "an error" },
        };
        return new ExportLogsServiceRequest
        {
            ResourceLogs = { new ResourceLogs { ScopeLogs = { new ScopeLogs { LogRecords = { log } } } } },
        };
    }

    private static string NewId() => Guid.NewGuid().ToString("N");

    // A disposed provider cancels its last export after five seconds.
    private sealed class FlushedAtEnd(TracerProvider provider) : IDisposable
    {
        public void Dispose()
        {
            provider.ForceFlush();
            provider.Dispose();
        }
    }
}
