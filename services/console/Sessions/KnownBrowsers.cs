using System.Security.Cryptography;
using Microsoft.AspNetCore.DataProtection;

namespace Ecom.Console.Sessions;

/// <summary>Remembers who last signed in with a browser, in a cookie that gives no rights.</summary>
internal sealed class KnownBrowsers(IDataProtectionProvider protection)
{
    private const string Name = "ecom-known";

    private static readonly CookieBuilder _cookie = new()
    {
        Path = "/login",
        HttpOnly = true,
        SameSite = SameSiteMode.Lax,
        MaxAge = TimeSpan.FromDays(365),
    };

    private readonly IDataProtector _protector = protection.CreateProtector(Name);

    public void Remember(HttpContext context, string email) =>
        context.Response.Cookies.Append(Name, _protector.Protect(email), _cookie.Build(context));

    public bool IsKnown(HttpContext context, string email)
    {
        try
        {
            return context.Request.Cookies[Name] is { } value && _protector.Unprotect(value) == email;
        }
        catch (CryptographicException)
        {
            return false;
        }
    }
}
