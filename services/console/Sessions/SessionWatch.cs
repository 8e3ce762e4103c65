using Ecom.Hosting.Keys;
using Microsoft.AspNetCore.Components.Authorization;
using Microsoft.AspNetCore.Components.Server;

namespace Ecom.Console.Sessions;

/// <summary>Revalidates open pages, so that they lose access within 30 seconds after their key is revoked.</summary>
internal sealed class SessionWatch(ILoggerFactory loggers, ApiKeys keys)
    : RevalidatingServerAuthenticationStateProvider(loggers)
{
    protected override TimeSpan RevalidationInterval => TimeSpan.FromSeconds(30);

    protected override Task<bool> ValidateAuthenticationStateAsync(
        AuthenticationState authenticationState, CancellationToken cancellationToken) =>
        Task.FromResult(Session.IsValid(keys, authenticationState.User));
}
