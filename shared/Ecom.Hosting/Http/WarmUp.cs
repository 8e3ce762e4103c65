using System.Diagnostics;
using System.Net;
using Ecom.Hosting.Keys;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using OpenTelemetry;

namespace Ecom.Hosting.Http;

/// <summary>
/// Warms up a service by sending it its first request. That request compiles the code it runs and builds the routing
/// table, which delays all requests that arrive in the meantime.
/// </summary>
/// <remarks>It is for the services that shoppers wait for, whose first request takes 0.2 to 0.4 s of CPU.</remarks>
public static partial class WarmUp
{
    private static readonly TimeSpan _timeout = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Requests a path in the background as soon as the server listens, using the service's own key. The service is not
    /// ready until this completes or ten seconds have passed.
    /// </summary>
    /// <remarks>Call this from the program's entry point. Services hosted in tests skip it.</remarks>
    /// <param name="app">The service.</param>
    /// <param name="path">The path and query to request. The GET request must have no side effects.</param>
    /// <param name="warmUp">Warms up code that the request does not reach. It must have no side effects.</param>
    public static void WarmUpAtStart(
        this WebApplication app, string path, Func<IServiceProvider, CancellationToken, Task>? warmUp = null)
    {
        var check = new WarmUpCheck();
        app.Services.GetRequiredService<IOptions<HealthCheckServiceOptions>>().Value.Registrations
            .Add(new HealthCheckRegistration("warm-up", check, failureStatus: null, tags: ["ready"]));
        app.Lifetime.ApplicationStarted.Register(
            () => check.Completion = Task.Run(() => RunAsync(app, path, warmUp)).WaitAsync(_timeout));
    }

    /// <summary>Converts a listen address to an address that reaches the server from the same machine.</summary>
    internal static Uri ToLocalUri(Uri listenUri) =>
        IPAddress.TryParse(listenUri.Host, out var host)
        && (host.Equals(IPAddress.Any) || host.Equals(IPAddress.IPv6Any))
            ? new UriBuilder(listenUri) { Host = IPAddress.Loopback.ToString() }.Uri
            : listenUri;

    private static async Task RunAsync(
        WebApplication app, string path, Func<IServiceProvider, CancellationToken, Task>? warmUp)
    {
        var (logger, stopping) = (app.Logger, app.Lifetime.ApplicationStopping);
        var startedAt = Stopwatch.GetTimestamp();
        using var untraced = SuppressInstrumentationScope.Begin();
        try
        {
            await SendRequestAsync(app, path, stopping);
            await (warmUp?.Invoke(app.Services, stopping) ?? Task.CompletedTask);
            var elapsed = Stopwatch.GetElapsedTime(startedAt);
            LogDone(logger, elapsed.TotalMilliseconds);
        }
        catch (Exception error)
        {
            // An unavailable server is reported by the components that depend on it.
            LogFailed(logger, error.Message);
        }
    }

    private static async Task SendRequestAsync(WebApplication app, string path, CancellationToken cancellation)
    {
        var key = app.Services.GetRequiredService<IOptions<ApiKeyOptions>>().Value.Own;
        var address = app.Urls.FirstOrDefault(url => url.StartsWith("http://", StringComparison.Ordinal));
        if (address is null || key is null || app.Services.GetRequiredService<ApiKeys>().Find(key) is null)
        {
            throw new InvalidOperationException("Warm-up needs a non-TLS address and Keys:Own in the key file.");
        }

        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false });
        using var request = new HttpRequestMessage(HttpMethod.Get, new Uri(ToLocalUri(new Uri(address)), path));
        request.Headers.Add("X-Api-Key", key);

        // The warm-up request is not sampled for tracing.
        request.Headers.Add("traceparent", $"00-{ActivityTraceId.CreateRandom()}-{ActivitySpanId.CreateRandom()}-00");
        using var response = await http.SendAsync(request, cancellation);
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Warmed up in {Milliseconds:F0} ms")]
    private static partial void LogDone(ILogger logger, double milliseconds);

    [LoggerMessage(Level = LogLevel.Information, Message = "Warm-up failed, so first requests are slower: {Reason}")]
    private static partial void LogFailed(ILogger logger, string reason);

    private sealed class WarmUpCheck : IHealthCheck
    {
        public Task? Completion { get; set; }

        public Task<HealthCheckResult> CheckHealthAsync(
            HealthCheckContext context, CancellationToken cancellationToken = default) => Task.FromResult(
            Completion is { IsCompleted: true }
                ? HealthCheckResult.Healthy()
                : HealthCheckResult.Unhealthy("Warming up."));
    }
}
