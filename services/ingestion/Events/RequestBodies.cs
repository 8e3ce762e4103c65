using System.Buffers;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.RequestDecompression;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Primitives;

namespace Ecom.Ingestion.Events;

/// <summary>Reads and decompresses a request's body into memory, with limits on time and decompressed size.</summary>
internal sealed class RequestBodies(IOptions<IngestionOptions> options, IRequestDecompressionProvider compressions)
{
    /// <summary>Returns the body as UTF-8, or the problem that rejects it.</summary>
    public async Task<(ReadOnlyMemory<byte> Body, ProblemHttpResult? Problem)> ReadAsync(
        HttpContext context, CancellationToken cancellation)
    {
        var encoding = context.Request.Headers.ContentEncoding;
        if (encoding.Count > 0 && !Decompress(context, encoding))
        {
            return (default, IngestionProblems.UnknownCompression(context, encoding.ToString()));
        }

        try
        {
            var (body, problem) = await ReadRawAsync(context, IngestionOptions.MaxBatchBytes, cancellation);
            return problem is null ? Decode(body) : (default, problem);
        }
        catch (InvalidDataException)
        {
            return (default, IngestionProblems.Malformed($"The body is not {encoding}, as Content-Encoding says."));
        }
    }

    /// <summary>Returns the body's bytes unchanged, or the problem that rejects it.</summary>
    public async Task<(ReadOnlyMemory<byte> Body, ProblemHttpResult? Problem)> ReadRawAsync(
        HttpContext context, int limit, CancellationToken cancellation)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        timeout.CancelAfter(options.Value.BodyTimeout);
        try
        {
            return await ReadAsync(context.Request, limit, timeout.Token) is { } body
                ? (body, null)
                : (default, IngestionProblems.TooLarge($"A request holds at most {limit} bytes, decompressed."));
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            return (default, IngestionProblems.TooSlow(context, options.Value.BodyTimeout));
        }
    }

    private bool Decompress(HttpContext context, StringValues encoding)
    {
        if (compressions.GetDecompressionStream(context) is { } stream)
        {
            context.Response.RegisterForDisposeAsync(stream);
            context.Request.Body = stream;
            return true;
        }

        return encoding is ["identity"];
    }

    private static async Task<ReadOnlyMemory<byte>?> ReadAsync(
        HttpRequest request, int limit, CancellationToken cancellation)
    {
        if (request.ContentLength > limit)
        {
            return null;
        }

        while (true)
        {
            var read = await request.BodyReader.ReadAsync(cancellation);
            if (read.Buffer.Length > limit)
            {
                request.BodyReader.AdvanceTo(read.Buffer.End);
                return null;
            }

            if (read.IsCompleted)
            {
                // The server can drain the rest of a body only after the pending read is completed.
                var body = read.Buffer.ToArray();
                request.BodyReader.AdvanceTo(read.Buffer.End);
                return body;
            }

            request.BodyReader.AdvanceTo(read.Buffer.Start, read.Buffer.End);
        }
    }

    // RFC 8259, 8.1: JSON is sent as UTF-8, and a leading byte order mark may be ignored.
    private static (ReadOnlyMemory<byte> Body, ProblemHttpResult? Problem) Decode(ReadOnlyMemory<byte> body) =>
        body.Span switch
        {
            [0xEF, 0xBB, 0xBF, ..] => (body[3..], null),
            [0xFF, 0xFE, ..] or [0xFE, 0xFF, ..] or [0, _, ..] or [_, 0, ..] => (
                default, IngestionProblems.Malformed("The body is UTF-16 or UTF-32. Send JSON as UTF-8.")),
            _ => (body, null),
        };
}
