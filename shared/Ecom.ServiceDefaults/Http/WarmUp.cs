using System.Diagnostics;
using System.Net;
using Ecom.ServiceDefaults.Keys;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using OpenTelemetry;

namespace Ecom.ServiceDefaults.Http;

/// <summary>
/// Lets a service be its own first caller. The first request compiles the code on its way and builds the routing table,
/// and all that come meanwhile wait for it.
/// </summary>
public static partial class WarmUp
{
    private static readonly TimeSpan _longest = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Asks for a path as soon as the server listens, in the background, with the service's own key like any client.
    /// The service is not ready until then, for at most ten seconds.
    /// </summary>
    /// <remarks>For a program's entry point: a service in a test does without it.</remarks>
    /// <param name="app">The service.</param>
    /// <param name="path">With its query. A GET of it must change nothing.</param>
    /// <param name="rehearse">Runs what no such request reaches, and changes nothing either.</param>
    public static void WarmUpAtStart(
        this WebApplication app, string path, Func<IServiceProvider, CancellationToken, Task>? rehearse = null)
    {
        var check = new WarmUpCheck();
        app.Services.GetRequiredService<IOptions<HealthCheckServiceOptions>>().Value.Registrations
            .Add(new HealthCheckRegistration("warm-up", check, failureStatus: null, tags: ["ready"]));
        app.Lifetime.ApplicationStarted.Register(
            () => check.End = Task.WhenAny(Task.Run(() => RunAsync(app, path, rehearse)), Task.Delay(_longest)));
    }

    /// <summary>Where a server is reached from its own machine, given what it listens on.</summary>
    internal static Uri LocalOf(Uri listened) =>
        IPAddress.TryParse(listened.Host, out var host)
        && (host.Equals(IPAddress.Any) || host.Equals(IPAddress.IPv6Any))
            ? new UriBuilder(listened) { Host = IPAddress.Loopback.ToString() }.Uri
            : listened;

    private static async Task RunAsync(
        WebApplication app, string path, Func<IServiceProvider, CancellationToken, Task>? rehearse)
    {
        var (logger, stopping) = (app.Logger, app.Lifetime.ApplicationStopping);
        var began = Stopwatch.GetTimestamp();
        using var untraced = SuppressInstrumentationScope.Begin();
        try
        {
            await AskAsync(app, path, stopping);
            await (rehearse?.Invoke(app.Services, stopping) ?? Task.CompletedTask);
            var elapsed = Stopwatch.GetElapsedTime(began);
            LogDone(logger, elapsed.TotalMilliseconds);
        }
        catch (Exception error)
        {
            // A server that is away is reported by those who need it.
            LogFailed(logger, error.Message);
        }
    }

    private static async Task AskAsync(WebApplication app, string path, CancellationToken cancellation)
    {
        var key = app.Services.GetRequiredService<IOptions<ApiKeyOptions>>().Value.Own;
        var address = app.Urls.FirstOrDefault(url => url.StartsWith("http://", StringComparison.Ordinal));
        if (address is null || key is null || app.Services.GetRequiredService<ApiKeys>().Find(key) is null)
        {
            throw new InvalidOperationException("It needs an address without TLS, and Keys:Own in the key file.");
        }

        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false });
        using var request = new HttpRequestMessage(HttpMethod.Get, new Uri(LocalOf(new Uri(address)), path));
        request.Headers.Add("X-Api-Key", key);

        // Not sampled: it is nobody's trace.
        request.Headers.Add("traceparent", $"00-{ActivityTraceId.CreateRandom()}-{ActivitySpanId.CreateRandom()}-00");
        using var answer = await http.SendAsync(request, cancellation);
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Warmed up in {Milliseconds:F0} ms")]
    private static partial void LogDone(ILogger logger, double milliseconds);

    [LoggerMessage(Level = LogLevel.Information, Message = "Not warmed up, so the first answers take longer: {Reason}")]
    private static partial void LogFailed(ILogger logger, string reason);

    private sealed class WarmUpCheck : IHealthCheck
    {
        public Task? End { get; set; }

        public Task<HealthCheckResult> CheckHealthAsync(
            HealthCheckContext context, CancellationToken cancellationToken = default) => Task.FromResult(
            End is { IsCompleted: true } ? HealthCheckResult.Healthy() : HealthCheckResult.Unhealthy("Warming up."));
    }
}
