using Ecom.Hosting.Settings;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Ecom.Hosting.Keys;

internal static class ApiKeyExtensions
{
    public static void AddApiKeys(this WebApplicationBuilder builder)
    {
        builder.Services.AddOptions<ApiKeyOptions>().BindSettings(ApiKeyOptions.Section);
        builder.Services.AddHosted<ApiKeys>();

        // AddAuthentication would also load the data protection key ring, which only cookies need.
        builder.Services.AddWebEncoders()
            .AddAuthenticationCore(options => options.DefaultScheme = ApiKeys.Scheme);
        new AuthenticationBuilder(builder.Services)
            .AddScheme<AuthenticationSchemeOptions, ApiKeyHandler>(
                ApiKeys.Scheme, scheme => scheme.ForwardDefaultSelector = ConsoleTokens.SelectScheme)
            .AddConsoleTokens();
        builder.Services.AddAuthorizationBuilder()
            .SetFallbackPolicy(new AuthorizationPolicyBuilder().RequireAuthenticatedUser().Build());
        builder.Services.AddSingleton<ClientRateLimiter>();
        builder.Services.AddSingleton<VisitorRateLimiter>();
        builder.Services.AddPageAccess();

        // Routing would otherwise insist that the middleware for authorisation and CORS has seen every request.
        builder.Services.Configure<RouteOptions>(routes => routes.SuppressCheckForUnhandledSecurityMetadata = true);
    }
}
