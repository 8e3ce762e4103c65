using System.Diagnostics;
using System.Text.Json;
using Ecom.Hosting.Keys;
using Microsoft.Extensions.Options;

namespace Ecom.Console.Live;

/// <summary>
/// Queries the services with a timeout of two seconds each. An unavailable service affects only its own part of the
/// page.
/// </summary>
/// <remarks>
/// The requests are staggered, because simultaneous readiness checks would stall a small machine and delay the payments
/// and pages in flight.
/// </remarks>
internal sealed class LiveSources(
    HttpClient http, IConfiguration configuration, IOptions<ApiKeyOptions> keys, IOptions<ConsoleOptions> options)
{
    private static readonly (string Name, string Setting)[] _services =
    [
        ("ingestion", "Services:Ingestion"),
        ("feature-store", "Services:FeatureStore"),
        ("training", "Services:Training"),
        ("recommendation", "Services:Recommendation"),
        ("forecasting", "Services:Forecasting"),
        ("profiling", "Services:Profiling"),
        ("fraud", "Services:Fraud"),
        ("console", "Services:Console"),
    ];

    /// <summary>Returns the readiness of every service, in the order of the data flow.</summary>
    public Task<ServiceState[]> ReadServicesAsync(CancellationToken cancellation)
    {
        var stagger = options.Value.PollInterval / 2 / _services.Length;
        return Task.WhenAll(_services.Select(async (service, index) =>
        {
            await Task.Delay(index * stagger, cancellation);
            return await ReadServiceAsync(service.Name, service.Setting, cancellation);
        }));
    }

    /// <summary>Returns the ingestion totals, or null if ingestion does not respond.</summary>
    public async Task<IngestionTotals?> ReadTotalsAsync(CancellationToken cancellation)
    {
        var summary = ReadIngestionAsync("v1/summary", ServiceResponses.Totals, cancellation);
        var metrics = ReadTextAsync("Services:Ingestion", "metrics", cancellation);
        var totals = await summary;
        var published = await metrics is { } page ? MetricsPage.Published(page) : null;
        return totals is null ? null : totals with { Published = published };
    }

    /// <summary>Returns the latest events, or null if ingestion does not respond.</summary>
    public Task<IReadOnlyList<RecentEvent>?> ReadRecentAsync(CancellationToken cancellation) =>
        ReadIngestionAsync("v1/events/recent?limit=20", ServiceResponses.Recent, cancellation);

    /// <summary>Returns the counts of rejected events by reason, or null if ingestion does not respond.</summary>
    public Task<IReadOnlyList<RejectReason>?> ReadRejectsAsync(CancellationToken cancellation) =>
        ReadIngestionAsync("v1/rejected/summary", ServiceResponses.Rejects, cancellation);

    private async Task<ServiceState> ReadServiceAsync(string name, string setting, CancellationToken cancellation)
    {
        var started = Stopwatch.GetTimestamp();
        var body = await ReadTextAsync(setting, "health/ready", cancellation);
        if (body is not null && TryParse(body, out var health))
        {
            return ServiceResponses.Service(name, health, Stopwatch.GetElapsedTime(started).TotalMilliseconds);
        }

        return new ServiceState
        {
            Name = name,
            Readiness = configuration[setting] is null ? Readiness.Unknown : Readiness.Away,
            Checks = [],
            Queues = [],
        };
    }

    private async Task<T?> ReadIngestionAsync<T>(
        string path, Func<JsonElement, T> read, CancellationToken cancellation)
        where T : class =>
        await ReadTextAsync("Services:Ingestion", path, cancellation) is { } body && TryParse(body, out var json)
            ? read(json)
            : null;

    // A service that is not ready responds with 503 and the reason, so that body is used. Other error responses are
    // ignored.
    private async Task<string?> ReadTextAsync(string setting, string path, CancellationToken cancellation)
    {
        if (configuration[setting] is not { } address)
        {
            return null;
        }

        try
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, $"{address.TrimEnd('/')}/{path}");
            request.Headers.Add("X-Api-Key", keys.Value.Own ?? "");
            request.Headers.Add("traceparent", Unsampled());
            using var response = await http.SendAsync(request, cancellation);
            return response.IsSuccessStatusCode || path == "health/ready"
                ? await response.Content.ReadAsStringAsync(cancellation)
                : null;
        }
        catch (Exception error) when (error is HttpRequestException or TaskCanceledException)
        {
            cancellation.ThrowIfCancellationRequested();
            return null;
        }
    }

    // An unsampled parent keeps the service from recording a trace for every poll.
    private static string Unsampled() =>
        $"00-{ActivityTraceId.CreateRandom()}-{ActivitySpanId.CreateRandom()}-00";

    private static bool TryParse(string text, out JsonElement json)
    {
        try
        {
            json = JsonElement.Parse(text);
            return json.ValueKind is JsonValueKind.Object or JsonValueKind.Array;
        }
        catch (JsonException)
        {
            json = default;
            return false;
        }
    }
}
