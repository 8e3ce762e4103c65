using System.Text.Json.Nodes;
using Ecom.Hosting.Keys;
using Ecom.Testing;
using Google.Protobuf;
using Xunit;

namespace Ecom.IntegrationTests.Console;

/// <summary>Tests OTLP's JSON encoding and its format of errors.</summary>
[Collection(nameof(ConsoleFixture))]
public sealed class OtlpJsonTests(ConsoleFixture console)
{
    private const string Json = "application/json";
    private const string Protobuf = "application/x-protobuf";

    [Fact]
    public async Task Spans_and_logs_are_stored_with_their_hexadecimal_ids()
    {
        var (id, now) = (Guid.NewGuid().ToString("N"), DateTimeOffset.UtcNow.ToUnixTimeSeconds());
        var spans = $$"""
            {"resourceSpans": [{"future": [{}], "scopeSpans": [{"spans": [
              {"traceId": "{{id.ToUpperInvariant()}}", "spanId": "00F067AA0BA902B7", "parentSpanId": "53995c3f42cd8ad8",
               "name": "checkout", "kind": 2, "startTimeUnixNano": "{{now}}000000000",
               "endTimeUnixNano": {{now}}500000000, "status": {"code": 2},
               "links": [{"traceId": "4bf92f3577b34da6a3ce929d0e0e4736", "spanId": "b7ad6b7169203331"}],
               "attributes": [{"value": {"intValue": "3"}, "key": "lines"}]},
              {"name": "without ids", "parentSpanId": ""}]}]}]}
            """;
        var logs = $$"""
            {"resourceLogs": [{"scopeLogs": [{"logRecords": [{"traceId": "{{id}}", "severityNumber": 17,
              "body": {"stringValue": "Größe fehlt"}, "timeUnixNano": "{{now}}000000000"}]}]}]}
            """;

        Assert.Equal("1", (string?)(await ExportAsync("traces", spans))["partialSuccess"]!["rejectedSpans"]);
        Assert.Empty(await ExportAsync("logs", logs));
        Assert.Empty(await ExportAsync("metrics", """{"resourceMetrics": [{"scopeMetrics": []}]}"""));

        using var ops = console.Host.CreateClient(Scopes.Ops);
        var trace = await Eventually.ReadAsync(
            async () => (await (await ops.GetAsync($"/v1/traces/{id}")).Content.ReadFromJsonAsync<JsonNode>())!,
            found => found["logs"] is JsonArray { Count: 1 } && found["spans"] is JsonArray { Count: 1 });
        var span = trace["spans"]![0]!;
        Assert.Equal(
            "00f067aa0ba902b7 53995c3f42cd8ad8 server error 3",
            $"{span["spanId"]} {span["parentId"]} {span["kind"]} {span["status"]} {span["attributes"]!["lines"]}");
        Assert.Contains("b7ad6b7169203331", span.ToJsonString(), StringComparison.Ordinal);
        Assert.Equal("Größe fehlt", (string?)trace["logs"]![0]!["body"]);
    }

    [Theory]
    [InlineData(Json, null, "{}", 401, "valid key")]
    [InlineData(Protobuf, null, "", 401, "valid key")]
    [InlineData(Json, Scopes.Read, "{}", 403, "scope telemetry")]
    [InlineData(Protobuf, Scopes.Telemetry, "no protobuf", 400, "not valid OTLP")]
    [InlineData(Json, Scopes.Telemetry, "", 400, "not valid OTLP")]
    [InlineData(Json, Scopes.Telemetry, """{"resourceSpans": [""", 400, "not valid OTLP")]
    [InlineData(Json, Scopes.Telemetry, """{"resourceSpans": [null]}""", 400, "not valid OTLP")]
    [InlineData(
        Json, Scopes.Telemetry, """{"resourceSpans":[{"scopeSpans":[{"spans":[{"spanId":"zzzz"}]}]}]}""", 400, "hex")]
    [InlineData("text/plain", Scopes.Telemetry, "", 415, Json)]
    public async Task An_error_is_a_status_message_in_the_encoding_of_the_request(
        string type, string? scope, string body, int status, string reason)
    {
        using var response = await PostAsync("traces", body, type, scope);

        var bytes = await response.Content.ReadAsByteArrayAsync();
        Assert.Equal(status, (int)response.StatusCode);
        Assert.Equal(type == Json ? Json : Protobuf, response.Content.Headers.ContentType?.ToString());
        var message = type == Json ? (string?)JsonNode.Parse(bytes)!["message"] : ReadMessage(bytes);
        Assert.Contains(reason, message, StringComparison.Ordinal);
    }

    private static string ReadMessage(byte[] status)
    {
        using var input = new CodedInputStream(status);
        Assert.Equal(WireFormat.MakeTag(2, WireFormat.WireType.LengthDelimited), input.ReadTag());
        return input.ReadString();
    }

    private async Task<JsonObject> ExportAsync(string signal, string body)
    {
        using var response = await PostAsync(signal, body, Json, Scopes.Telemetry);
        return (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonObject>())!;
    }

    private async Task<HttpResponseMessage> PostAsync(string signal, string body, string type, string? scope)
    {
        using var client = console.Host.CreateClient(scope);
        using var content = new StringContent(body, null, type);
        return await client.PostAsync($"/v1/{signal}", content);
    }
}
