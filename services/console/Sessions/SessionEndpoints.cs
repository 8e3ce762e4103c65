using Ecom.Hosting.Keys;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Ecom.Console.Sessions;

/// <summary>The endpoints that the console's forms post to. Each requires its page's antiforgery token.</summary>
internal static class SessionEndpoints
{
    public static void MapSessions(this IEndpointRouteBuilder app)
    {
        var forms = app.MapGroup("").ExcludeFromDescription();
        forms.MapPost("/login", Login).AllowAnonymous();
        forms.MapPost("/logout", Logout).AllowAnonymous();
    }

    private static async Task<RedirectHttpResult> Login(
        [FromForm] string? key, [FromForm] string? returnUrl, HttpContext context, ApiKeys keys, LoginLimit limit)
    {
        if (!limit.TryAcquire(context.Connection.RemoteIpAddress))
        {
            return BackToLogin("wait", returnUrl);
        }

        if (Session.Begin(keys, key?.Trim() ?? "") is not { } user)
        {
            return BackToLogin("refused", returnUrl);
        }

        await context.SignInAsync(Session.Scheme, user);
        return TypedResults.LocalRedirect(LocalPath(returnUrl));
    }

    private static async Task<RedirectHttpResult> Logout([FromForm] string? returnUrl, HttpContext context)
    {
        await context.SignOutAsync(Session.Scheme);
        return BackToLogin(null, returnUrl);
    }

    private static RedirectHttpResult BackToLogin(string? reason, string? returnUrl)
    {
        var query = new QueryString();
        query = reason is null ? query : query.Add("reason", reason);
        query = LocalPath(returnUrl) is "/" ? query : query.Add("returnUrl", LocalPath(returnUrl));
        return TypedResults.LocalRedirect($"/login{query}");
    }

    // Allow only redirects within the console: not "//host", "/\host" or a URL with a scheme.
    private static string LocalPath(string? returnUrl) =>
        returnUrl is ['/', not ('/' or '\\'), ..] && !returnUrl.Any(char.IsControl) ? returnUrl : "/";
}
