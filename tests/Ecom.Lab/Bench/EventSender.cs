using System.Net;
using System.Net.Http.Headers;
using Ecom.Cli.Import;

namespace Ecom.Lab.Bench;

/// <summary>Sends serialized events to ingestion with retries, and counts the accepted events.</summary>
/// <remarks>Responses are not parsed. Only their status strings are counted.</remarks>
internal sealed class EventSender : IDisposable
{
    private const int MaxAttempts = 60;
    private static readonly TimeSpan _maxDelay = TimeSpan.FromSeconds(5);
    private static readonly MediaTypeHeaderValue _json = new("application/json");
    private readonly HttpClient _http;
    private long _accepted;
    private long _retries;

    public EventSender(IngestionTarget target)
    {
        _http = new HttpClient(new SocketsHttpHandler { ActivityHeadersPropagator = null, UseCookies = false })
        {
            BaseAddress = target.Address,
            Timeout = TimeSpan.FromMinutes(1),
        };
        _http.DefaultRequestHeaders.Add("X-Api-Key", target.Key);
    }

    /// <summary>The number of events that ingestion confirmed: accepted, or duplicates caused by a retry.</summary>
    public long Accepted => Interlocked.Read(ref _accepted);

    /// <summary>Requests that were sent again, after a 429, a 503 or a lost connection.</summary>
    public long Retries => Interlocked.Read(ref _retries);

    public void Dispose() => _http.Dispose();

    /// <summary>Sends a request and retries until ingestion has processed it.</summary>
    /// <param name="path">For example <c>v1/batch</c>.</param>
    /// <param name="body">JSON; not used after the task ends.</param>
    /// <param name="events">The number of events in the body.</param>
    /// <param name="cancellation">Stops waiting.</param>
    /// <exception cref="SetupException">Ingestion rejects the request or stays unavailable.</exception>
    public async Task SendAsync(string path, ReadOnlyMemory<byte> body, int events, CancellationToken cancellation)
    {
        for (var attempt = 1; ; attempt++)
        {
            var (accepted, problem, retryAfter) = await TryAsync(path, body, isFirst: attempt == 1, cancellation);
            if (problem is null)
            {
                Interlocked.Add(ref _accepted, accepted);
                if (accepted != events)
                {
                    throw new SetupException($"Ingestion took {accepted} of {events} events of a request as new.");
                }

                return;
            }

            if (attempt == MaxAttempts)
            {
                throw new SetupException($"Ingestion accepted nothing after {attempt} attempts: {problem}");
            }

            Interlocked.Increment(ref _retries);
            await Task.Delay(retryAfter < _maxDelay ? retryAfter : _maxDelay, cancellation);
        }
    }

    private async Task<(int Taken, string? Problem, TimeSpan RetryAfter)> TryAsync(
        string path, ReadOnlyMemory<byte> body, bool isFirst, CancellationToken cancellation)
    {
        try
        {
            using var request = new HttpRequestMessage(HttpMethod.Post, path)
            {
                Content = new ReadOnlyMemoryContent(body) { Headers = { ContentType = _json } },
            };
            using var response = await _http.SendAsync(request, cancellation);
            var text = await response.Content.ReadAsByteArrayAsync(cancellation);
            if (response.IsSuccessStatusCode)
            {
                return (Count(text, isFirst), null, default);
            }

            var problem = $"{(int)response.StatusCode} {System.Text.Encoding.UTF8.GetString(text)}";
            return response.StatusCode is HttpStatusCode.TooManyRequests or HttpStatusCode.ServiceUnavailable
                ? (0, problem, response.Headers.RetryAfter?.Delta ?? TimeSpan.FromMilliseconds(250))
                : throw new SetupException($"Ingestion rejected the request: {problem}");
        }
        catch (Exception error) when (error is HttpRequestException or IOException
            || (error is TaskCanceledException && !cancellation.IsCancellationRequested))
        {
            return (0, error.Message, TimeSpan.FromMilliseconds(250));
        }
    }

    // A duplicate on the first attempt is a benchmark bug, because it would cause no work in the services.
    private static int Count(ReadOnlySpan<byte> response, bool isFirst) =>
        response.Count("\"status\":\"accepted\""u8) + (isFirst ? 0 : response.Count("\"status\":\"duplicate\""u8));
}
