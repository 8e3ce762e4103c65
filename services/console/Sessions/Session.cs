using System.Security.Claims;
using System.Security.Cryptography;
using System.Text;
using Ecom.Hosting.Keys;
using Microsoft.AspNetCore.Authentication.Cookies;

namespace Ecom.Console.Sessions;

/// <summary>
/// A console user's session. Users sign in with an API key, of which the cookie contains only the hash.
/// </summary>
internal static class Session
{
    /// <summary>The name of the cookie authentication scheme.</summary>
    public const string Scheme = "Session";

    /// <summary>The policy for pages that show figures but no individual customer's traces.</summary>
    public const string View = "view";

    /// <summary>The policy for pages that show traces.</summary>
    public const string Operate = "operate";

    private const string KeyClaim = "key";

    /// <summary>The scopes that allow signing in to the console.</summary>
    public static IReadOnlyList<string> ViewScopes { get; } = [Scopes.Read, Scopes.Ops, Scopes.Admin];

    /// <summary>The scopes that allow access to the operations pages.</summary>
    public static IReadOnlyList<string> OperateScopes { get; } = [Scopes.Ops, Scopes.Admin];

    /// <summary>Creates the principal for a user who signs in with a key.</summary>
    /// <returns>Null if the key is unknown or has no scope that allows signing in.</returns>
    public static ClaimsPrincipal? Begin(ApiKeys keys, string presented)
    {
        if (keys.Find(presented) is not { } key || !key.Scopes.Intersect(ViewScopes).Any())
        {
            return null;
        }

        var identity = new ClaimsIdentity(Scheme);
        identity.AddClaim(new Claim(ClaimTypes.Name, key.Client));
        identity.AddClaim(new Claim(
            KeyClaim, Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(presented)))));
        identity.AddClaims(key.Scopes.Select(scope => new Claim(Scopes.ClaimType, scope)));
        return new ClaimsPrincipal(identity);
    }

    /// <summary>Returns whether the key is still valid and still has the scopes that it had at sign-in.</summary>
    public static bool IsValid(ApiKeys keys, ClaimsPrincipal user)
    {
        var hash = user.FindFirstValue(KeyClaim);
        return hash is not null
            && keys.FindByHash(Convert.FromHexString(hash)) is { } key
            && user.FindAll(Scopes.ClaimType).All(claim => key.Scopes.Contains(claim.Value));
    }

    /// <summary>Ends a session at its next request if its key has been removed from the key file.</summary>
    public static async Task ValidateAsync(CookieValidatePrincipalContext context)
    {
        var keys = context.HttpContext.RequestServices.GetRequiredService<ApiKeys>();
        if (context.Principal is null || !IsValid(keys, context.Principal))
        {
            context.RejectPrincipal();
            await Microsoft.AspNetCore.Authentication.AuthenticationHttpContextExtensions.SignOutAsync(
                context.HttpContext, Scheme);
        }
    }
}
