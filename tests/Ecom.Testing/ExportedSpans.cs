using System.Collections.Concurrent;
using System.Diagnostics;
using Microsoft.Extensions.DependencyInjection;
using OpenTelemetry;
using OpenTelemetry.Trace;

namespace Ecom.Testing;

/// <summary>Collects the spans that a service exports from now on.</summary>
public sealed class ExportedSpans : BaseExporter<Activity>
{
    private readonly ConcurrentQueue<Activity> _spans = [];

    public ExportedSpans(IServiceProvider service) =>
        service.GetRequiredService<TracerProvider>().AddProcessor(new SimpleActivityExportProcessor(this));

    /// <summary>
    /// Creates a caller's <c>traceparent</c>, whose sampling decision applies regardless of other services in the
    /// process.
    /// </summary>
    public static string CreateParent(ActivityTraceId trace, bool sampled) =>
        $"00-{trace}-{ActivitySpanId.CreateRandom()}-{(sampled ? "01" : "00")}";

    /// <summary>Returns the spans of a trace.</summary>
    public Activity[] Find(ActivityTraceId trace) => [.. _spans.Where(span => span.TraceId == trace)];

    /// <inheritdoc />
    public override ExportResult Export(in Batch<Activity> batch)
    {
        foreach (var span in batch)
        {
            _spans.Enqueue(span);
        }

        return ExportResult.Success;
    }
}
