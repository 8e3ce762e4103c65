using System.IO.Enumeration;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Ecom.Hosting.Http;

/// <summary>Limits the public port to the routes that Compose's proxy publishes in deploy/compose/Caddyfile.</summary>
/// <remarks>An Ingress can match neither a method, a sender nor an id in the middle of a path.</remarks>
internal static class PublicRoutes
{
    private static readonly Dictionary<string, (string[] Everyone, string[] ShopServers)> _requests = new()
    {
        ["ingestion"] = (
            [
                "/ecom.js", "/ecom-shopify.js", "/ecom-woocommerce.js", "/v1/batch", "/v1/import", "/beacon/v1/batch",
                "/v1/events", "/v1/track", "/v1/identify", "/v1/page", "/v1/screen", "/v1/group", "/v1/alias", "/v1/?",
                "/mp/collect", "/v1/projects/*/settings", "/sourceConfig", "/sourceConfig/", "/v1/connectors/*/webhook",
            ],
            ["PUT /v1/products/*"]),
        ["recommendation"] = (
            ["/v1/recommendations", "/v1/recommendations/batch", "/v1/recommendations/rank"],
            ["POST /v1/feedback", "GET /v1/ratings"]),
        ["fraud"] = ([], ["POST /v1/assess", "POST /v1/decisions/*/bank-result"]),
    };

    private static readonly string[] _hiddenInConsole =
        ["/v1/*", "/metrics*", "/health*", "/openapi*", "/docs*", "/scalar*", "/.well-known/*"];

    public static void UsePublicRoutes(this WebApplication app)
    {
        var proxy = app.Services.GetRequiredService<IOptions<ProxyOptions>>().Value;
        if (proxy.PublicPort is not { } port || proxy.GetShopNetworks() is not { Length: > 0 } servers)
        {
            return;
        }

        var service = app.Services.GetRequiredService<ServiceIdentity>().Name;
        app.Use(next => context => context.Connection.LocalPort != port || Allows(context)
            ? next(context)
            : ApiErrors.NotFound(
                "This route is not public",
                $"If a shop's server needs it, add {context.Connection.RemoteIpAddress} to the shop's servers.")
                .ExecuteAsync(context));

        bool Allows(HttpContext context) => IsPublic(
            service,
            context.Request.Method,
            context.Request.Path.Value ?? "",
            context.Connection.RemoteIpAddress is { } sender && Array.Exists(servers, one => one.Contains(sender)));
    }

    /// <summary>Returns whether a request may pass. Any other service is public only by an operator's choice.</summary>
    public static bool IsPublic(string service, string method, string path, bool isShopServer) =>
        service == "console" ? !Matches(_hiddenInConsole, path)
        : !_requests.TryGetValue(service, out var allowed) || Matches(allowed.Everyone, path)
            || (isShopServer && Matches(allowed.ShopServers, $"{method} {path}"));

    private static bool Matches(string[] patterns, string text) =>
        Array.Exists(patterns, pattern => FileSystemName.MatchesSimpleExpression(pattern, text));
}
