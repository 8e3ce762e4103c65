using System.Globalization;
using System.Security.Claims;
using Microsoft.AspNetCore.Http;

namespace Ecom.Hosting.Keys;

/// <summary>An accepted API key.</summary>
public sealed record ApiKey
{
    /// <summary>The name of the client that owns the key.</summary>
    public required string Client { get; init; }

    /// <summary>SHA-256 of the key.</summary>
    public required byte[] Hash { get; init; }

    /// <summary>The scopes granted to the key.</summary>
    public required IReadOnlyList<string> Scopes { get; init; }

    /// <summary>Whether it is a service's own key, which allows only the requests that the service makes.</summary>
    public bool IsServiceKey => ServiceKeys.Includes(Client, Scopes);

    /// <summary>The time from which the key is rejected, or null if it never expires.</summary>
    public DateTimeOffset? ExpiresAt { get; init; }

    /// <summary>The key's rate limit, or null to use the default.</summary>
    public int? RequestsPerSecond { get; init; }

    /// <summary>The rate limit per IP address if the key is public, or null to use the default.</summary>
    public int? VisitorRequestsPerSecond { get; init; }

    /// <summary>
    /// The origins that may use the key, or null if the key is not for browsers and the origin is not checked.
    /// </summary>
    internal Origins? Origins { get; init; }

    /// <summary>
    /// The principal for requests with this key. It is shared by all of them and must not be modified.
    /// </summary>
    internal ClaimsPrincipal Principal => field ??= new ClaimsPrincipal(new ClaimsIdentity(Claims(), ApiKeys.Scheme));

    /// <summary>Returns the origin of a request if its pages may not use the key, and otherwise null.</summary>
    internal string? FindRejectedOrigin(HttpRequest request) =>
        Origins is not null && request.Headers.Origin is [{ } origin] && !Origins.Allow(origin) ? origin : null;

    private IEnumerable<Claim> Claims()
    {
        yield return new Claim(ClaimTypes.Name, Client);
        foreach (var scope in Scopes)
        {
            yield return new Claim(Keys.Scopes.ClaimType, scope);
        }

        if (IsServiceKey)
        {
            yield return new Claim(ServiceKeys.ClaimType, Client);
        }

        if (RequestsPerSecond is { } rate)
        {
            yield return new Claim(ApiKeyHandler.RateClaim, rate.ToString(CultureInfo.InvariantCulture));
        }

        if (VisitorRequestsPerSecond is { } visitorRate)
        {
            yield return new Claim(
                ApiKeyHandler.VisitorRateClaim, visitorRate.ToString(CultureInfo.InvariantCulture));
        }
    }
}
