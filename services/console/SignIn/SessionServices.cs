using Ecom.Console.Accounts;
using Ecom.Console.Api;
using Ecom.Console.Assistants;
using Ecom.Console.SecondFactor;
using Ecom.Console.Sessions;
using Ecom.Hosting;
using Ecom.Hosting.Keys;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.AspNetCore.Identity;
using Microsoft.AspNetCore.StaticAssets;

namespace Ecom.Console.SignIn;

/// <summary>Registers accounts, sessions and the ways to sign in.</summary>
internal static class SessionServices
{
    private const string KeyOrSession = "KeyOrSession";

    public static void AddSessions(this WebApplicationBuilder builder)
    {
        var services = builder.Services;
        services.AddAuthentication()
            .AddPolicyScheme(KeyOrSession, null, scheme => scheme.ForwardDefaultSelector = SelectScheme)
            .AddCookie(Session.Scheme, SessionCookies.Configure)
            .AddCookie(PendingSignIns.Scheme, PendingSignIns.Configure)
            .AddSingleSignOn(builder.Configuration);
        services.PostConfigure<AuthenticationOptions>(schemes => schemes.DefaultScheme = KeyOrSession);
        services.AddAuthorization(Access.AddPolicies);
        services.AddAntiforgery(antiforgery =>
        {
            antiforgery.Cookie.Name = "ecom-form";
            antiforgery.Cookie.SameSite = SameSiteMode.Lax;
            antiforgery.Cookie.SecurePolicy = CookieSecurePolicy.SameAsRequest;
        });
        services.AddDataProtection().SetApplicationName("ecom-console");
        services.AddSingleton<DataProtectionKeyStore>().AddOptions<KeyManagementOptions>()
            .Configure<DataProtectionKeyStore>((keys, store) => keys.XmlRepository = store);

        services.AddIdentityCore<Account>(Passwords.Configure).AddUserStore<IdentityStore>()
            .AddTokenProvider<AuthenticatorTokenProvider<Account>>(TokenOptions.DefaultAuthenticatorProvider);
        services.AddScoped<Authenticators>().AddScoped<PendingSignIns>();
        services.AddSingleton<SecondFactorStore>().AddSingleton<FactorSecrets>();
        services.AddScoped<Passwords>();
        services.AddSingleton<PersonStore>().AddSingleton<LockoutStore>().AddSingleton<KnownBrowsers>();
        services.AddSingleton<OneTimeLinkStore>();

        services.AddMemoryCache();
        services.AddCascadingAuthenticationState();
        services.AddScoped<CurrentUser>();
        services.AddSingleton<SessionStore>();
        services.AddSingleton<SessionCookies>();
        services.AddSingleton<SingleSignOn>();
        services.AddSingleton<SignInAudit>();
        services.AddSingleton<LoginLimit>();
        services.AddHosted<SigningKeyStore>();
        services.AddSingleton<TokenIssuer>();
    }

    private static void AddSingleSignOn(this AuthenticationBuilder authentication, IConfiguration configuration)
    {
        var settings = configuration.GetSection($"{ConsoleOptions.Section}:Oidc").Get<OidcOptions>();
        if (settings?.Authority is not null)
        {
            if (settings.Validate() is { } problem)
            {
                throw new InvalidOperationException(problem);
            }

            authentication.AddOpenIdConnect(oidc => SingleSignOn.Configure(oidc, settings));
        }
    }

    // The API accepts only keys and tokens, so a browser's cookie can never be used against it. Scripts and styles are
    // public, and need no query for the session.
    private static string SelectScheme(HttpContext context) =>
        context.Request.Path.StartsWithSegments("/v1") || context.Request.Path.StartsWithSegments(McpEndpoints.Path)
        || context.GetEndpoint()?.Metadata.GetMetadata<StaticAssetDescriptor>() is not null
            ? ApiKeys.Scheme
            : Session.Scheme;
}
