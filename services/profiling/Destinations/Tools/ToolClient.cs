using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Text.Json;
using System.Text.Json.Nodes;
using Ecom.Api;
using Ecom.Hosting.Http;
using Ecom.Webhooks;
using Polly;

namespace Ecom.Profiling.Destinations.Tools;

/// <summary>Sends requests to tools, within their rate limits and only to allowed addresses.</summary>
internal sealed class ToolClient : IDisposable
{
    private static readonly TimeSpan _maxWait = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<(Guid, RateLimit), long> _lastRequests = [];
    private readonly DestinationCipher _cipher;
    private readonly TimeProvider _clock;
    private readonly HttpClient _http;
    private readonly ResiliencePipeline<HttpResponseMessage> _retry;

    public ToolClient(WebhookOptions network, DestinationOptions options, DestinationCipher cipher, TimeProvider clock)
    {
        (_cipher, _clock) = (cipher, clock);
        _retry = new ResiliencePipelineBuilder<HttpResponseMessage>().AddRetry(new()
        {
            ShouldHandle = new PredicateBuilder<HttpResponseMessage>()
                .HandleResult(response => IsTransient(response) && !(GetRequestedDelay(response) > _maxWait)),
            MaxRetryAttempts = 2,
            Delay = TimeSpan.FromSeconds(1),
            DelayGenerator = failed => new(GetRequestedDelay(failed.Outcome.Result!)),
        }).Build();
        var handler = WebhookTarget.CreateHandler(network);
        handler.AutomaticDecompression = DecompressionMethods.All;

        // These requests get no spans, because their URLs can hold customer ids and a receiver's secret.
        handler.ActivityHeadersPropagator = null;
        _http = new HttpClient(handler)
        {
            Timeout = options.Timeout,
            MaxResponseContentBufferSize = 8 * BodyLimits.MiB,
            DefaultRequestHeaders = { { "User-Agent", "Ecom" } },
        };
    }

    public ITool Connect(Destination destination) => destination.Kind switch
    {
        Destination.Klaviyo => new KlaviyoTool(destination, this),
        Destination.Brevo => new BrevoTool(destination, this),
        _ => new WebhookTool(destination, this, _clock),
    };

    /// <summary>Returns a success, or a client error other than a rejected key or an exceeded limit.</summary>
    public async Task<ToolResponse> SendAsync(
        Destination destination, ToolRequest request, CancellationToken cancellation)
    {
        using var response = await (request.IsSentOnce ? ResiliencePipeline<HttpResponseMessage>.Empty : _retry)
            .ExecuteAsync(async token => await SendOnceAsync(destination, request, token), cancellation);
        var (status, tool) = ((int)response.StatusCode, destination.ToolName);
        if (status == 401 || (status == 403 && destination.IsWebhook))
        {
            var hint = destination.Kind == Destination.Brevo ? ", or authorize this server's IP address" : "";
            throw new ToolException($"{tool} rejected the API key ({status}). It is wrong or has been revoked. "
                + $"Replace the key{hint}. Nothing is sent until then.") { IsUnauthorized = true };
        }

        if (IsTransient(response))
        {
            throw new ToolException(status == 429
                ? $"{tool} is limiting the rate of requests (429)."
                : $"{tool} failed to {request.Action} ({status}).") { RetryAfter = GetRequestedDelay(response) };
        }

        var body = ToolJson.Parse(await response.Content.ReadAsStringAsync(cancellation));
        return new ToolResponse(tool, request.Action, status, body);
    }

    public void Dispose() => _http.Dispose();

    private static bool IsTransient(HttpResponseMessage response) => (int)response.StatusCode is >= 500 or 408 or 429;

    private async Task<HttpResponseMessage> SendOnceAsync(
        Destination destination, ToolRequest request, CancellationToken cancellation)
    {
        var now = Environment.TickCount64;
        var turn = _lastRequests.AddOrUpdate(
            (destination.DestinationId, request.Limit),
            now,
            (key, last) => Math.Max(now, last + key.Item2.IntervalMilliseconds));
        await Task.Delay(TimeSpan.FromMilliseconds(turn - now), cancellation);
        using var message = CreateMessage(destination, request);
        try
        {
            return await _http.SendAsync(message, cancellation);
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            throw new ToolException(
                $"{destination.ToolName} did not respond within {_http.Timeout.TotalSeconds:0} seconds.");
        }
        catch (HttpRequestException error)
        {
            // Other messages can quote the response.
            throw new ToolException(error.HttpRequestError is HttpRequestError.ConnectionError
                or HttpRequestError.NameResolutionError or HttpRequestError.SecureConnectionError
                ? $"{destination.ToolName} cannot be reached: {error.GetBaseException().Message}"
                : $"{destination.ToolName} sent no complete and valid response.");
        }
    }

