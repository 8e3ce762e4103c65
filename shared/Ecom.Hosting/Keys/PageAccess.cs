using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Cors.Infrastructure;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Net.Http.Headers;

namespace Ecom.Hosting.Keys;

/// <summary>Allows browser calls (CORS) to endpoints that opt in, from the origins that the keys list.</summary>
public static class PageAccess
{
    /// <summary>
    /// The query parameter for the key. A beacon cannot set headers, and a request without custom headers needs no
    /// preflight.
    /// </summary>
    public const string KeyParameter = "writeKey";

    private const string Policy = "pages";

    // Browsers do not cache a preflight response for longer than this.
    private static readonly TimeSpan _preflightMaxAge = TimeSpan.FromHours(2);

    /// <summary>Allows browsers to call the endpoint, and also accepts the key in <see cref="KeyParameter"/>.</summary>
    public static TBuilder AllowPages<TBuilder>(this TBuilder endpoint)
        where TBuilder : IEndpointConventionBuilder => endpoint.RequireCors(Policy);

    internal static void AddPageAccess(this IServiceCollection services)
    {
        services.AddCors();
        services.AddOptions<CorsOptions>().Configure<ApiKeys>((cors, keys) => cors.AddPolicy(Policy, policy => policy
            .SetIsOriginAllowed(keys.AllowOrigin)
            .AllowAnyHeader()
            .WithMethods(HttpMethods.Get, HttpMethods.Post)
            .WithExposedHeaders(HeaderNames.RetryAfter)
            .SetPreflightMaxAge(_preflightMaxAge)));
    }

    /// <summary>
    /// Returns the key from the query string, or null if there is none or the endpoint does not allow browser calls.
    /// </summary>
    internal static string? GetQueryKey(HttpRequest request) =>
        request.QueryString.HasValue
        && request.HttpContext.GetEndpoint()?.Metadata.GetMetadata<IEnableCorsAttribute>() is not null
        && request.Query[KeyParameter] is [{ Length: > 0 } key]
            ? key
            : null;
}
