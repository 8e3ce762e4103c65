using System.Globalization;
using System.IO.Compression;
using System.Text.Json;
using System.Text.Json.Nodes;
using Ecom.Console.Otlp.Wire;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Hosting.Telemetry;
using Ecom.Storage.Erasure;
using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Ecom.Console.Otlp;

/// <summary>
/// The endpoints that receive telemetry: OTLP over HTTP in protobuf or JSON, optionally gzipped, with an API key.
/// </summary>
internal static class OtlpEndpoints
{
    // The maximum size of an OTLP request after decompression, in bytes.
    private const int MaxBytes = 4 * 1_024 * 1_024;

    public const string ProtobufType = "application/x-protobuf";
    public const string JsonType = "application/json";

    public static void MapOtlp(this IEndpointRouteBuilder app)
    {
        app.MapPost("/v1/traces", ReceiveTraces)
            .AcceptsOtlp("""{"resourceSpans": []}""")
            .WithSummary("Receives spans over OTLP/HTTP in protobuf or JSON.")
            .WithDescription("The response reports the number of spans that could not be stored.");
        app.MapPost("/v1/logs", ReceiveLogs)
            .AcceptsOtlp("""{"resourceLogs": []}""")
            .WithSummary("Receives log records over OTLP/HTTP in protobuf or JSON.")
            .WithDescription("Only records that belong to a trace and have severity warning or higher are stored.");
        app.MapPost("/v1/metrics", ReceiveMetrics)
            .AcceptsOtlp("""{"resourceMetrics": []}""")
            .WithSummary("Accepts metrics and discards them.")
            .WithDescription("The console and Prometheus read the /metrics endpoint of each service instead.");
    }

    /// <summary>Returns whether a request is a telemetry export. Tracing these would create an endless loop.</summary>
    public static bool IsExport(HttpRequest request) =>
        HttpMethods.IsPost(request.Method)
        && request.Path.Value is "/v1/traces" or "/v1/logs" or "/v1/metrics";

    private static RouteHandlerBuilder AcceptsOtlp(this RouteHandlerBuilder route, string example) => route
        .WithOwnBodyLimit()
        .RequireScope(Scopes.Telemetry, Scopes.Ingest, Scopes.Ops)
        .WithBody<Stream>(ProtobufType)
        .WithBody<JsonElement>(JsonType, example)
        .Produces<Stream>(contentType: ProtobufType)
        .AddOpenApiOperationTransformer((operation, _, _) =>
        {
            operation.Responses!["200"].Content![JsonType] =
                new Microsoft.OpenApi.OpenApiMediaType { Schema = operation.RequestBody!.Content![JsonType].Schema };
            return OtlpErrors.DescribeAsync(operation);
        });

    private static async Task<IResult> ReceiveTraces(
        HttpRequest request,
        TelemetryWriter writer,
        ErasedIds ids,
        CancellationToken cancellation)
    {
        var (export, rejection) = await ReadAsync(request, ExportTraceServiceRequest.Parser, cancellation);
        if (export is null)
        {
            return rejection!;
        }

        HashCustomerIds(export, ids);
        var spans = OtlpDecoder.Spans(export, out var invalid);
        if (invalid > 0)
        {
            Telemetry.SpansDropped.Add(invalid, Telemetry.Reason("invalid"));
        }

        var rejected = invalid + writer.Enqueue(spans);
        return Respond(request, "rejectedSpans", rejected, "Spans were invalid, too old, in the future, or too many.");
    }

    // The services send hashes, and a shop's own programs send the ids.
    private static void HashCustomerIds(ExportTraceServiceRequest request, ErasedIds erased)
    {
        var ids = request.ResourceSpans
            .SelectMany(resource => resource.ScopeSpans).SelectMany(scope => scope.Spans)
            .SelectMany(span => span.Attributes)
            .Where(attribute => attribute is { Key: Masking.CustomerId, Value: not null })
            .SelectMany(attribute => attribute.Value.ArrayValue?.Values ?? [attribute.Value]);
        foreach (var id in ids)
        {
            var text = OtlpDecoder.PlainText(id);
            id.StringValue = text is "" ? ""
                : Masking.IsHash(text) ? text[Masking.HashPrefix.Length..]
                : erased.GetHash(text);
        }
    }

