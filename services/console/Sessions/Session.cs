using System.Security.Claims;
using Ecom.Hosting.Keys;

namespace Ecom.Console.Sessions;

/// <summary>The sign-in of one browser, either as a person or with an API key.</summary>
public sealed record Session
{
    /// <summary>The name of the cookie authentication scheme.</summary>
    public const string Scheme = "Session";

    private const string IdClaim = "session";
    private const string CookieClaim = "cookie";

    /// <summary>Stays the same when the user signs in again after an expiry, so that open tabs continue.</summary>
    public Guid Id { get; init; } = Guid.NewGuid();

    /// <summary>Changes with each sign-in, so that a copy of an expired cookie stays useless.</summary>
    public Guid CookieId { get; init; } = Guid.NewGuid();

    public string? Email { get; init; }

    public string[] Roles { get; init; } = [];

    public bool SingleSignOn { get; init; }

    /// <summary>Whether the person gave a one-time code.</summary>
    public bool HasSecondFactor { get; init; }

    public byte[]? KeyHash { get; init; }

    public DateTimeOffset ExpiresAt { get; init; }

    /// <summary>The time beyond which activity does not extend the session.</summary>
    public DateTimeOffset MaxExpiresAt { get; init; }

    /// <summary>Whether only this replica knows the session, because it began while PostgreSQL was down.</summary>
    public bool IsLocal { get; init; }

    public static Guid? GetId(ClaimsPrincipal user) =>
        Guid.TryParse(user.FindFirstValue(IdClaim), out var id) ? id : null;

    public bool IsCurrentCookie(ClaimsPrincipal cookie) => cookie.HasClaim(CookieClaim, CookieId.ToString());

    public bool HasSameUser(Session other) => Email == other.Email && KeyHash.AsSpan().SequenceEqual(other.KeyHash);

    /// <summary>Returns the user with their current rights. An invalid key or that of a service has none.</summary>
    public ClaimsPrincipal ToPrincipal(ApiKeys keys)
    {
        var key = KeyHash is null ? null : keys.FindByHash(KeyHash);
        var name = Email ?? key?.Client ?? "";
        var scopes = key is { IsServiceKey: true } ? [] : key?.Scopes ?? Hosting.Keys.Roles.GetScopes(Roles);
        var identity = new ClaimsIdentity(
            [
                new Claim(ClaimTypes.Name, name),

                // Antiforgery tokens are bound to this claim, so they outlast a change of the others.
                new Claim(ClaimTypes.NameIdentifier, name),
                new Claim(IdClaim, Id.ToString()),
                new Claim(CookieClaim, CookieId.ToString()),
                .. scopes.Select(scope => new Claim(Scopes.ClaimType, scope)),
            ],
            Scheme);
        if (Email is not null)
        {
            identity.AddClaim(new Claim(ConsoleTokens.PersonClaim, Email));
        }

        return new ClaimsPrincipal(identity);
    }
}
