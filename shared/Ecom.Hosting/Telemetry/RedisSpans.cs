using System.Diagnostics;

namespace Ecom.Hosting.Telemetry;

/// <summary>Creates all spans for Redis calls, because no instrumentation package exists.</summary>
public static class RedisSpans
{
    private static readonly ActivitySource _source = new("Ecom.Redis");

    /// <summary>
    /// Starts a client span for one round trip, or returns null if it is not sampled. Dispose it when the response
    /// arrives.
    /// </summary>
    /// <param name="operation">The operation's name, for example "HGETALL" or "apply deltas".</param>
    /// <param name="commands">Commands in the pipelined round trip.</param>
    public static Activity? Start(string operation, int commands = 1)
    {
        // Children of an unsampled trace are not sampled either. Checking first avoids building the name and calling
        // samplers.
        if (Activity.Current is { IsAllDataRequested: false })
        {
            return null;
        }

        var span = _source.StartActivity($"redis {operation}", ActivityKind.Client);
        span?.SetTag("db.system.name", "redis");
        span?.SetTag("db.operation.name", operation);
        span?.SetTag("db.operation.batch.size", commands);
        return span;
    }
}