    private HttpRequestMessage CreateMessage(Destination destination, ToolRequest request)
    {
        var key = destination.ApiKey is null ? null : _cipher.Decrypt<string>(destination.ApiKey);
        var (header, value, type) = destination.Kind switch
        {
            Destination.Klaviyo => ("Authorization", $"Klaviyo-API-Key {key}", "application/vnd.api+json"),
            Destination.Brevo => ("api-key", key, "application/json"),
            _ => (destination.KeyHeader!, key, "application/json"),
        };
        var body = request.Body is null ? null : JsonSerializer.Serialize(request.Body, JsonSerializerOptions.Web);
        var message = new HttpRequestMessage(request.Method, destination.Url + request.Path)
        {
            Content = body is null ? null : new StringContent(body, new MediaTypeHeaderValue(type)),
            Headers = { { "Accept", type } },
        };
        if (value is not null)
        {
            message.Headers.TryAddWithoutValidation(header, value);
        }

        if (destination.Kind == Destination.Klaviyo)
        {
            message.Headers.Add("revision", KlaviyoTool.Revision);
        }
        else if (request.Body is WebhookBody sent)
        {
            byte[]?[] stored = [destination.SigningSecret, destination.PreviousSecret];
            string[] secrets = [.. stored.OfType<byte[]>().Select(_cipher.Decrypt<string>)];
            WebhookSignature.Sign(message, secrets, sent.Id, sent.Kind, _clock.GetUtcNow(), body!);
        }

        return message;
    }

    private TimeSpan? GetRequestedDelay(HttpResponseMessage response)
    {
        var delay = RetrySchedule.GetRequestedDelay(response, _clock.GetUtcNow());
        if (delay is not null || response.StatusCode != HttpStatusCode.TooManyRequests)
        {
            return delay;
        }

        var headers = response.Headers.NonValidated;
        var hasReset = headers.TryGetValues("x-sib-ratelimit-reset", out var reset)
            || headers.TryGetValues("RateLimit-Reset", out reset);
        return hasReset && decimal.TryParse($"{reset}", CultureInfo.InvariantCulture, out var seconds)
            ? TimeSpan.FromSeconds((double)Math.Clamp(seconds, 1, 3_600))
            : TimeSpan.FromSeconds(2);
    }
}

/// <summary>The published limit of a group of endpoints. Requests are spread evenly, and a tenth is left.</summary>
internal sealed record RateLimit(string Endpoints, int PerMinute)
{
    public int IntervalMilliseconds => 66_667 / PerMinute;
}

/// <summary>A request to a tool. Its action completes the sentence "The tool failed to …".</summary>
internal sealed record ToolRequest(string Action, RateLimit Limit, HttpMethod Method, string Path, object? Body = null)
{
    /// <summary>Whether a retry is left to the caller, who must check consent again first.</summary>
    public bool IsSentOnce { get; init; }
}

/// <summary>A tool's response. Its body is null unless it is JSON.</summary>
internal sealed record ToolResponse(string Tool, string Action, int Status, JsonNode? Body)
{
    /// <summary>Whether the resource does not exist, as opposed to the API or the route.</summary>
    public bool IsMissing => Status == 404 && Body is not null && Body.Text("code") != "not_found";

    /// <summary>Whether the tool rejected something in the request, such as one contact of a batch.</summary>
    public bool IsInvalid => IsMissing || Status is 400 or 409 or 413 or 422;

    /// <summary>Returns the body of a success, and throws otherwise.</summary>
    public JsonNode? EnsureSuccess() => Status is >= 200 and < 300 ? Body : throw ToError();

    /// <summary>Returns what the response to a read says about the access to a kind of record.</summary>
    public AccessCheck ToAccess(string subject, string items, string remedy) => Status == 403
        ? AccessCheck.Denied(subject, remedy)
        : AccessCheck.Allowed(subject, (EnsureSuccess() ?? throw ToolJson.Unexpected()).Items(items) is not []);

    public ToolException ToError()
    {
        // A tool's own message can quote a contact's address, so only its code is kept.
        var code = (Body.Items("errors").FirstOrDefault() ?? Body).Text("code") is { Length: <= 40 } text
            && text.All(letter => char.IsAsciiLetter(letter) || letter == '_') ? $" {text}" : "";
        return new ToolException($"{Tool} refused to {Action} ({Status}{code})." + Status switch
        {
            >= 300 and < 400 => " Redirects are not followed.",
            403 => " The API key lacks the permission or has been revoked. Replace it.",
            404 when IsMissing && Action.EndsWith("the list", StringComparison.Ordinal) =>
                " If the list was deleted there, delete this sync and create it again.",
            404 => " Check the URL.",
            _ => "",
        });
    }
}
