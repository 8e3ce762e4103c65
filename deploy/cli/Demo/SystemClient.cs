using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Nodes;
using Ecom.Cli.Services;
using Microsoft.Extensions.Http.Resilience;
using Polly;

namespace Ecom.Cli.Demo;

/// <summary>Calls the services of the running system with the administrator key.</summary>
internal sealed class SystemClient : IDisposable
{
    private static readonly TimeSpan _timeout = TimeSpan.FromSeconds(20);

    // A rate-limited request was not executed, so it is safe to retry after Retry-After.
    private static readonly ResiliencePipeline<HttpResponseMessage> _rateLimitRetry =
        new ResiliencePipelineBuilder<HttpResponseMessage>()
            .AddRetry(new HttpRetryStrategyOptions
            {
                MaxRetryAttempts = 10,
                ShouldHandle = attempt =>
                    ValueTask.FromResult(attempt.Outcome.Result?.StatusCode == HttpStatusCode.TooManyRequests),
            })
            .Build();

    private readonly HttpClient _http =
        new(new ResilienceHandler(_rateLimitRetry) { InnerHandler = new HttpClientHandler() });

    /// <exception cref="SetupException">The installation's key is not known.</exception>
    public SystemClient(Installation installation)
    {
        Installation = installation;
        _http.DefaultRequestHeaders.Add("X-Api-Key", installation.GetKey());
    }

    public Installation Installation { get; }

    /// <summary>The request timeout.</summary>
    public TimeSpan Timeout { get => _http.Timeout; init => _http.Timeout = value; }

    public void Dispose() => _http.Dispose();

    /// <param name="service">Name of the service, for example "feature-store".</param>
    /// <param name="path">Path and query.</param>
    /// <param name="cancellation">Stops waiting.</param>
    /// <returns>Null if the service returns 404.</returns>
    /// <exception cref="SetupException">The service rejects the request or does not respond.</exception>
    public async Task<JsonNode?> GetAsync(string service, string path, CancellationToken cancellation)
    {
        using var response = await SendAsync(
            new HttpRequestMessage(HttpMethod.Get, Address(service, path)), cancellation);
        return response.StatusCode == HttpStatusCode.NotFound
            ? null
            : await ReadAsync<JsonNode>(response, cancellation);
    }

    /// <summary>Gets a resource that must exist.</summary>
    /// <exception cref="SetupException">The service rejects the request or does not respond.</exception>
    public async Task<T> GetAsync<T>(string service, string path, CancellationToken cancellation)
    {
        var address = Address(service, path);
        using var response = await SendAsync(new HttpRequestMessage(HttpMethod.Get, address), cancellation);
        return await ReadAsync<T>(response, cancellation) ?? throw new SetupException($"{address} returned no body.");
    }

    /// <exception cref="SetupException">The service rejects the request or does not respond.</exception>
    public Task<JsonNode?> PostAsync(string service, string path, object? body, CancellationToken cancellation) =>
        ChangeAsync(HttpMethod.Post, service, path, body, cancellation);

    /// <exception cref="SetupException">The service rejects the request or does not respond.</exception>
    public Task<JsonNode?> PutAsync(string service, string path, object? body, CancellationToken cancellation) =>
        ChangeAsync(HttpMethod.Put, service, path, body, cancellation);

    /// <summary>Returns a service's readiness report, even if it is not ready; null if it does not respond.</summary>
    public async Task<JsonNode?> TryReadHealthAsync(string service, CancellationToken cancellation)
    {
        try
        {
            using var response = await _http.GetAsync(Address(service, "/health/ready"), cancellation);
            return await response.Content.ReadFromJsonAsync<JsonNode>(cancellation);
        }
        catch (Exception exception) when (exception is HttpRequestException
            || (exception is TaskCanceledException && !cancellation.IsCancellationRequested))
        {
            return null;
        }
    }

    /// <summary>Returns whether a service reports that it is ready.</summary>
    public async Task<bool> IsReadyAsync(string service, CancellationToken cancellation) =>
        await TryGetAsync(service, "/health/ready?brief=true", cancellation) is not null;

    /// <summary>A GET that may fail.</summary>
    /// <returns>Null if the request fails or times out after 20 seconds.</returns>
    public Task<JsonNode?> TryGetAsync(string service, string path, CancellationToken cancellation) =>
        TrySendAsync(new HttpRequestMessage(HttpMethod.Get, Address(service, path)), cancellation);

    /// <summary>A POST that may fail.</summary>
    /// <returns>Null if the request fails or times out after 20 seconds.</returns>
    public Task<JsonNode?> TryPostAsync(string service, string path, object body, CancellationToken cancellation) =>
        TrySendAsync(
            new HttpRequestMessage(HttpMethod.Post, Address(service, path)) { Content = JsonContent.Create(body) },
            cancellation);

    /// <summary>Returns whether an exception means that a request received no response.</summary>
    public static bool IsNoResponse(Exception error, CancellationToken cancellation) =>
        error is HttpRequestException or IOException or JsonException
        || (error is OperationCanceledException && !cancellation.IsCancellationRequested);

    /// <summary>Returns the message of an error response.</summary>
    public static string DescribeProblem(JsonNode problem) =>
        problem["errors"] is JsonObject errors
            ? string.Join('\n', errors.Select(error => $"{error.Key}: {error.Value![0]}"))
            : $"{problem["detail"] ?? problem["title"]}";

    /// <summary>Creates a separate client for bulk requests, with the administrator key and without tracing.</summary>
    public HttpClient Connect()
    {
        var http = new HttpClient(new SocketsHttpHandler { ActivityHeadersPropagator = null });
        http.DefaultRequestHeaders.Add("X-Api-Key", _http.DefaultRequestHeaders.GetValues("X-Api-Key"));
        return http;
    }

    /// <summary>Returns the URL of a path on a service.</summary>
    public Uri Address(string service, string path = "") => Installation.GetAddress(service, path);

    private async Task<JsonNode?> TrySendAsync(HttpRequestMessage request, CancellationToken cancellation)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(_timeout);
        try
        {
            using var response = await _http.SendAsync(request, limit.Token);
            return response.IsSuccessStatusCode
                ? await response.Content.ReadFromJsonAsync<JsonNode>(limit.Token)
                : null;
        }
        catch (Exception exception) when (IsNoResponse(exception, cancellation))
        {
            return null;
        }
        finally
        {
            request.Dispose();
        }
    }

    private async Task<JsonNode?> ChangeAsync(
        HttpMethod method, string service, string path, object? body, CancellationToken cancellation)
    {
        var request = new HttpRequestMessage(method, Address(service, path))
        {
            Content = body is null ? null : JsonContent.Create(body),
        };
        using var response = await SendAsync(request, cancellation);
        return await ReadAsync<JsonNode>(response, cancellation);
    }

    private async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellation)
    {
        try
        {
            return await _http.SendAsync(request, cancellation);
        }
        catch (Exception failure) when (IsNoResponse(failure, cancellation))
        {
            throw new SetupException(
                $"{request.RequestUri} does not answer ({failure.Message}). See ./ecom status and ./ecom logs.",
                failure);
        }
    }

    private static async Task<T?> ReadAsync<T>(HttpResponseMessage response, CancellationToken cancellation)
    {
        if (!response.IsSuccessStatusCode)
        {
            var text = await response.Content.ReadAsStringAsync(cancellation);
            var start = text[..Math.Min(500, text.Length)];
            throw new SetupException(
                $"{response.RequestMessage?.RequestUri} says {(int)response.StatusCode}: {start}");
        }

        return await response.Content.ReadFromJsonAsync<T>(cancellation);
    }
}
