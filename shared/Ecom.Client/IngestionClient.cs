using System.Net;
using System.Text.Json;
using System.Text.Json.Serialization;
using Polly;

namespace Ecom.Client;

/// <summary>Sends events and products to the platform. This class is thread-safe.</summary>
/// <remarks>
/// Transient failures (408, 429, 502, 503, 504, connection errors and timeouts) are retried after the Retry-After
/// delay, or otherwise with exponential backoff. Message ids make retries idempotent. Configure the HttpClient with the
/// ingestion address and an <c>X-Api-Key</c> header with the ingest scope.
/// </remarks>
/// <param name="http">Client with base address and key.</param>
/// <param name="attempts">
/// The maximum number of attempts per request, at least 1. The default of 6 takes about half a minute.
/// </param>
/// <param name="clock">The clock for retry delays; null uses the system clock.</param>
public sealed class IngestionClient(HttpClient http, int attempts = 6, TimeProvider? clock = null)
{
    /// <summary>The maximum number of events or products in one request.</summary>
    public const int MaxBatchSize = 500;

    // The platform accepts 1 MB; the difference leaves room for the JSON envelope.
    private const int MaxBytes = 1_000_000;

    private static readonly TimeSpan _maxDelay = TimeSpan.FromSeconds(30);

    private static readonly JsonSerializerOptions _json = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    // The platform may have received a request that failed, but message ids make the retry safe.
    private readonly ResiliencePipeline<HttpResponseMessage> _retry =
        new ResiliencePipelineBuilder<HttpResponseMessage> { TimeProvider = clock }.AddRetry(new()
        {
            ShouldHandle = sent => new(sent.AttemptNumber + 1 < attempts && (sent.Outcome.Exception is { } error
                ? IsNetworkFailure(error, sent.Context.CancellationToken)
                : IsTransient(sent.Outcome.Result!.StatusCode))),
            MaxRetryAttempts = int.MaxValue,
            BackoffType = DelayBackoffType.Exponential,
            UseJitter = true,
            Delay = TimeSpan.FromMilliseconds(500),
            MaxDelay = _maxDelay,
            DelayGenerator = failed => new(failed.Outcome.Result is { } response
                ? EcomRequestException.RetryAfter(response, clock ?? TimeProvider.System, _maxDelay)
                : null),
        }).Build();

    /// <summary>Sends one event of any type.</summary>
    /// <exception cref="EcomRequestException">The request was rejected or could not be sent.</exception>
    public async Task<EventVerdict> SendAsync(ShopEvent shopEvent, CancellationToken cancellation = default) =>
        (await SendBatchAsync([shopEvent], cancellation))[0];

    /// <summary>Sends events in order, split into as many requests as their number and size require.</summary>
    /// <returns>One result per event, in order, including rejected events.</returns>
    /// <exception cref="EcomRequestException">
    /// A request was rejected or could not be sent. Events in earlier requests were processed; it is safe to send all
    /// of them again.
    /// </exception>
    public Task<IReadOnlyList<EventVerdict>> SendBatchAsync(
        IReadOnlyCollection<ShopEvent> events, CancellationToken cancellation = default) =>
        SendManyAsync(HttpMethod.Post, "v1/batch", "batch", events, cancellation);

    /// <summary>
    /// Sends products in as many requests as needed. An unchanged product is reported as a duplicate.
    /// </summary>
    /// <inheritdoc cref="SendBatchAsync"/>
    public Task<IReadOnlyList<EventVerdict>> PutProductsAsync(
        IReadOnlyCollection<CatalogueProduct> products, CancellationToken cancellation = default) =>
        SendManyAsync(
            HttpMethod.Put,
            "v1/products/bulk",
            "products",
            products.Select(product => product.ToRequest(_json)).ToArray(),
            cancellation);

    /// <summary>Sends stock levels, and leaves the products' other fields and locations unchanged.</summary>
    /// <inheritdoc cref="SendBatchAsync"/>
    public Task<IReadOnlyList<EventVerdict>> UpdateStockAsync(
        IReadOnlyCollection<StockUpdate> levels, CancellationToken cancellation = default) =>
        SendManyAsync(HttpMethod.Put, "v1/products/bulk", "products", levels, cancellation);

    private async Task<IReadOnlyList<EventVerdict>> SendManyAsync<T>(
        HttpMethod method, string path, string arrayName, IReadOnlyCollection<T> items, CancellationToken cancellation)
    {
        var results = new List<EventVerdict>(items.Count);
        foreach (var body in Pack(items, arrayName))
        {
            var response = await SendWithRetryAsync(method, path, body, cancellation);
            results.AddRange(response.Results);
        }

        return results;
    }

    private static IEnumerable<byte[]> Pack<T>(IReadOnlyCollection<T> items, string arrayName)
    {
        var packed = new List<byte[]>();
        var bytes = 0;
        foreach (var item in items.Select(item => JsonSerializer.SerializeToUtf8Bytes(item, _json)))
        {
            if (packed.Count == MaxBatchSize || (packed.Count > 0 && bytes + item.Length + 1 > MaxBytes))
            {
                yield return Wrap(packed, arrayName);
                packed.Clear();
                bytes = 0;
            }

            packed.Add(item);
            bytes += item.Length + 1;
        }

        if (packed.Count > 0)
        {
            yield return Wrap(packed, arrayName);
        }
    }

    private static byte[] Wrap(List<byte[]> items, string arrayName)
    {
        using var buffer = new MemoryStream();
        using var writer = new Utf8JsonWriter(buffer);
        writer.WriteStartObject();
        writer.WriteStartArray(arrayName);
        foreach (var item in items)
        {
            writer.WriteRawValue(item, skipInputValidation: true);
        }

        writer.WriteEndArray();
        writer.WriteEndObject();
        writer.Flush();
        return buffer.ToArray();
    }

    private async Task<BatchResponse> SendWithRetryAsync(
        HttpMethod method, string path, byte[] body, CancellationToken cancellation)
    {
        try
        {
            using var response = await _retry.ExecuteAsync(SendOnceAsync, cancellation);
            return !response.IsSuccessStatusCode
                ? throw await EcomRequestException.FromResponseAsync(response, cancellation)
                : await response.Content.ReadFromJsonAsync<BatchResponse>(_json, cancellation)
                    ?? throw new EcomRequestException((int)response.StatusCode, "The response is empty", null);
        }
        catch (Exception error) when (IsNetworkFailure(error, cancellation))
        {
            throw new EcomRequestException(0, "The platform cannot be reached", error.Message, error);
        }

        async ValueTask<HttpResponseMessage> SendOnceAsync(CancellationToken token)
        {
            using var request = new HttpRequestMessage(method, path) { Content = new ByteArrayContent(body) };
            request.Content.Headers.ContentType = new("application/json");
            return await http.SendAsync(request, token);
        }
    }

    // An HttpClient timeout surfaces as a cancellation that the caller did not request.
    private static bool IsNetworkFailure(Exception error, CancellationToken cancellation) =>
        error is HttpRequestException || (error is TaskCanceledException && !cancellation.IsCancellationRequested);

    private static bool IsTransient(HttpStatusCode status) => status is
        HttpStatusCode.TooManyRequests or HttpStatusCode.BadGateway or HttpStatusCode.ServiceUnavailable
        or HttpStatusCode.GatewayTimeout or HttpStatusCode.RequestTimeout;

    private sealed record BatchResponse(IReadOnlyList<EventVerdict> Results);
}
