using System.Collections.Concurrent;
using System.Globalization;
using System.Security.Claims;
using System.Threading.RateLimiting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Options;

namespace Ecom.ServiceDefaults.Keys;

/// <summary>Refuses the requests of a key beyond its number a second.</summary>
/// <remarks>
/// A request fills its bucket for the time that went by. The middleware of ASP.NET Core does that with a timer, which
/// wakes an idle service ten times a second and keeps a stopped one in memory.
/// </remarks>
internal sealed class ClientLimit(VisitorLimit visitors, IOptions<ApiKeyOptions> options)
{
    private const int PortionsPerSecond = 10;

    // As many as the key file has had clients and rates.
    private readonly ConcurrentDictionary<(string Client, int Rate), TokenBucketRateLimiter> _buckets = [];

    /// <summary>Goes on with a request, or refuses it.</summary>
    public Task PassAsync(HttpContext context, RequestDelegate next)
    {
        if (!visitors.Allows(context))
        {
            return RefuseAsync(context, "This address has sent too many requests with a public key.");
        }

        return Allows(context.User) ? next(context) : RefuseAsync(context, "This key's rate limit is used up.");
    }

    /// <summary>A bucket for one second's requests, filled again in some portions a second.</summary>
    internal static TokenBucketRateLimiterOptions LimitOf(int requestsPerSecond)
    {
        var tokens = Math.Max(1, requestsPerSecond / PortionsPerSecond);
        return new TokenBucketRateLimiterOptions
        {
            TokenLimit = requestsPerSecond,
            TokensPerPeriod = tokens,
            ReplenishmentPeriod = TimeSpan.FromSeconds((double)tokens / requestsPerSecond),
            QueueLimit = 0,
            AutoReplenishment = false,
        };
    }

    private static Task RefuseAsync(HttpContext context, string reason)
    {
        context.Response.Headers.RetryAfter = "1";
        return TypedResults.Problem(
            title: "Too many requests",
            detail: $"{reason} Wait as long as Retry-After says, then go on.",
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
        var bucket = _buckets.GetOrAdd((client, rate), key => new TokenBucketRateLimiter(LimitOf(key.Rate)));
        bucket.TryReplenish();
        using var lease = bucket.AttemptAcquire();
        return lease.IsAcquired;
    }
}
