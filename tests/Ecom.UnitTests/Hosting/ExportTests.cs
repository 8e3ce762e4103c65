using System.Collections.Concurrent;
using System.Diagnostics;
using System.Diagnostics.Metrics;
using Ecom.Hosting.Telemetry;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using OpenTelemetry.Logs;
using OpenTelemetry.Metrics;
using OpenTelemetry.Trace;

namespace Ecom.UnitTests.Hosting;

[Collection(nameof(TracedService))]
public sealed class ExportTests
{
    [Theory]
    [InlineData(null, null, "/v1/logs /v1/metrics /v1/traces")]
    [InlineData("none", null, "/v1/logs /v1/traces")]
    [InlineData("none", "/v1/own", "/v1/logs /v1/own /v1/traces")]
    public async Task A_collector_gets_metrics_unless_it_wants_none(string? exporter, string? ownPath, string paths)
    {
        var received = new ConcurrentQueue<string>();
        await using var collector = await StartCollectorAsync(received);
        var builder = WebApplication.CreateSlimBuilder();
        builder.Configuration["OTEL_EXPORTER_OTLP_ENDPOINT"] = collector.Urls.Single();
        builder.Configuration["OTEL_EXPORTER_OTLP_PROTOCOL"] = "http/protobuf";
        builder.Configuration["OTEL_EXPORTER_OTLP_HEADERS"] = "X-Api-Key=key";
        builder.Configuration["OTEL_EXPORTER_OTLP_TIMEOUT"] = "60000";
        builder.Configuration["OTEL_METRICS_EXPORTER"] = exporter;
        if (ownPath is not null)
        {
            builder.Configuration["OTEL_EXPORTER_OTLP_METRICS_ENDPOINT"] = collector.Urls.Single() + ownPath;
        }

        builder.Services.AddSingleton(TimeProvider.System);
        builder.AddTelemetry("exporting");
        await using var service = builder.Build();
        var traces = service.Services.GetRequiredService<TracerProvider>();
        var metrics = service.Services.GetRequiredService<MeterProvider>();
        using var source = new ActivitySource("Ecom.Exported");
        using var meter = new Meter("Ecom.Exported");

        source.StartActivity("work")!.Dispose();
        meter.CreateCounter<long>("ecom.exported").Add(1);
        service.Logger.Log(LogLevel.Warning, default, "Exported", null, (text, _) => text);
        traces.ForceFlush();
        metrics.ForceFlush();
        service.Services.GetRequiredService<LoggerProvider>().ForceFlush();

        Assert.Equal(paths, string.Join(' ', received.Distinct().Order(StringComparer.Ordinal)));
    }

    private static async Task<WebApplication> StartCollectorAsync(ConcurrentQueue<string> received)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Logging.ClearProviders();
        var collector = builder.Build();
        collector.MapPost("/v1/{signal}", (HttpRequest request) =>
            received.Enqueue(request.Headers["X-Api-Key"] == "key" ? request.Path.Value! : "no key"));
        await collector.StartAsync();
        return collector;
    }
}
