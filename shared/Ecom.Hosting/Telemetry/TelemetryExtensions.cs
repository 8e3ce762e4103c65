using System.Diagnostics.Metrics;
using Ecom.Hosting.Settings;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Console;
using Microsoft.Extensions.Options;
using OpenTelemetry.Logs;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;

namespace Ecom.Hosting.Telemetry;

internal static class TelemetryExtensions
{
    public const string OtlpType = "application/x-protobuf";

    // Each exporter preallocates its series. The default of 2,000 per library instrument took 20 MB in every service.
    // Measurements beyond the limit are added to an overflow series.
    private const int LibrarySeries = 200;

    // The conventional buckets start at 5 ms, which is already the latency limit for reads on the request path.
    private static readonly double[] _requestSeconds =
    [
        0.0005, 0.001, 0.0015, 0.002, 0.003, 0.005, 0.0075, 0.01, 0.015, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10,
    ];

    // The default buckets are meant for milliseconds. These range from a single decision to a training run.
    private static readonly double[] _ownSeconds = [.. _requestSeconds, 30, 60, 150, 300, 900, 1800, 3600, 7200, 21600];

    // The meters for routing, authentication and rate limiting are omitted, because they repeat the tags of the request
    // duration.
    private static readonly string[] _serverMeters =
    [
        "Microsoft.AspNetCore.Hosting", "Microsoft.AspNetCore.Server.Kestrel", "Microsoft.AspNetCore.Diagnostics",
    ];

    public static void AddTelemetry(this WebApplicationBuilder builder, string service)
    {
        var options = builder.Configuration.GetSection(TelemetryOptions.Section).Get<TelemetryOptions>() ?? new();
        builder.Services.AddOptions<TelemetryOptions>().BindSettings(TelemetryOptions.Section);

        builder.Services.AddSingleton(services => new LateSpans(
            services.GetRequiredService<IOptions<TelemetryOptions>>(), TimeProvider.System));
        builder.Services.AddSingleton(services => new SalesTraces(
            services.GetRequiredService<IOptions<TelemetryOptions>>(), TimeProvider.System));
        AddLogging(builder);
        var telemetry = builder.Services.AddOpenTelemetry()
            .ConfigureResource(resource => resource.AddService($"ecom-{service}", serviceNamespace: "ecom"))
            .WithTracing(tracing => tracing
                .SetSampler(new ParentBasedSampler(options.SampleRatio is { } share
                    ? new TraceIdRatioBasedSampler(share)
                    : new RateLimitedSampler(TimeProvider.System)))
                .AddSource("Ecom.*", "MassTransit", "Npgsql")
                .AddProcessor(services => new SpanMasker(
                    services.GetRequiredService<IConfiguration>()["Privacy:HashKey"] is { } hashKey
                        ? Convert.FromBase64String(hashKey)
                        : null))
                .AddInstrumentation<LateRequests>()
                .AddAspNetCoreInstrumentation(web => web.Filter = IsBusiness)
                .AddHttpClientInstrumentation(http => http.FilterHttpRequestMessage = request => !IsExport(request)))
            .WithMetrics(metrics => metrics
                .AddMeter("Ecom.*", "MassTransit")
                .AddMeter(_serverMeters)
                .AddView(GetView)
                .AddHttpClientInstrumentation()
                .AddRuntimeInstrumentation()
                .AddPrometheusExporter())
            .WithLogging(logging => logging.AddProcessor(_ => new LogMasker()));

        telemetry.ExportToCollector(builder.Configuration);
        if (options.ConsoleKey?.Trim() is { Length: > 0 } key)
        {
            telemetry.ExportToConsole(builder.Configuration, key);
        }
    }

    /// <summary>Returns an instrument's histogram buckets or cardinality limit, or null to use the defaults.</summary>
    public static MetricStreamConfiguration? GetView(Instrument instrument) => instrument switch
    {
        { Name: "http.server.request.duration" } =>
            new ExplicitBucketHistogramConfiguration { Boundaries = _requestSeconds },
        _ when !instrument.Meter.Name.StartsWith("Ecom.", StringComparison.Ordinal) =>
            new MetricStreamConfiguration { CardinalityLimit = LibrarySeries },
        Histogram<double> { Unit: "s" } => new ExplicitBucketHistogramConfiguration { Boundaries = _ownSeconds },
        _ => null,
    };

    // Probes, scrapes and polls would drown the requests that matter.
    public static bool IsBusiness(HttpContext context) =>
        !context.Request.Path.StartsWithSegments("/health") && !context.Request.Path.StartsWithSegments("/metrics")
        && !context.Request.Path.StartsWithSegments("/v1/shared-settings");

    private static void AddLogging(WebApplicationBuilder builder)
    {
        builder.Logging.AddConsole().AddConsoleFormatter<LogLineFormatter, ConsoleFormatterOptions>();
        if (builder.Configuration["Logging:Console:FormatterName"] is null)
        {
            builder.Services.Configure<ConsoleLoggerOptions>(
                console => console.FormatterName = LogLineFormatter.FormatName);
        }

        builder.Logging.AddFilter("Microsoft.AspNetCore", LogLevel.Warning);
        builder.Logging.AddFilter("Microsoft.AspNetCore.DataProtection", LogLevel.Error);
        builder.Logging.AddFilter("System.Net.Http", LogLevel.Warning);
        builder.Logging.AddFilter("Polly", LogLevel.Warning);
        builder.Logging.AddFilter("Npgsql", LogLevel.Warning);
    }

    private static bool IsExport(HttpRequestMessage request) =>
        request.RequestUri?.AbsolutePath is "/v1/traces" or "/v1/metrics" or "/v1/logs"
        && request.Content?.Headers.ContentType?.MediaType == OtlpType;
}
