using System.Net;
using System.Security.Claims;
using Ecom.Console.Api;
using Ecom.Hosting.Keys;
using Microsoft.AspNetCore.Components.Authorization;

namespace Ecom.Console.Sessions;

/// <summary>The user of one browser tab.</summary>
public sealed class CurrentUser(AuthenticationStateProvider state, ApiKeys keys)
{
    /// <summary>The user as of the last check. The layout checks before it shows a page.</summary>
    public ClaimsPrincipal Principal { get; private set; } = new();

    /// <summary>The person's e-mail address or the key's name, as services record it.</summary>
    public string Name => Principal.Identity?.Name ?? "";

    /// <summary>Returns whether to offer the user something. The services enforce the rights themselves.</summary>
    /// <param name="access">A constant of <see cref="Access"/>.</param>
    public bool Can(string access) => Access.Allows(Principal, access);

    public async Task LoadAsync() => Principal = (await state.GetAuthenticationStateAsync()).User;

    /// <summary>Returns the user for a request to a service.</summary>
    /// <exception cref="ApiException">The sign-in has ended.</exception>
    public async Task<ClaimsPrincipal> RequireAsync()
    {
        await LoadAsync();
        return Session.IsValid(keys, Principal)
            ? Principal
            : throw new ApiException(HttpStatusCode.Unauthorized, "Your sign-in has expired.");
    }
}
