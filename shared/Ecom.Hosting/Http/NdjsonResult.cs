using System.Buffers;
using System.Text.Json;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Json;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Ecom.Hosting.Http;

/// <summary>Streams rows as they arrive, one JSON object per line (application/x-ndjson).</summary>
/// <param name="rows">The rows. Rows typed as <c>object</c> are serialized by their runtime type.</param>
public sealed class NdjsonResult<T>(IAsyncEnumerable<T> rows) : IResult
{
    private const int FlushBytes = 64 * 1024;
    private static readonly byte[] _newline = [(byte)'\n'];

    /// <summary>Writes the rows. The connection is aborted if reading them fails midway.</summary>
    public async Task ExecuteAsync(HttpContext httpContext)
    {
        var options = httpContext.RequestServices.GetRequiredService<IOptions<JsonOptions>>().Value.SerializerOptions;
        var writer = httpContext.Response.BodyWriter;
        httpContext.Response.ContentType = "application/x-ndjson";
        await foreach (var row in rows.WithCancellation(httpContext.RequestAborted))
        {
            using (var json = new Utf8JsonWriter(writer))
            {
                JsonSerializer.Serialize(json, row, options);
            }

            writer.Write(_newline);
            if (writer.UnflushedBytes > FlushBytes)
            {
                await writer.FlushAsync(httpContext.RequestAborted);
            }
        }

        await writer.FlushAsync(httpContext.RequestAborted);
    }
}
