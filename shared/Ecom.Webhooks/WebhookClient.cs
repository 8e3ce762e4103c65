namespace Ecom.Webhooks;

/// <summary>Posts to an address that a user has entered, without redirects or a proxy and within ten seconds.</summary>
public sealed class WebhookClient : IDisposable
{
    private static readonly TimeSpan _timeout = TimeSpan.FromSeconds(10);

    private readonly TimeProvider _clock;
    private readonly HttpClient _client;

    /// <param name="options">The networks that may be reached.</param>
    /// <param name="clock">The clock.</param>
    /// <param name="hasSecretUrls">Turns off the requests' spans, which would record the URLs.</param>
    public WebhookClient(WebhookOptions options, TimeProvider clock, bool hasSecretUrls = false)
    {
        var handler = WebhookTarget.CreateHandler(options);
        if (hasSecretUrls)
        {
            handler.ActivityHeadersPropagator = null;
        }

        _clock = clock;
        _client = new HttpClient(handler) { Timeout = Timeout.InfiniteTimeSpan };
    }

    /// <summary>Makes one attempt.</summary>
    /// <param name="request">The request.</param>
    /// <param name="findRefusal">Reads a successful response, and returns why it is a refusal after all.</param>
    /// <param name="cancellation">Cancels the attempt.</param>
    public async Task<Attempt> SendAsync(
        HttpRequestMessage request,
        Func<HttpContent, CancellationToken, Task<string?>>? findRefusal,
        CancellationToken cancellation)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(_timeout);
        try
        {
            using var response = await _client.SendAsync(
                request, HttpCompletionOption.ResponseHeadersRead, limit.Token);
            var status = (int)response.StatusCode;
            var error = status switch
            {
                >= 400 => $"Answered {status}.",
                >= 300 => $"Answered {status}; redirects are not followed.",
                _ => findRefusal is null ? null : await findRefusal(response.Content, limit.Token),
            };
            return new(error is null, status, error, RetrySchedule.GetRequestedDelay(response, _clock.GetUtcNow()));
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            return new Attempt(false, null, $"No answer within {_timeout.TotalSeconds:0} seconds.");
        }
        catch (Exception error) when (error is HttpRequestException or IOException)
        {
            return new Attempt(false, null, error.Message);
        }
    }

    public void Dispose() => _client.Dispose();
}

/// <summary>The outcome of a delivery attempt.</summary>
/// <param name="IsDelivered">Whether the receiver responded with 2xx.</param>
/// <param name="Status">The HTTP status, or null if there was no response.</param>
/// <param name="Error">The error, or null on success.</param>
/// <param name="RetryAfter">The delay that the receiver asked for, or null.</param>
public sealed record Attempt(bool IsDelivered, int? Status, string? Error, TimeSpan? RetryAfter = null)
{
    /// <summary>Whether the receiver wants no more deliveries.</summary>
    public bool IsGone => Status == 410;

    /// <summary>Whether the webhook's other deliveries must wait too.</summary>
    public bool StopsWebhook => IsGone || RetryAfter is not null;
}
