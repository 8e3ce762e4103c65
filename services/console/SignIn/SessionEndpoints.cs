using Ecom.Console.Accounts;
using Ecom.Console.SecondFactor;
using Ecom.Console.Sessions;
using Ecom.Hosting.Keys;
using Ecom.Storage.Postgres;
using Microsoft.AspNetCore.Antiforgery;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Ecom.Console.SignIn;

/// <summary>The endpoints that the console's forms post to. Each requires its page's antiforgery token.</summary>
internal static class SessionEndpoints
{
    public static void MapSessions(this WebApplication app)
    {
        app.UseWhen(IsSignInPage, pages => pages.Use(ExplainFailureAsync));
        var forms = app.MapGroup("").ExcludeFromDescription().AllowAnonymous();
        forms.MapPost("/login", Login);
        forms.MapPost("/logout", Logout);
        forms.MapGet("/login/sso", (string? returnUrl, HttpContext context, SingleSignOn provider) =>
            provider.ChallengeAsync(context, returnUrl));
    }

    private static async Task<RedirectHttpResult> Login(
        [FromForm] string? key,
        [FromForm] string? email,
        [FromForm] string? password,
        [FromForm] string? returnUrl,
        HttpContext context,
        ApiKeys keys,
        Passwords passwords,
        PendingSignIns signIns,
        SessionCookies cookies,
        KnownBrowsers browsers,
        LoginLimit limit)
    {
        var keySession = new Session { KeyHash = keys.Find(key?.Trim() ?? "")?.Hash };
        var isKnown = email is not null && browsers.IsKnown(context, Account.Normalize(email));
        var rejection = !limit.TryAcquire(context.Connection.RemoteIpAddress) ? "wait"
            : email is null ? (Access.AllowsAnything(keySession.ToPrincipal(keys)) ? null : "refused")
            : await passwords.CheckAsync(email, password ?? "", isKnown, context.RequestAborted) switch
            {
                { Succeeded: true } => null,
                { IsLockedOut: true } => "locked",
                { IsNotAllowed: true } => "disabled",
                _ => "wrong",
            };
        if (rejection is not null)
        {
            // Anything but an address may be a password in the wrong field, which must not appear in a URL.
            return TypedResults.LocalRedirect(
                SignInPaths.GetLogin(rejection, returnUrl, Account.IsEmail(email) ? email : null));
        }

        if (email is not null)
        {
            return TypedResults.LocalRedirect(await signIns.ContinueAsync(context, email, "Password", returnUrl));
        }

        await cookies.SignInAsync(context, keySession, "API key");
        return TypedResults.LocalRedirect(SignInPaths.GetLocal(returnUrl));
    }

    private static async Task<RedirectHttpResult> Logout(
        [FromForm] string? returnUrl, HttpContext context, SessionCookies cookies)
    {
        await cookies.SignOutAsync(context);
        return TypedResults.LocalRedirect(SignInPaths.GetLogin(null, returnUrl));
    }

    private static bool IsSignInPage(HttpContext context) =>
        (context.Request.Path.StartsWithSegments("/login") || context.Request.Path == "/logout")
        && context.Request.Headers.Accept.ToString().Contains("text/html", StringComparison.Ordinal);

    // A browser gets the sign-in page with a message, instead of an error in JSON.
    private static async Task ExplainFailureAsync(HttpContext context, RequestDelegate next)
    {
        if (context.Features.Get<IAntiforgeryValidationFeature>() is { IsValid: false })
        {
            var isSignedOut = context.Request.Path == "/logout" && context.User.Identity?.IsAuthenticated != true;
            context.Response.Redirect(SignInPaths.GetLogin(isSignedOut ? null : "stale", null));
            return;
        }

        try
        {
            await next(context);
        }
        catch (Exception error) when (PostgresFailure.Describe(error) is not null)
        {
            context.Response.Redirect(SignInPaths.GetLogin("unavailable", null));
        }
    }
}
