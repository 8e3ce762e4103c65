using System.Security.Claims;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.JwtBearer;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Microsoft.IdentityModel.Tokens;

namespace Ecom.Hosting.Keys;

/// <summary>
/// Accepts the short-lived JSON Web Tokens with which the console acts for whoever is signed in. A service downloads
/// the public key from the console, so no service can create a token, and a token is valid for one service only.
/// </summary>
public static class ConsoleTokens
{
    /// <summary>The request header that carries a token.</summary>
    public const string Header = "X-Console-Token";

    /// <summary>The issuer of every token.</summary>
    public const string Issuer = "ecom-console";

    /// <summary>The claim with the name of the person or key.</summary>
    public const string NameClaim = "name";

    /// <summary>The claim with a person's id. It is absent if the user signed in with a key.</summary>
    public const string PersonClaim = "person";

    /// <summary>The console's path of the document that leads to its public keys.</summary>
    public const string DiscoveryPath = "/.well-known/openid-configuration";

    private const string Scheme = "ConsoleToken";

    /// <summary>Returns whether the caller is a person rather than a key.</summary>
    public static bool IsPerson(this ClaimsPrincipal caller) => caller.HasClaim(claim => claim.Type == PersonClaim);

    internal static string? SelectScheme(HttpContext context) =>
        context.Request.Headers.ContainsKey(Header) ? Scheme : null;

    internal static void AddConsoleTokens(this AuthenticationBuilder authentication)
    {
        authentication.AddScheme<JwtBearerOptions, JwtBearerHandler>(Scheme, null);
        authentication.Services.AddSingleton<IPostConfigureOptions<JwtBearerOptions>, JwtBearerPostConfigureOptions>();
        authentication.Services.AddOptions<JwtBearerOptions>(Scheme)
            .Configure<IConfiguration, ServiceIdentity>(Configure);
    }

    private static void Configure(JwtBearerOptions options, IConfiguration configuration, ServiceIdentity service)
    {
        // Without the console's address there is no public key, so every token is rejected.
        if (configuration["Services:Console"] is { } console)
        {
            options.MetadataAddress = console.TrimEnd('/') + DiscoveryPath;
        }

        options.RequireHttpsMetadata = false;
        options.RefreshInterval = TimeSpan.FromSeconds(5);
        options.MapInboundClaims = false;
        options.TokenValidationParameters = new TokenValidationParameters
        {
            ValidIssuer = Issuer,
            ValidAudience = service.Name,
            ValidAlgorithms = [SecurityAlgorithms.EcdsaSha256],
            NameClaimType = NameClaim,
            ClockSkew = TimeSpan.FromMinutes(1),
        };
        options.Events = new JwtBearerEvents
        {
            OnMessageReceived = received =>
            {
                received.Token = received.Request.Headers[Header];
                return Task.CompletedTask;
            },
        };
    }
}
