using System.Diagnostics;
using Microsoft.Extensions.Options;

namespace Ecom.Hosting.Telemetry;

/// <summary>Keeps the traces of orders and payments.</summary>
/// <remarks>
/// A sampler decides before a request's body is read, so it cannot tell an order from a view. Unsampled work still has
/// a root activity, and the spans that start after it is marked as recorded are sampled.
/// </remarks>
public sealed class SalesTraces(IOptions<TelemetryOptions> options, TimeProvider clock)
{
    /// <summary>The maximum number of such traces per second.</summary>
    public const int MaxPerSecond = 5;

    private readonly RateBudget _budget = new(MaxPerSecond, clock);

    /// <summary>Records the rest of the current trace, unless the caller or a fixed ratio decided against it.</summary>
    /// <returns>The current <c>traceparent</c>, or null if the trace is not recorded.</returns>
    public string? Keep()
    {
        var span = Activity.Current;
        var isUnsampledRoot = span is { Recorded: false, ParentId: null };
        if (isUnsampledRoot && options.Value.SampleRatio is null && _budget.TryTake())
        {
            LateSpans.Record(span!, "sale");
        }

        // Activity.Id keeps the flags that the span had when it was first read.
        return span is { Recorded: true } ? $"00-{span.TraceId}-{span.SpanId}-01" : null;
    }
}