    private static async Task<IResult> ReceiveLogs(
        HttpRequest request, TelemetryWriter writer, CancellationToken cancellation)
    {
        var (export, rejection) = await ReadAsync(request, ExportLogsServiceRequest.Parser, cancellation);
        return export is null
            ? rejection!
            : Respond(request, "rejectedLogRecords", writer.Enqueue(OtlpDecoder.Logs(export)), "Too many log records.");
    }

    private static async Task<IResult> ReceiveMetrics(
        HttpRequest request, CancellationToken cancellation)
    {
        var (export, rejection) = await ReadAsync(request, Empty.Parser, cancellation);
        return export is null ? rejection! : Respond(request, "rejectedDataPoints", 0, "");
    }

    private static async Task<(T? Message, ProblemHttpResult? Problem)> ReadAsync<T>(
        HttpRequest request, MessageParser<T> parser, CancellationToken cancellation)
        where T : class, IMessage<T>, new()
    {
        var isJson = request.HasJsonContentType();
        if (!isJson && request.ContentType?.Split(';')[0].Trim() != ProtobufType)
        {
            return (null, Problem(StatusCodes.Status415UnsupportedMediaType, $"Send {ProtobufType} or {JsonType}."));
        }

        var encoding = request.Headers.ContentEncoding.ToString();
        if (encoding is not ("" or "identity" or "gzip"))
        {
            return (null, Problem(StatusCodes.Status415UnsupportedMediaType, "Send it uncompressed or as gzip."));
        }

        if (request.ContentLength > MaxBytes)
        {
            return (null, TooLarge());
        }

        try
        {
            await using var body = encoding == "gzip"
                ? new GZipStream(request.Body, CompressionMode.Decompress)
                : request.Body;
            using var buffer = new MemoryStream();
            if (!await CopyAsync(body, buffer, cancellation))
            {
                return (null, TooLarge());
            }

            var bytes = buffer.GetBuffer().AsSpan(0, (int)buffer.Length);
            var maxItems = MaxBytes / OtlpItems.MinBytes;
            var items = isJson
                ? OtlpItems.CountJson(bytes)
                : OtlpItems.CountProtobuf(buffer.GetBuffer(), bytes.Length, new T().Descriptor);
            if (items > maxItems)
            {
                return (null, Problem(
                    StatusCodes.Status413PayloadTooLarge,
                    $"At most {maxItems} spans, records and attributes; send smaller batches."));
            }

            return (isJson ? OtlpJson.Parse<T>(bytes) : parser.ParseFrom(bytes), null);
        }
        catch (Exception error) when (error is InvalidProtocolBufferException or InvalidDataException)
        {
            return (null, Problem(StatusCodes.Status400BadRequest, $"The body is not valid OTLP. {error.Message}"));
        }
    }

    // A few compressed bytes can expand to gigabytes, so the limit applies to the decompressed size.
    private static async Task<bool> CopyAsync(
        Stream from, MemoryStream to, CancellationToken cancellation)
    {
        var chunk = new byte[16_384];
        int read;
        while ((read = await from.ReadAsync(chunk, cancellation)) > 0)
        {
            if (to.Length + read > MaxBytes)
            {
                return false;
            }

            to.Write(chunk, 0, read);
        }

        return true;
    }

    private static IResult Respond(HttpRequest request, string jsonField, int rejected, string reason)
    {
        if (request.HasJsonContentType())
        {
            var partialSuccess = new JsonObject
            {
                [jsonField] = rejected.ToString(CultureInfo.InvariantCulture),
                ["errorMessage"] = reason,
            };
            return TypedResults.Json<object>(rejected > 0 ? new { partialSuccess } : new { }, contentType: JsonType);
        }

        var response = new ExportServiceResponse();
        if (rejected > 0)
        {
            response.PartialSuccess = new ExportPartialSuccess { Rejected = rejected, ErrorMessage = reason };
        }

        return TypedResults.Bytes(response.ToByteArray(), ProtobufType);
    }

    private static ProblemHttpResult TooLarge() => Problem(
        StatusCodes.Status413PayloadTooLarge, $"At most {MaxBytes} bytes after decompression; send smaller batches.");

    private static ProblemHttpResult Problem(int status, string detail) =>
        ApiErrors.Create(status, detail);
}
