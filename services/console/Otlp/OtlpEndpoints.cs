using System.IO.Compression;
using Ecom.Console.Otlp.Wire;
using Ecom.Hosting.Http;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Google.Protobuf;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.Options;

namespace Ecom.Console.Otlp;

/// <summary>
/// The endpoints that receive telemetry: OTLP over HTTP in binary protobuf, optionally gzipped, with an API key.
/// </summary>
internal static class OtlpEndpoints
{
    private const string MediaType = "application/x-protobuf";

    public static void MapOtlp(this IEndpointRouteBuilder app)
    {
        app.MapPost("/v1/traces", ReceiveTraces)
            .WithOwnBodyLimit()
            .RequireScope(Scopes.Telemetry, Scopes.Ingest, Scopes.Ops)
            .WithName(nameof(ReceiveTraces))
            .WithBody<Stream>(MediaType)
            .Produces<Stream>(contentType: MediaType)
            .WithSummary("Receives spans over OTLP/HTTP in protobuf.")
            .WithDescription("The response reports the number of spans that could not be stored.");
        app.MapPost("/v1/logs", ReceiveLogs)
            .WithOwnBodyLimit()
            .RequireScope(Scopes.Telemetry, Scopes.Ingest, Scopes.Ops)
            .WithName(nameof(ReceiveLogs))
            .WithBody<Stream>(MediaType)
            .Produces<Stream>(contentType: MediaType)
            .WithSummary("Receives log records over OTLP/HTTP in protobuf.")
            .WithDescription("Only records that belong to a trace and have severity warning or higher are stored.");
        app.MapPost("/v1/metrics", ReceiveMetrics)
            .WithOwnBodyLimit()
            .RequireScope(Scopes.Telemetry, Scopes.Ingest, Scopes.Ops)
            .WithName(nameof(ReceiveMetrics))
            .WithBody<Stream>(MediaType)
            .Produces<Stream>(contentType: MediaType)
            .WithSummary("Accepts metrics and discards them.")
            .WithDescription("The console and Prometheus read the /metrics endpoint of each service instead.");
    }

    /// <summary>Returns whether a request is a telemetry export. Tracing these would create an endless loop.</summary>
    public static bool IsExport(HttpRequest request) =>
        HttpMethods.IsPost(request.Method)
        && request.Path.Value is "/v1/traces" or "/v1/logs" or "/v1/metrics";

    private static async Task<IResult> ReceiveTraces(
        HttpRequest request, TelemetryWriter writer, IOptions<ConsoleOptions> options, CancellationToken cancellation)
    {
        var (export, rejection) = await ReadAsync(
            request, ExportTraceServiceRequest.Parser, options.Value.MaxOtlpBytes, cancellation);
        if (export is null)
        {
            return rejection!;
        }

        var spans = OtlpDecoder.Spans(export, out var invalid);
        if (invalid > 0)
        {
            Telemetry.SpansDropped.Add(invalid, Telemetry.Reason("invalid"));
        }

        return Respond(invalid + writer.Enqueue(spans), "Spans were invalid, too old, in the future, or too many.");
    }

    private static async Task<IResult> ReceiveLogs(
        HttpRequest request, TelemetryWriter writer, IOptions<ConsoleOptions> options, CancellationToken cancellation)
    {
        var (export, rejection) = await ReadAsync(
            request, ExportLogsServiceRequest.Parser, options.Value.MaxOtlpBytes, cancellation);
        return export is null
            ? rejection!
            : Respond(writer.Enqueue(OtlpDecoder.Logs(export)), "More log records than can be written.");
    }

    private static async Task<IResult> ReceiveMetrics(
        HttpRequest request, IOptions<ConsoleOptions> options, CancellationToken cancellation)
    {
        var (export, rejection) = await ReadAsync(
            request, ExportMetricsServiceRequest.Parser, options.Value.MaxOtlpBytes, cancellation);
        return export is null ? rejection! : Respond(0, "");
    }

    private static async Task<(T? Message, ProblemHttpResult? Problem)> ReadAsync<T>(
        HttpRequest request, MessageParser<T> parser, int maxBytes, CancellationToken cancellation)
        where T : class, IMessage<T>
    {
        if (request.ContentType?.Split(';')[0].Trim() != MediaType)
        {
            return (null, Problem(StatusCodes.Status415UnsupportedMediaType, $"Send {MediaType}."));
        }

        var encoding = request.Headers.ContentEncoding.ToString();
        if (encoding is not ("" or "identity" or "gzip"))
        {
            return (null, Problem(StatusCodes.Status415UnsupportedMediaType, "Send it uncompressed or as gzip."));
        }

        if (request.ContentLength > maxBytes)
        {
            return (null, TooLarge(maxBytes));
        }

        try
        {
            await using var body = encoding == "gzip"
                ? new GZipStream(request.Body, CompressionMode.Decompress)
                : request.Body;
            using var buffer = new MemoryStream();
            return await CopyAsync(body, buffer, maxBytes, cancellation)
                ? (parser.ParseFrom(buffer.GetBuffer(), 0, (int)buffer.Length), null)
                : (null, TooLarge(maxBytes));
        }
        catch (Exception error) when (error is InvalidProtocolBufferException or InvalidDataException)
        {
            return (null, Problem(StatusCodes.Status400BadRequest, "The body is not an OTLP message."));
        }
    }

    // A few compressed bytes can expand to gigabytes, so the limit applies to the decompressed size.
    private static async Task<bool> CopyAsync(
        Stream from, MemoryStream to, int maxBytes, CancellationToken cancellation)
    {
        var chunk = new byte[16_384];
        int read;
        while ((read = await from.ReadAsync(chunk, cancellation)) > 0)
        {
            if (to.Length + read > maxBytes)
            {
                return false;
            }

            to.Write(chunk, 0, read);
        }

        return true;
    }

    private static FileContentHttpResult Respond(int rejected, string reason)
    {
        var response = new ExportServiceResponse();
        if (rejected > 0)
        {
            response.PartialSuccess = new ExportPartialSuccess { Rejected = rejected, ErrorMessage = reason };
        }

        return TypedResults.Bytes(response.ToByteArray(), MediaType);
    }

    private static ProblemHttpResult TooLarge(int maxBytes) => Problem(
        StatusCodes.Status413PayloadTooLarge, $"At most {maxBytes} bytes after decompression; send smaller batches.");

    private static ProblemHttpResult Problem(int status, string detail) =>
        TypedResults.Problem(detail: detail, statusCode: status);
}
