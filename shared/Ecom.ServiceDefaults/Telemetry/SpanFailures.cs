using System.Diagnostics;

namespace Ecom.ServiceDefaults.Telemetry;

/// <summary>Marks spans as failed. One that began a trace is then kept, though it was not sampled.</summary>
public static class SpanFailures
{
    /// <summary>Marks the span with the type of the error; its message may hold personal data.</summary>
    public static void Fail(this Activity? span, Exception error)
    {
        ArgumentNullException.ThrowIfNull(error);
        span?.SetStatus(ActivityStatusCode.Error).SetTag("error.type", error.GetType().FullName);
    }

    /// <summary>Waits for the span's work, and marks the span if it throws. To be cancelled is no failure.</summary>
    public static async Task WatchAsync(this Activity? span, Task work)
    {
        ArgumentNullException.ThrowIfNull(work);
        try
        {
            await work;
        }
        catch (Exception error) when (error is not OperationCanceledException { InnerException: not TimeoutException })
        {
            span.Fail(error);
            throw;
        }
    }
}
