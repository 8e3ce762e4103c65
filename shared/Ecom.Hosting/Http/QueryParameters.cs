using System.Collections.Frozen;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc.ApiExplorer;
using Microsoft.AspNetCore.Mvc.ModelBinding;
using Microsoft.AspNetCore.Routing;

namespace Ecom.Hosting.Http;

/// <summary>
/// Rejects a GET, PUT or DELETE with a query parameter that its endpoint does not declare. Ignoring a misspelt filter
/// would return all rows as if they matched, or change more than was meant.
/// </summary>
/// <param name="next">The next middleware.</param>
/// <param name="endpoints">The service's endpoints, with the parameters listed in its OpenAPI document.</param>
internal sealed class QueryParameters(RequestDelegate next, IApiDescriptionGroupCollectionProvider endpoints)
{
    // A lookup by id alone returns the same result for any query, so it is not checked.
    private readonly Lazy<FrozenDictionary<string, string[]>> _known = new(() => endpoints.ApiDescriptionGroups.Items
        .SelectMany(group => group.Items)
        .Where(endpoint => endpoint.HttpMethod is "GET" or "PUT" or "DELETE")
        .Select(endpoint => (
            Route: $"{endpoint.HttpMethod} {endpoint.RelativePath}",
            Parameters: endpoint.ParameterDescriptions
                .Where(parameter => parameter.Source == BindingSource.Query)
                .Select(parameter => parameter.Name)
                .ToArray()))
        .Where(endpoint => endpoint.Parameters.Length > 0 || endpoint.Route is not ['G', .., '}'])
        .ToFrozenDictionary(endpoint => endpoint.Route, endpoint => endpoint.Parameters));

    public Task InvokeAsync(HttpContext context)
    {
        if (!context.Request.QueryString.HasValue
            || context.GetEndpoint() is not RouteEndpoint endpoint
            || endpoint.Metadata.GetMetadata<AnyQueryParameter>() is not null
            || !_known.Value.TryGetValue(
                $"{context.Request.Method} {endpoint.RoutePattern.RawText?.TrimStart('/')}", out var known))
        {
            return next(context);
        }

        var unknown = context.Request.Query.Keys.Except(known, StringComparer.OrdinalIgnoreCase).ToArray();
        return unknown.Length == 0
            ? next(context)
            : QueryParameterExtensions.RejectUnknown(unknown, known).ExecuteAsync(context);
    }
}

/// <summary>Marks an endpoint whose unknown query parameters are ignored.</summary>
internal sealed class AnyQueryParameter;

/// <summary>Builds the rejection for unknown query parameters and lets endpoints opt out of the check.</summary>
public static class QueryParameterExtensions
{
    /// <summary>
    /// Ignores query parameters that the endpoint does not declare. Use it for endpoints that a shop's page depends on,
    /// where a stray parameter must not fail the request.
    /// </summary>
    public static TBuilder IgnoreUnknownParameters<TBuilder>(this TBuilder endpoint)
        where TBuilder : IEndpointConventionBuilder => endpoint.WithMetadata(new AnyQueryParameter());

    /// <summary>Creates the 400 response for unknown query parameters.</summary>
    /// <param name="unknown">The distinct names of the unknown parameters.</param>
    /// <param name="known">The names that the endpoint declares.</param>
    public static ValidationProblem RejectUnknown(
        IReadOnlyCollection<string> unknown, IReadOnlyCollection<string> known)
    {
        var hint = known.Count == 0 ? "This path takes none." : $"Known are {string.Join(", ", known)}.";
        return ApiErrors.Invalid(
            unknown.ToDictionary(name => name, _ => new[] { $"Unknown. {hint}" }),
            detail: hint,
            title: $"Unknown query parameter: {string.Join(", ", unknown)}");
    }
}
