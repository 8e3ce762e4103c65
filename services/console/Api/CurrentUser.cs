using System.Net;
using System.Security.Claims;
using Ecom.Console.Sessions;
using Ecom.Hosting.Keys;
using Microsoft.AspNetCore.Components.Authorization;

namespace Ecom.Console.Api;

/// <summary>The user of one browser tab.</summary>
public sealed class CurrentUser(
    AuthenticationStateProvider state, SessionStore sessions, ApiKeys keys, TimeProvider clock)
{
    private Task? _refresh;

    /// <summary>The user as of the last check. The layout checks before it shows a page.</summary>
    public ClaimsPrincipal Principal { get; private set; } = new();

    /// <summary>The session as of the last refresh, or null if it has been ended.</summary>
    public Session? Session { get; private set; }

    /// <summary>Whether the tab works again once the user has signed in in another tab.</summary>
    public bool IsExpired => Session?.ExpiresAt <= clock.GetUtcNow();

    /// <summary>The person's e-mail address or the key's name, as services record it.</summary>
    public string Name => Principal.Identity?.Name ?? "";

    /// <summary>Returns whether to offer the user something. The services enforce the rights themselves.</summary>
    /// <param name="access">A constant of <see cref="Access"/>.</param>
    public bool Can(string access) => Access.Allows(Principal, access);

    public async Task LoadAsync() => Principal = (await state.GetAuthenticationStateAsync()).User;

    /// <summary>Reads the session and the rights again. The concurrent requests of a page share one query.</summary>
    public Task RefreshAsync() => _refresh is { IsCompleted: false } running ? running : _refresh = ReadAsync();

    /// <summary>Returns the user with their current rights, for a request to a service.</summary>
    /// <exception cref="ApiException">The sign-in has ended.</exception>
    public async Task<ClaimsPrincipal> RequireAsync()
    {
        await RefreshAsync();
        return Session is not null && !IsExpired ? Principal : throw new ApiException(
            HttpStatusCode.Unauthorized, IsExpired ? "Your sign-in has expired." : "You have been signed out.");
    }

    private async Task ReadAsync()
    {
        var id = Session.GetId((await state.GetAuthenticationStateAsync()).User);
        var session = id is null ? null : await sessions.FindAsync(id.Value);
        (Session, Principal) = session?.ToPrincipal(keys) is { } user && Access.AllowsAnything(user)
            ? (session, user)
            : (null, Principal);
    }
}
