using Ecom.Messaging;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.Options;

namespace Ecom.Ingestion.Events;

/// <summary>
/// Admits event requests while the outbox backlog and the request bodies in memory are within their limits.
/// </summary>
internal sealed partial class Admission(
    OutboxMonitor outbox, IOptions<IngestionOptions> options, ILogger<Admission> logger)
{
    private const int BusySeconds = 1;
    private const int FullSeconds = 5;
    private bool _isFull;
    private long _bytes;

    /// <summary>Runs an admitted request, or rejects it with 503.</summary>
    public async ValueTask<object?> AdmitAsync(
        EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        if (Enter(context.HttpContext, out var bytes) is { } rejection)
        {
            return rejection;
        }

        try
        {
            return await next(context);
        }
        finally
        {
            Leave(bytes);
        }
    }

    /// <summary>Reserves memory for a request's body. Release it with <see cref="Leave"/>.</summary>
    /// <returns>Null if the request is admitted. Otherwise the rejection, in which case nothing is reserved.</returns>
    public ProblemHttpResult? Enter(HttpContext http, out long bytes)
    {
        bytes = 0;
        if (IsFull())
        {
            return IngestionProblems.Busy(http, "Too many messages wait for the broker.", FullSeconds);
        }

        // A body of unknown length may reach the limit. A body that exceeds it is never read.
        var max = IngestionOptions.MaxBatchBytes;
        var length = http.Request.Headers.ContentEncoding.Count == 0 ? http.Request.ContentLength : null;
        bytes = Math.Min(length ?? max, max);
        if (Interlocked.Add(ref _bytes, bytes) <= options.Value.MaxBytesInFlight)
        {
            return null;
        }

        Leave(bytes);
        return IngestionProblems.Busy(http, "Too many requests are under way.", BusySeconds);
    }

    /// <summary>Releases the memory reserved for a body.</summary>
    public void Leave(long bytes) => Interlocked.Add(ref _bytes, -bytes);

    private bool IsFull()
    {
        var rows = outbox.Rows;
        var isFull = rows >= options.Value.MaxBacklog;
        if (isFull != Interlocked.Exchange(ref _isFull, isFull))
        {
            LogChanged(isFull ? "rejected" : "accepted", rows);
        }

        return isFull;
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Events are {State}: {Rows} messages wait for the broker")]
    private partial void LogChanged(string state, long rows);
}
