using System.Collections.Concurrent;
using System.Globalization;
using System.Security.Claims;
using System.Threading.RateLimiting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Options;

namespace Ecom.Hosting.Keys;

/// <summary>Rejects requests that exceed their key's rate limit.</summary>
/// <remarks>
/// Each request refills its token bucket for the elapsed time. The ASP.NET Core middleware uses a timer instead, which
/// wakes an idle service ten times a second and keeps a stopped one in memory.
/// </remarks>
internal sealed class ClientRateLimiter(VisitorRateLimiter visitors, IOptions<ApiKeyOptions> options)
{
    private const int RefillsPerSecond = 10;

    // Bounded by the number of distinct clients and rates that keys have had.
    private readonly ConcurrentDictionary<(string Client, int Rate), TokenBucketRateLimiter> _buckets = [];

    /// <summary>Passes the request on, or rejects it with 429.</summary>
    public Task EnforceAsync(HttpContext context, RequestDelegate next)
    {
        if (!visitors.Allows(context))
        {
            return RejectAsync(context, "This address has sent too many requests with a public key.");
        }

        return Allows(context.User) ? next(context) : RejectAsync(context, "This key exceeded its rate limit.");
    }

    /// <summary>
    /// Creates the options for a bucket that holds one second of requests and is refilled several times a second.
    /// </summary>
    internal static TokenBucketRateLimiterOptions CreateOptions(int requestsPerSecond)
    {
        var tokens = Math.Max(1, requestsPerSecond / RefillsPerSecond);
        return new TokenBucketRateLimiterOptions
        {
            TokenLimit = requestsPerSecond,
            TokensPerPeriod = tokens,
            ReplenishmentPeriod = TimeSpan.FromSeconds((double)tokens / requestsPerSecond),
            QueueLimit = 0,
            AutoReplenishment = false,
        };
    }

    private static Task RejectAsync(HttpContext context, string reason)
    {
        context.Response.Headers.RetryAfter = "1";
        return TypedResults.Problem(
            title: "Too many requests",
            detail: $"{reason} Retry after the delay in the Retry-After header.",
            statusCode: StatusCodes.Status429TooManyRequests).ExecuteAsync(context);
    }

    private bool Allows(ClaimsPrincipal user)
    {
        if (user.Identity?.Name is not { } client)
        {
            return true;
        }

        var rate = user.FindFirst(ApiKeyHandler.RateClaim) is { } claim
            ? int.Parse(claim.Value, CultureInfo.InvariantCulture)
            : options.Value.DefaultRequestsPerSecond;
        var bucket = _buckets.GetOrAdd((client, rate), key => new TokenBucketRateLimiter(CreateOptions(key.Rate)));
        bucket.TryReplenish();
        using var lease = bucket.AttemptAcquire();
        return lease.IsAcquired;
    }
}
