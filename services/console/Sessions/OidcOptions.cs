namespace Ecom.Console.Sessions;

/// <summary>The <c>Console:Oidc</c> settings for single sign-on with OpenID Connect.</summary>
internal sealed class OidcOptions
{
    /// <summary>
    /// The issuer address of the provider for single sign-on. It must use HTTPS, except on loopback. Without it, single
    /// sign-on is off.
    /// </summary>
    public Uri? Authority { get; init; }

    /// <summary>The console's client id at the provider.</summary>
    public string? ClientId { get; init; }

    /// <summary>The console's client secret.</summary>
    public string? ClientSecret { get; init; }

    /// <summary>The scopes to request besides <c>openid</c>, <c>profile</c> and <c>email</c>.</summary>
    public string[] Scopes { get; init; } = [];

    /// <summary>The claim that lists a person's groups.</summary>
    public string GroupsClaim { get; init; } = "groups";

    /// <summary>For each role, the list of groups whose members have it.</summary>
    public Dictionary<string, string[]> Roles { get; init; } = new(StringComparer.OrdinalIgnoreCase);

    public string[] GetRoles(IEnumerable<string> groups) =>
        [.. Hosting.Keys.Roles.All.Where(role => Roles.GetValueOrDefault(role, []).Intersect(groups).Any())];

    /// <summary>Returns what is wrong with the settings of a provider, or null.</summary>
    public string? Validate()
    {
        var known = Hosting.Keys.Roles.All;
        var isSecure = Authority is { IsAbsoluteUri: true } && (Authority.Scheme == "https" || Authority.IsLoopback);
        var hasKnownRoles = Roles.Count > 0 && !Roles.Keys.Except(known, StringComparer.OrdinalIgnoreCase).Any();
        return !isSecure ? "Console:Oidc:Authority must be an https address."
            : string.IsNullOrEmpty(ClientId) ? "Console:Oidc:ClientId is required."
            : !hasKnownRoles ? $"Console:Oidc:Roles must list groups for some of {string.Join(", ", known)}."
            : null;
    }
}
