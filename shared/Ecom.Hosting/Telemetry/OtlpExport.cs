using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using OpenTelemetry;
using OpenTelemetry.Exporter;
using OpenTelemetry.Logs;
using OpenTelemetry.Trace;

namespace Ecom.Hosting.Telemetry;

/// <summary>Exports telemetry to the console and to a collector. Each has its own queue and credentials.</summary>
internal static class OtlpExport
{
    private const string Endpoint = "OTEL_EXPORTER_OTLP_ENDPOINT";

    private static readonly TimeSpan _dnsLifetime = TimeSpan.FromMinutes(2);

    /// <summary>Exports to the collector that the standard <c>OTEL_*</c> variables name, if there is one.</summary>
    public static void ExportToCollector(this OpenTelemetryBuilder telemetry, IConfiguration settings)
    {
        if (string.IsNullOrEmpty(settings[Endpoint]))
        {
            return;
        }

        // Each metrics exporter records every measurement again, and the SDK does not read OTEL_METRICS_EXPORTER.
        // Only the combined exporter for all three signals reads the per-signal settings.
        var isSetBySignal = settings.GetChildren().Any(setting =>
            setting.Key.Split('_') is ["OTEL", "EXPORTER", "OTLP", "TRACES" or "LOGS" or "METRICS", ..]);
        if (isSetBySignal || settings["OTEL_METRICS_EXPORTER"] != "none")
        {
            telemetry.UseOtlpExporter();
        }
        else
        {
            telemetry.WithTracing(tracing => tracing.AddOtlpExporter()).WithLogging(logs => logs.AddOtlpExporter());
        }
    }

    /// <summary>Exports traces and logs to the console, unless the <c>OTEL_*</c> variables already do.</summary>
    /// <remarks>It adds processors, because the SDK rejects AddOtlpExporter next to UseOtlpExporter.</remarks>
    public static void ExportToConsole(this OpenTelemetryBuilder telemetry, IConfiguration settings, string key)
    {
        if (CreateConsoleOptions(settings, "traces", key) is { } traces)
        {
            telemetry.WithTracing(tracing => tracing.AddProcessor(services =>
            {
                var batch = services.GetRequiredService<IOptions<BatchExportActivityProcessorOptions>>().Value;
                return new BatchActivityExportProcessor(
                    new OtlpTraceExporter(traces),
                    batch.MaxQueueSize,
                    batch.ScheduledDelayMilliseconds,
                    batch.ExporterTimeoutMilliseconds,
                    batch.MaxExportBatchSize);
            }));
        }

        if (CreateConsoleOptions(settings, "logs", key) is { } logs)
        {
            telemetry.WithLogging(
                logging => logging.AddProcessor(_ => new BatchLogRecordExportProcessor(new OtlpLogExporter(logs))));
        }
    }

    private static OtlpExporterOptions? CreateConsoleOptions(IConfiguration settings, string signal, string key)
    {
        var console = GetSignalUrl(settings["Services:Console"], signal) ?? throw new InvalidOperationException(
            "Telemetry:ConsoleKey is set, so Services:Console must be the console's address.");
        if (GetSignalUrl(settings[Endpoint], signal) is { } collector
            && console == (ParseUrl(settings[$"OTEL_EXPORTER_OTLP_{signal}_ENDPOINT"]) ?? collector))
        {
            return null;
        }

        // New options start with the collector's headers and client certificate from the environment.
        return new OtlpExporterOptions
        {
            Endpoint = console,
            Protocol = OtlpExportProtocol.HttpProtobuf,
            Headers = null,
            HttpClientFactory = () => new HttpClient(
                new SocketsHttpHandler { AllowAutoRedirect = false, PooledConnectionLifetime = _dnsLifetime })
            {
                Timeout = TimeSpan.FromSeconds(30),
                DefaultRequestHeaders = { { "X-Api-Key", key } },
            },
        };
    }

    private static Uri? GetSignalUrl(string? server, string signal) => ParseUrl($"{server?.TrimEnd('/')}/v1/{signal}");

    private static Uri? ParseUrl(string? text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url) && url.Scheme is "http" or "https" ? url : null;
}
