using System.Security.Claims;
using Ecom.Hosting.Keys;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.Extensions.Options;

namespace Ecom.Console.Sessions;

/// <summary>Signs browsers in and out, and checks each request's cookie against its stored session.</summary>
internal sealed class SessionCookies(
    SessionStore sessions,
    ApiKeys keys,
    SignInAudit audit,
    KnownBrowsers browsers,
    IOptions<ConsoleOptions> options,
    TimeProvider clock)
    : CookieAuthenticationEvents
{
    public static void Configure(CookieAuthenticationOptions cookie)
    {
        cookie.Cookie.Name = "ecom-console";

        // A strict cookie would be missing after the redirect from an identity provider, or a link in a message.
        cookie.Cookie.SameSite = SameSiteMode.Lax;
        cookie.LoginPath = "/login";
        cookie.AccessDeniedPath = "/no-access";
        cookie.ReturnUrlParameter = "returnUrl";
        cookie.ExpireTimeSpan = SessionStore.Retention;
        cookie.EventsType = typeof(SessionCookies);
    }

    /// <summary>Starts a session. It resumes the browser's previous one, if that belongs to the same user.</summary>
    public async Task SignInAsync(HttpContext context, Session session, string method)
    {
        await context.AuthenticateAsync(Session.Scheme);
        if (context.Features.Get<Session>() is { } previous && previous.HasSameUser(session)
            && await sessions.FindAsync(previous.Id) is not null)
        {
            session = session with { Id = previous.Id };
        }
        else
        {
            await EndAsync(context);
        }

        await context.SignInAsync(Session.Scheme, await StartAsync(context, session, method));
        if (session is { Email: { } email, SingleSignOn: false })
        {
            browsers.Remember(context, email);
        }
    }

    public async Task SignOutAsync(HttpContext context)
    {
        await EndAsync(context);
        await context.SignOutAsync(Session.Scheme);
    }

    /// <summary>Postpones the expiry after the user has done something, at most once a minute.</summary>
    public Task ExtendAsync(Session session)
    {
        var until = clock.GetUtcNow() + options.Value.SessionLength;
        return until > session.ExpiresAt.AddMinutes(1) ? sessions.ExtendAsync(session.Id, until) : Task.CompletedTask;
    }

    public override async Task ValidatePrincipal(CookieValidatePrincipalContext context)
    {
        var cookie = context.Principal!;
        context.RejectPrincipal();
        if (Session.GetId(cookie) is { } id && await sessions.FindAsync(id) is { } session
            && session.IsCurrentCookie(cookie) && session.ToPrincipal(keys) is var user && Access.AllowsAnything(user))
        {
            context.HttpContext.Features.Set(session);
            if (session.ExpiresAt > clock.GetUtcNow())
            {
                context.ReplacePrincipal(user);
                await ExtendAsync(session);
            }
        }
    }

    private async Task<ClaimsPrincipal> StartAsync(HttpContext context, Session session, string method)
    {
        // An identity provider reports changed groups and departures only at a sign-in.
        var maxAge = TimeSpan.FromDays(session.SingleSignOn ? 1 : 7);
        var (now, length, user) = (clock.GetUtcNow(), options.Value.SessionLength, session.ToPrincipal(keys));
        audit.Begin("SignIn", user.Identity!.Name!, user.IsPerson());
        await sessions.StartAsync(
            session with { ExpiresAt = now + (length < maxAge ? length : maxAge), MaxExpiresAt = now + maxAge },
            user.Identity.Name!,
            new { method, Address = context.Connection.RemoteIpAddress?.ToString() },
            context.RequestAborted);
        return user;
    }

    private async Task EndAsync(HttpContext context)
    {
        if (context.Features.Get<Session>() is { } session)
        {
            var user = session.ToPrincipal(keys);
            audit.Begin("SignOut", user.Identity!.Name!, user.IsPerson());
            await sessions.EndAsync(session.Id, user.Identity.Name!);
        }
    }
}
