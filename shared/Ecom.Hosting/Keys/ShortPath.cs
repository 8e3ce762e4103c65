using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Ecom.Hosting.Keys;

/// <summary>Checks the key, its origins and its scopes directly, for endpoints that a shop's pages wait for.</summary>
/// <remarks>
/// ASP.NET Core creates a service scope, handlers and policy contexts for each request. A request with a suitable key
/// skips them. Every other request takes the usual path, which therefore decides on all rejections.
/// </remarks>
public static class ShortPath
{
    /// <summary>Allows the short path for an endpoint with one <see cref="Scopes.RequireScope"/>.</summary>
    /// <remarks>The endpoint must use only singleton services, and must write a body with each error.</remarks>
    public static TBuilder WithShortPath<TBuilder>(this TBuilder endpoint)
        where TBuilder : IEndpointConventionBuilder
    {
        endpoint.Finally(built => built.Metadata.Add(built.Metadata.OfType<AuthorizationPolicy>().Count() == 1
            ? new AcceptedScopes(Scopes.GetRequired(built.Metadata))
            : throw new InvalidOperationException($"{built.DisplayName} must call RequireScope exactly once.")));
        return endpoint;
    }

    /// <summary>Adds the short path around the usual middleware. It applies the rate limits too.</summary>
    internal static void UseShortPathAround(this IApplicationBuilder app, Action useUsualPath)
    {
        var services = app.ApplicationServices;
        var (keys, limit) = (services.GetRequiredService<ApiKeys>(), services.GetRequiredService<ClientRateLimiter>());
        RequestDelegate? rest = null;
        app.Use(usualPath => context =>
        {
            if (FindSuitableKey(context, keys) is not { } key)
            {
                return usualPath(context);
            }

            (context.User, context.RequestServices) = (key.Principal, services);
            return limit.EnforceAsync(context, rest!);
        });
        useUsualPath();
        app.Use(next => rest = next);
    }

    private static ApiKey? FindSuitableKey(HttpContext context, ApiKeys keys) =>
        context.GetEndpoint()?.Metadata.GetMetadata<AcceptedScopes>() is { } scopes
        && ConsoleTokens.SelectScheme(context) is null
        && ApiKeyHandler.PresentedKey(context.Request) is { } presented
        && keys.Find(presented) is { } key
        && key.FindRejectedOrigin(context.Request) is null
        && scopes.Allow(key)
            ? key
            : null;

    private sealed class AcceptedScopes(string[] scopes)
    {
        private readonly Func<string, bool> _contains = scopes.ToHashSet().Contains;

        public bool Allow(ApiKey key) => key.Scopes.Any(_contains);
    }
}
