using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Ecom.Cli.Services;
using Microsoft.Extensions.Http.Resilience;
using Polly;

namespace Ecom.Cli.Demo;

/// <summary>Calls the services of an installation with the administrator key.</summary>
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

    // Reads are retried, so that a long wait survives the restart of one replica.
    private static readonly ResiliencePipeline<HttpResponseMessage> _readRetry =
        new ResiliencePipelineBuilder<HttpResponseMessage>()
            .AddRetry(new HttpRetryStrategyOptions
            {
                Delay = TimeSpan.FromMilliseconds(200),
                ShouldRetryAfterHeader = false,
                ShouldHandle = attempt => ValueTask.FromResult(
                    (int?)attempt.Outcome.Result?.StatusCode is 502 or 503 or 504
                    || (attempt.Outcome.Exception?.InnerException is HttpRequestException error
                        && !HttpFailure.IsTls(error))),
            })
            .Build();

    private readonly HttpClient _http =
        new(new ResilienceHandler(_rateLimitRetry) { InnerHandler = CreateHandler() });

    /// <param name="installation">The system to call.</param>
    /// <param name="key">The API key; null for the admin key.</param>
    /// <exception cref="SetupException">The installation's key is not known.</exception>
    public SystemClient(Installation installation, string? key = null)
    {
        Installation = installation;
        _http.DefaultRequestHeaders.Add("X-Api-Key", key ?? installation.GetKey());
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
        using var response = await GetResponseAsync(Address(service, path), cancellation);
        return response.StatusCode == HttpStatusCode.NotFound && !HttpFailure.IsForeign(response)
            ? null
            : await ServiceRequests.ReadAsync<JsonNode>(response, Installation, cancellation);
    }

    /// <summary>Gets a resource that must exist.</summary>
    /// <exception cref="SetupException">The service rejects the request or does not respond.</exception>
    public async Task<T> GetAsync<T>(string service, string path, CancellationToken cancellation)
    {
        using var response = await GetResponseAsync(Address(service, path), cancellation);
        return await ServiceRequests.ReadAsync<T>(response, Installation, cancellation);
    }

    /// <exception cref="SetupException">The service rejects the request or does not respond.</exception>
    public Task<JsonNode?> PostAsync(string service, string path, object? body, CancellationToken cancellation) =>
        ChangeAsync(HttpMethod.Post, service, path, body, cancellation);

    /// <exception cref="SetupException">The service rejects the request or does not respond.</exception>
    public Task<JsonNode?> PutAsync(string service, string path, object? body, CancellationToken cancellation) =>
        ChangeAsync(HttpMethod.Put, service, path, body, cancellation);

    /// <summary>Returns a service's readiness report, even if it is not ready; null if it does not respond.</summary>
    public Task<JsonNode?> TryReadHealthAsync(string service, CancellationToken cancellation) =>
        ServiceBacklog.TryReadReplicaAsync(_http, Address(service, "/health/ready"), cancellation);

    /// <summary>Returns the readiness report of a replica that has a backlog, if there is one.</summary>
    public Task<JsonNode?> TryReadBacklogAsync(string service, CancellationToken cancellation) =>
        ServiceBacklog.ReadAsync(_http, Address(service, "/health/ready"), cancellation);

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

    /// <summary>Sends a body as JSON, unless it is <see cref="HttpContent"/>.</summary>
    /// <exception cref="SetupException">The service rejects the request or does not respond.</exception>
    public async Task<JsonNode?> ChangeAsync(
        HttpMethod method, string service, string path, object? body, CancellationToken cancellation)
    {
        using var request = new HttpRequestMessage(method, Address(service, path));
        request.Content = body is null ? null : body as HttpContent ?? JsonContent.Create(body);
        using var response = await ServiceRequests.SendAsync(_http, request, Installation, cancellation);
        return await ServiceRequests.ReadAsync<JsonNode>(response, Installation, cancellation);
    }

    private ValueTask<HttpResponseMessage> GetResponseAsync(Uri address, CancellationToken cancellation) =>
        _readRetry.ExecuteAsync(
            async token =>
            {
                using var request = new HttpRequestMessage(HttpMethod.Get, address);
                return await ServiceRequests.SendAsync(_http, request, Installation, token);
            },
            cancellation);

    // A redirect would take the key to another host, and a proxy's cookie would pin the client to one replica.
    private static SocketsHttpHandler CreateHandler() => new() { AllowAutoRedirect = false, UseCookies = false };
}
