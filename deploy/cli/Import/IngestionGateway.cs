using System.Buffers;
using System.Net;
using System.Net.Http.Headers;
using System.Text.Json;
using Ecom.Cli.Services;
using Ecom.Import.Sending;
using Polly;

namespace Ecom.Cli.Import;

/// <summary>Sends requests and prepared events to ingestion, with retries that honour Retry-After.</summary>
/// <remarks>The events are already serialized. The typed client would parse and serialize each of them again.</remarks>
internal sealed class IngestionGateway(HttpClient http, TimeProvider time)
{
    private const int MaxAttempts = 20;
    private static readonly TimeSpan _maxDelay = TimeSpan.FromSeconds(30);
    private static readonly MediaTypeHeaderValue _json = new("application/json");

    private readonly ResiliencePipeline<HttpResponseMessage> _retry =
        new ResiliencePipelineBuilder<HttpResponseMessage> { TimeProvider = time }.AddRetry(new()
        {
            ShouldHandle = sent => new(sent.Outcome.Exception is { } error
                ? IsNetworkFailure(error, sent.Context.CancellationToken) && !HttpFailure.IsTls(error)
                : IsTransient(sent.Outcome.Result!)),
            MaxRetryAttempts = MaxAttempts - 1,
            BackoffType = DelayBackoffType.Exponential,
            Delay = TimeSpan.FromMilliseconds(250),
            MaxDelay = _maxDelay,
            DelayGenerator = failed => new(failed.Outcome.Result?.Headers.RetryAfter is { } after
                ? TimeSpan.FromMilliseconds(Math.Clamp(
                    (after.Delta ?? (after.Date!.Value - time.GetUtcNow())).TotalMilliseconds,
                    50,
                    _maxDelay.TotalMilliseconds))
                : null),
        }).Build();

    /// <summary>Creates a gateway for the service at an address.</summary>
    public static IngestionGateway Connect(Uri address, string key, TimeProvider time)
    {
        // A minute is far longer than one batch takes to process.
        var http = new HttpClient { BaseAddress = address, Timeout = TimeSpan.FromMinutes(1) };
        http.DefaultRequestHeaders.Add("X-Api-Key", key);
        return new IngestionGateway(http, time);
    }

    /// <summary>Sends one batch to <c>POST /v1/batch</c>.</summary>
    /// <returns>The results in the order of the events.</returns>
    public Task<IReadOnlyList<ItemResult>> SendEventsAsync(
        IEnumerable<ReadOnlyMemory<byte>> events, CancellationToken cancellation) =>
        SendBatchAsync(HttpMethod.Post, "v1/batch", "batch", [.. events], cancellation);

    /// <summary>Sends one batch to <c>PUT /v1/products/bulk</c>.</summary>
    /// <returns>The results in the order of the products.</returns>
    public Task<IReadOnlyList<ItemResult>> PutProductsAsync(
        IEnumerable<ReadOnlyMemory<byte>> products, CancellationToken cancellation) =>
        SendBatchAsync(HttpMethod.Put, "v1/products/bulk", "products", [.. products], cancellation);

    /// <summary>Sends a request and returns its response, if any. The body is created again for each attempt.</summary>
    /// <exception cref="SetupException">Ingestion rejects the request or does not respond.</exception>
    public async Task<T> SendAsync<T>(
        HttpMethod method, string path, Func<HttpContent?> createBody, CancellationToken cancellation)
    {
        try
        {
            using var response = await _retry.ExecuteAsync(SendOnceAsync, cancellation);
            return !response.IsSuccessStatusCode
                ? throw new SetupException(
                    Describe(IsTransient(response), await HttpFailure.DescribeAsync(response, cancellation)))
                : response.StatusCode == HttpStatusCode.NoContent ? default!
                : await ReadAsync<T>(response, cancellation);
        }
        catch (Exception error) when (IsNetworkFailure(error, cancellation))
        {
            throw new SetupException(Describe(!HttpFailure.IsTls(error), HttpFailure.Describe(error)), error);
        }

        string Describe(bool wasRetried, string problem) =>
            $"{(wasRetried ? $"After {MaxAttempts} attempts, " : "")}{http.BaseAddress}{path} {problem}";

        async ValueTask<HttpResponseMessage> SendOnceAsync(CancellationToken token)
        {
            using var request = new HttpRequestMessage(method, path) { Content = createBody() };
            return await http.SendAsync(request, token);
        }
    }

    private static bool IsTransient(HttpResponseMessage reply) => (int)reply.StatusCode is 429 or 502 or 503 or 504;

    private static bool IsNetworkFailure(Exception error, CancellationToken cancellation) =>
        error is HttpRequestException or IOException
        || (error is TaskCanceledException && !cancellation.IsCancellationRequested);

    private ReadOnlyMemoryContent Body(string array, ReadOnlyMemory<byte>[] items)
    {
        var body = new ArrayBufferWriter<byte>();
        using var json = new Utf8JsonWriter(body);
        json.WriteStartObject();
        json.WriteString("sentAt", $"{time.GetUtcNow().UtcDateTime:O}");
        json.WriteStartArray(array);
        Array.ForEach(items, item => json.WriteRawValue(item.Span, skipInputValidation: true));
        json.WriteEndArray();
        json.WriteEndObject();
        json.Flush();
        return new(body.WrittenMemory) { Headers = { ContentType = _json } };
    }

    private async Task<IReadOnlyList<ItemResult>> SendBatchAsync(
        HttpMethod method, string path, string array, ReadOnlyMemory<byte>[] items, CancellationToken cancellation)
    {
        var results = (await SendAsync<BatchResponse>(method, path, () => Body(array, items), cancellation)).Results;
        return results.Count == items.Length
            ? results
            : throw new SetupException($"{http.BaseAddress} gave {results.Count} results for {items.Length} events.");
    }

    private async Task<T> ReadAsync<T>(HttpResponseMessage response, CancellationToken cancellation)
    {
        try
        {
            var body = await response.Content.ReadAsByteArrayAsync(cancellation);
            return JsonSerializer.Deserialize<T>(body, JsonSerializerOptions.Web) ?? throw new JsonException();
        }
        catch (JsonException exception)
        {
            throw new SetupException($"{http.BaseAddress} does not respond like the ingestion service.", exception);
        }
    }

    private sealed record BatchResponse
    {
        public IReadOnlyList<ItemResult> Results { get; init; } = [];
    }
}
