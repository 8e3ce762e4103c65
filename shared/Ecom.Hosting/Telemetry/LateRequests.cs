using System.Diagnostics;
using System.Globalization;
using Microsoft.AspNetCore.Diagnostics;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Ecom.Hosting.Telemetry;

/// <summary>
/// Passes unsampled requests to <see cref="LateSpans"/> when they end, and records those that follow a slow one.
/// </summary>
/// <remarks>
/// It uses the web server's diagnostic events, because an async middleware would allocate for each request.
/// </remarks>
internal sealed class LateRequests : IObserver<KeyValuePair<string, object?>>, IDisposable
{
    private const string Request = "Microsoft.AspNetCore.Hosting.HttpRequestIn";
    private const string Stop = Request + ".Stop";
    private const string Unhandled = "Microsoft.AspNetCore.Hosting.UnhandledException";
    private const string Routed = "Microsoft.AspNetCore.Routing.EndpointMatched";

    // The duration of streams and downloads depends on their reader and size, so they never count as slow.
    private static readonly string[] _streamingTypes =
        ["text/event-stream", "application/x-ndjson", "text/csv", "application/octet-stream"];

    private readonly LateSpans _spans;
    private readonly SlowRoutes _slowRoutes = new(TimeProvider.System);
    private readonly IDisposable _subscription;

    public LateRequests(DiagnosticListener server, LateSpans spans)
    {
        _spans = spans;
        _subscription = server.Subscribe(this, name => name is Request or Stop or Unhandled or Routed);
    }

    public void OnNext(KeyValuePair<string, object?> value)
    {
        if (Activity.Current is not { Recorded: false } span)
        {
            return;
        }

        if (value.Key == Unhandled)
        {
            // The response had already started, so its status code does not show the failure.
            span.SetStatus(ActivityStatusCode.Error);
        }
        else if (value is { Key: Routed, Value: HttpContext routed })
        {
            if (routed.GetEndpoint() is { } endpoint && _slowRoutes.TryTake(endpoint))
            {
                LateSpans.Record(span, "after-slow");
                span.SetTag("http.request.method", routed.Request.Method);
            }
        }
        else if (value is { Key: Stop, Value: HttpContext context } && IsWatched(context))
        {
            var failed = context.Response.StatusCode >= 500 || span.Status == ActivityStatusCode.Error;
            var duration = IsStreaming(context.Response) ? TimeSpan.Zero : span.Duration;
            if (_spans.TryKeep(span, failed, duration))
            {
                Describe(span, context, failed);
            }

            if (_spans.IsSlow(span, duration) && GetRoute(context) is { } slow)
            {
                _slowRoutes.Add(slow);
            }
        }
    }

    public void OnCompleted()
    {
    }

    public void OnError(Exception error)
    {
    }

    public void Dispose() => _subscription.Dispose();

    // Incoming telemetry is excluded, because a failing console would send itself a span for each span it receives.
    private static bool IsWatched(HttpContext context) =>
        TelemetryExtensions.IsBusiness(context) && context.Request.ContentType != TelemetryExtensions.OtlpType;

    private static bool IsStreaming(HttpResponse response)
    {
        var type = response.ContentType.AsSpan();
        foreach (var one in _streamingTypes)
        {
            if (type.StartsWith(one, StringComparison.Ordinal))
            {
                return true;
            }
        }

        // A WebSocket starts with status 101 in HTTP/1.1, and with CONNECT in HTTP/2.
        return response.StatusCode == StatusCodes.Status101SwitchingProtocols
            || HttpMethods.IsConnect(response.HttpContext.Request.Method);
    }

    private static RouteEndpoint? GetRoute(HttpContext context) =>
        (context.Features.Get<IExceptionHandlerFeature>()?.Endpoint ?? context.GetEndpoint()) as RouteEndpoint;

    // Only the route is recorded, because the path and query may identify a customer.
    private static void Describe(Activity span, HttpContext context, bool failed)
    {
        var handled = context.Features.Get<IExceptionHandlerFeature>();
        var route = GetRoute(context)?.RoutePattern.RawText;
        var status = context.Response.StatusCode;
        span.DisplayName = $"{context.Request.Method} {route}".TrimEnd();
        span.SetTag("http.request.method", context.Request.Method);
        span.SetTag("http.route", route);
        span.SetTag("http.response.status_code", status);
        if (failed)
        {
            var byStatus = status >= 500 ? status.ToString(CultureInfo.InvariantCulture) : "_OTHER";
            span.SetStatus(ActivityStatusCode.Error);
            span.SetTag("error.type", handled?.Error.GetType().FullName ?? byStatus);
        }
    }
}
