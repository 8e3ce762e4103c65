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

    private const string KeyClaim = "key";

    /// <summary>Creates the principal for a user who signs in with a key.</summary>
    /// <returns>Null if the key is unknown or has no scope that allows signing in.</returns>
    public static ClaimsPrincipal? Begin(ApiKeys keys, string presented)
    {
        if (keys.Find(presented) is not { } key)
        {
            return null;
        }

        var identity = new ClaimsIdentity(Scheme);
        identity.AddClaim(new Claim(ClaimTypes.Name, key.Client));
        identity.AddClaim(new Claim(
            KeyClaim, Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(presented)))));
        identity.AddClaims(key.Scopes.Select(scope => new Claim(Scopes.ClaimType, scope)));
        var user = new ClaimsPrincipal(identity);
        return Access.AllowsAnything(user) ? user : null;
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
