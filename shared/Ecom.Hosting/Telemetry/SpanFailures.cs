using System.Diagnostics;

namespace Ecom.Hosting.Telemetry;

/// <summary>Marks spans as failed. A failed root span is exported even if it was not sampled.</summary>
public static class SpanFailures
{
    /// <summary>
    /// Marks the span as failed with the exception's type. The message is omitted because it may contain personal data.
    /// </summary>
    public static void Fail(this Activity? span, Exception error) =>
        span?.SetStatus(ActivityStatusCode.Error).SetTag("error.type", error.GetType().FullName);

    /// <summary>
    /// Awaits the span's work and marks the span as failed if it throws. Cancellation is not a failure.
    /// </summary>
    public static async Task WatchAsync(this Activity? span, Task work)
    {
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
