using System.Net;
using System.Runtime.CompilerServices;
using System.Text.Json;
using Polly;

namespace Ecom.Client;

/// <summary>Requests recommendations. This class is thread-safe; use one instance per process.</summary>
/// <remarks>
/// <para>
/// <see cref="EcomClientExtensions.AddEcomClient"/> adds timeouts, one retry and a circuit breaker, so that pages stay
/// fast. When the platform is unavailable, slow or overloaded, the client returns a fallback and reports it in
/// <see cref="Recommendations.Origin"/>. It tries the last response to the same request, then the products recommended
/// most often recently, then the configured fallback products.
/// </para>
/// <para>
/// After a 429 or 503 response with Retry-After, the client does not request recommendations for that time, up to one
/// minute.
/// </para>
/// </remarks>
public sealed partial class RecommendationClient
{
    private static readonly TimeSpan _maxPause = TimeSpan.FromMinutes(1);

    private readonly HttpClient _pages;
    private readonly HttpClient _background;
    private readonly FallbackCache _cache;
    private readonly TimeProvider _clock;
    private long _pausedUntil = long.MinValue;

    /// <summary>Creates a client that uses your own HttpClients, without retries.</summary>
    /// <param name="pages">
    /// The client for recommendations, with a base address, a timeout and an API key with the read scope.
    /// </param>
    /// <param name="patient">
    /// The client for feedback (ingest scope) and explanations; null uses the first client.
    /// </param>
    /// <param name="settings">The fallback settings; null uses the defaults.</param>
    /// <param name="clock">The clock; null uses the system clock.</param>
    public RecommendationClient(
        HttpClient pages, HttpClient? patient = null, EcomClientOptions? settings = null, TimeProvider? clock = null)
    {
        ArgumentNullException.ThrowIfNull(pages);
        _pages = pages;
        _background = patient ?? pages;
        _clock = clock ?? TimeProvider.System;
        _cache = new FallbackCache(settings ?? new EcomClientOptions(), _clock);
    }

    /// <summary>Gets the products for a placement and a visitor, best first.</summary>
    /// <param name="question">The placement, the visitor and any filters.</param>
    /// <param name="cancellation">Cancels the request.</param>
    /// <returns>Not empty while the shop has products on sale, unless a strict filter or the placement's list leaves
    /// none, the visitor is in the control group, or
    /// <see cref="Recommendations.Origin"/> is <see cref="AnswerOrigin.Nobody"/>.</returns>
    /// <exception cref="EcomRequestException">
    /// The request is invalid (400), the key is rejected (401, 403) or the product is unknown (404). Also thrown if
    /// the platform is unavailable, no fallback exists and <see cref="EcomClientOptions.ReturnEmptyWhenUnavailable"/>
    /// is not set; the status is then that of the last response, or 0 if there was none.
    /// </exception>
    public async Task<Recommendations> GetAsync(
        RecommendationQuestion question, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(question);
        var path = question.ToPath();
        try
        {
            var response = await ReadForPageAsync<Recommendations>(path, body: null, cancellation);
            _cache.Add(path, question, response);
            return response;
        }
        catch (EcomRequestException error) when (error.IsTransient && _cache.GetFallback(path, question) is { } other)
        {
            return other;
        }
    }

    /// <summary>
    /// Gets successive pages without duplicates, until there are no more or the platform becomes unavailable.
    /// </summary>
    /// <param name="question">
    /// The request for the first page. <see cref="RecommendationQuestion.Count"/> is the page size.
    /// </param>
    /// <param name="cancellation">Cancels the request.</param>
    /// <exception cref="EcomRequestException">As <see cref="GetAsync"/>, for the first page.</exception>
    public async IAsyncEnumerable<Recommendations> GetPagesAsync(
        RecommendationQuestion question, [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(question);
        var page = await GetAsync(question, cancellation);
        yield return page;
        while (page.Next is { } next)
        {
            page = await GetAsync(question with { Cursor = next }, cancellation);

            // A fallback response may repeat products from earlier pages.
            if (page.Items.Count == 0 || page.Origin != AnswerOrigin.Platform)
            {
                yield break;
            }

            yield return page;
        }
    }

    /// <summary>Hides a product from a visitor, or shows it again.</summary>
    /// <param name="feedback">The visitor and the product. Feedback is idempotent, so it is retried.</param>
    /// <param name="cancellation">Cancels the request.</param>
    /// <exception cref="EcomRequestException">The request was rejected or could not be sent.</exception>
    public async Task SendFeedbackAsync(RecommendationFeedback feedback, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(feedback);
        _cache.RemoveVisitor(feedback.CustomerId, feedback.AnonymousId);
        using var body = JsonContent.Create(feedback, options: JsonSerializerOptions.Web);
        using var request = new HttpRequestMessage(HttpMethod.Post, "v1/feedback") { Content = body };
        using var response = await SendAsync(_background, request, cancellation);
    }

    /// <summary>Explains why a product is or is not recommended, stage by stage.</summary>
    /// <param name="question">The recommendation request to explain.</param>
    /// <param name="productId">The product to explain.</param>
    /// <param name="cancellation">Cancels the request.</param>
    /// <exception cref="EcomRequestException">
    /// The request was rejected, the product is unknown (404) or the platform is unavailable.
    /// </exception>
    public Task<RecommendationExplanation> ExplainAsync(
        RecommendationQuestion question, string productId, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(question);
        return ReadAsync<RecommendationExplanation>(
            _background, question.ToExplainPath(productId), body: null, cancellation);
    }

    private Task<T> ReadForPageAsync<T>(string path, object? body, CancellationToken cancellation) =>
        _clock.GetTimestamp() < Volatile.Read(ref _pausedUntil)
            ? throw new EcomRequestException(503, "The platform asked for a pause", null)
            : ReadAsync<T>(_pages, path, body, cancellation);

    private async Task<T> ReadAsync<T>(HttpClient http, string path, object? body, CancellationToken cancellation)
    {
        using var request = new HttpRequestMessage(body is null ? HttpMethod.Get : HttpMethod.Post, path)
        {
            Content = body is null ? null : JsonContent.Create(body, options: JsonSerializerOptions.Web),
        };
        using var response = await SendAsync(http, request, cancellation);
        try
        {
            return await response.Content.ReadFromJsonAsync<T>(JsonSerializerOptions.Web, cancellation)
                ?? throw new EcomRequestException(0, "The response is empty", null);
        }
        catch (JsonException error)
        {
            throw new EcomRequestException(0, "The response has an unexpected format", error.Message, error);
        }
    }

    private async Task<HttpResponseMessage> SendAsync(
        HttpClient http, HttpRequestMessage request, CancellationToken cancellation)
    {
        HttpResponseMessage response;
        try
        {
            response = await http.SendAsync(request, cancellation);
        }
        catch (Exception error) when (error is HttpRequestException or ExecutionRejectedException
            || (error is OperationCanceledException && !cancellation.IsCancellationRequested))
        {
            throw new EcomRequestException(0, "The platform cannot be reached", error.Message, error);
        }

        if (response.IsSuccessStatusCode)
        {
            return response;
        }

        using (response)
        {
            if (response.StatusCode is HttpStatusCode.TooManyRequests or HttpStatusCode.ServiceUnavailable
                && EcomRequestException.RetryAfter(response, _clock, _maxPause) is { } pause)
            {
                Volatile.Write(
                    ref _pausedUntil,
                    _clock.GetTimestamp() + (long)(pause.TotalSeconds * _clock.TimestampFrequency));
            }

            throw await EcomRequestException.FromResponseAsync(response, cancellation);
        }
    }
}
