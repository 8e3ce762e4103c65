using System.IO.Compression;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using Ecom.Testing;

namespace Ecom.IntegrationTests.Ingestion;

/// <summary>A request exactly as a library or a page sends it.</summary>
public sealed record SentRequest(string Path, string Body)
{
    public string? ContentType { get; init; } = "application/json";

    /// <summary>gzip, deflate, zstd or br.</summary>
    public string? Compression { get; init; }

    /// <summary>The user name of HTTP Basic.</summary>
    public string? User { get; init; }

    public IReadOnlyDictionary<string, string> Headers { get; init; } = new Dictionary<string, string>();

    public HttpMethod Method { get; init; } = HttpMethod.Post;

    /// <summary>Gets the body as it is sent, after compression.</summary>
    public byte[] Bytes => Compression is null ? Encoding.UTF8.GetBytes(Body) : Compress(Body, Compression);

    public static string Basic(string key) => Convert.ToBase64String(Encoding.UTF8.GetBytes(key + ":"));

    public Task<Reply> ToAsync(ServiceHost service) => ToAsync(service, Bytes);

    public async Task<Reply> ToAsync(ServiceHost service, byte[] body)
    {
        using var client = service.CreateClient();
        using var request = new HttpRequestMessage(Method, Path);
        if (Method == HttpMethod.Post)
        {
            request.Content = new ByteArrayContent(body);
            request.Content.Headers.ContentType = ContentType is null ? null : MediaTypeHeaderValue.Parse(ContentType);
            if (Compression is not null)
            {
                request.Content.Headers.ContentEncoding.Add(Compression);
            }
        }

        if (User is not null)
        {
            request.Headers.Authorization = new AuthenticationHeaderValue("Basic", Basic(User));
        }

        foreach (var (name, value) in Headers)
        {
            request.Headers.TryAddWithoutValidation(name, value);
        }

        using var response = await client.SendAsync(request);
        var text = await response.Content.ReadAsStringAsync();
        return new Reply(
            (int)response.StatusCode, response.Content.Headers.ContentType?.MediaType, response.Headers,
            text.Length == 0 ? default : JsonElement.Parse(text));
    }

    private static byte[] Compress(string text, string how)
    {
        using var compressed = new MemoryStream();
        using (Stream stream = how switch
        {
            "gzip" => new GZipStream(compressed, CompressionLevel.Fastest),
            "deflate" => new ZLibStream(compressed, CompressionLevel.Fastest),
            "zstd" => new ZstandardStream(compressed, CompressionLevel.Fastest),
            _ => new BrotliStream(compressed, CompressionLevel.Fastest),
        })
        {
            stream.Write(Encoding.UTF8.GetBytes(text));
        }

        return compressed.ToArray();
    }
}
