using System.IO.Enumeration;
using System.Security.Claims;
using Ecom.Hosting.Http;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Ecom.Hosting.Keys;

/// <summary>Limits each service's own key to the requests that the service makes to each of the others.</summary>
/// <remarks>
/// Scopes are too coarse for this, and an upgrade does not rewrite the key file. A request needs its scope as well.
/// </remarks>
internal static class ServiceKeys
{
    /// <summary>The claim that marks a service's own key, and holds its name.</summary>
    public const string ClaimType = "service-key";

    private const string EventLog = "GET /v1/log";
    private const string Catalogue = "GET /v1/log/products";
    private const string ModelFiles = "GET /v1/models/*/artefact";
    private const string Changes = "GET /v1/audit/configuration";
    private const string ErasurePreview = "GET /v1/customers/*/erasure";
    private const string Lists = "GET /v1/recommendations";

    private static readonly string[] _common = ["GET /v1/shared-settings/*", "GET /v1/shop"];

    private static readonly string[] _people =
        ["GET /v1/customers/*/export", "POST /v1/reinstated-ids", "POST /v1/inbox/missing"];

    /// <summary>The requests of each key, by the service that receives them.</summary>
    public static IReadOnlyDictionary<string, Dictionary<string, string[]>> Requests { get; } =
        new Dictionary<string, Dictionary<string, string[]>>
        {
            ["ingestion"] = new()
            {
                ["feature-store"] = _people,
                ["recommendation"] = _people,
                ["profiling"] = [.. _people, ErasurePreview],
                ["analytics"] = _people,
                ["fraud"] =
                [
                    .. _people, ErasurePreview, "POST /v1/buyers/search", "POST /v1/privacy/erased-payments",
                    "POST /v1/held-orders/search",
                ],
            },
            ["feature-store"] = new() { ["ingestion"] = [EventLog] },
            ["training"] = new()
            {
                ["ingestion"] = [Catalogue],
                ["feature-store"] = ["GET /v1/history/*"],
                ["fraud"] = ["GET /v1/history/*", "GET /v1/models"],
                ["recommendation"] = ["GET /v1/placements"],
            },
            ["recommendation"] = new()
            {
                ["ingestion"] = [Catalogue],
                ["training"] = [ModelFiles],
                ["profiling"] = ["POST /v1/recipients"],

                // It calls its own route to warm up.
                ["recommendation"] = [Lists],
            },
            ["forecasting"] = new() { ["ingestion"] = [EventLog] },
            ["profiling"] = new()
            {
                ["ingestion"] = [EventLog, Catalogue, "POST /v1/contacts/*"],
                ["training"] = [ModelFiles],
                ["recommendation"] = [Lists, "POST /v1/recommendations/export"],
            },
            ["fraud"] = new()
            {
                ["ingestion"] = [EventLog, "GET /v1/summary"],
                ["training"] = [ModelFiles, "GET /v1/models/fraud/challenger"],
            },
            ["console"] = [],
            ["analytics-service"] = new()
            {
                ["ingestion"] = [Changes, EventLog, Catalogue, "GET /v1/orders/*", "GET /v1/data-health/senders"],
                ["training"] = [Changes],
                ["recommendation"] =
                [
                    Changes, "GET /v1/recommendations/served/*", "GET /v1/metrics/uplift",
                    "GET /v1/metrics/credited-sales",
                ],
                ["forecasting"] =
                    [Changes, "GET /v1/promotions", "GET /v1/calendar", "GET /v1/stock-health/lost-sales"],
                ["profiling"] = ["GET /v1/segments", "GET /v1/segments/*/customers", "GET /v1/audiences/uplift"],
                ["fraud"] = [Changes, "GET /v1/payment-events", "GET /v1/results/stopped"],
            },
        };

    /// <summary>Returns whether a key is a service's own.</summary>
    /// <remarks>A key with a scope that no release gave that service is the shop's, and only shares the name.</remarks>
    public static bool Includes(string client, IReadOnlyList<string> scopes) =>
        Requests.ContainsKey(client) && scopes.Contains(Scopes.Service) && scopes.All(scope => (client, scope)
            is (_, Scopes.Service or Scopes.Read) or ("ingestion", Scopes.Privacy) or ("analytics-service", Scopes.View)
            or ("training" or "console", Scopes.Ops) or ("console", Scopes.Fraud));

    /// <summary>The middleware that responds with 403 to any other request with such a key.</summary>
    public static Task EnforceAsync(HttpContext context, RequestDelegate next)
    {
        if (context.User.FindFirstValue(ClaimType) is not { } service
            || context.GetEndpoint()?.Metadata.GetMetadata<IAllowAnonymous>() is not null)
        {
            return next(context);
        }

        var request = $"{context.Request.Method} {context.Request.Path.Value}";
        var receiver = context.RequestServices.GetRequiredService<ServiceIdentity>().Name;
        var allowed = _common.Concat(Requests[service].GetValueOrDefault(receiver, []));
        return allowed.Any(one => FileSystemName.MatchesSimpleExpression(one, request))
            ? next(context)
            : ApiErrors.Create(
                StatusCodes.Status403Forbidden,
                $"The key {service} allows only the requests that its service makes. Use a key of your own.",
                "Not this service's job").ExecuteAsync(context);
    }
}
