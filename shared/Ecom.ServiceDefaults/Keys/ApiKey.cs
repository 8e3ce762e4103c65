using System.Globalization;
using System.Security.Claims;

namespace Ecom.ServiceDefaults.Keys;

/// <summary>One accepted key.</summary>
public sealed record ApiKey
{
    /// <summary>The client that has it.</summary>
    public required string Client { get; init; }

    /// <summary>SHA-256 of the key.</summary>
    public required byte[] Hash { get; init; }

    /// <summary>What it may do.</summary>
    public required IReadOnlyList<string> Scopes { get; init; }

    /// <summary>The instant from which it is rejected; null if it never expires.</summary>
    public DateTimeOffset? ExpiresAt { get; init; }

    /// <summary>Its own rate limit; null for the default.</summary>
    public int? RequestsPerSecond { get; init; }

    /// <summary>Rate limit of each address that sends with it, if it is public; null for the default.</summary>
    public int? VisitorRequestsPerSecond { get; init; }

    /// <summary>Whose pages may use it; null if it is not for pages, and nobody looks where it is used.</summary>
    internal Origins? Origins { get; init; }

    /// <summary>What requests with the key are made as: one object for all of them, which nobody changes.</summary>
    internal ClaimsPrincipal Principal => field ??= new ClaimsPrincipal(new ClaimsIdentity(Claims(), ApiKeys.Scheme));

    private IEnumerable<Claim> Claims()
    {
        yield return new Claim(ClaimTypes.Name, Client);
        foreach (var scope in Scopes)
        {
            yield return new Claim(ApiKeyHandler.ScopeClaim, scope);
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
