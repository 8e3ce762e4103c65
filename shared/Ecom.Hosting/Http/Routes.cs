using System.Diagnostics.CodeAnalysis;
using Ecom.Hosting.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Ecom;

/// <summary>
/// Maps routes like ASP.NET Core, but compiles each route's parameter binding on its first request. A service has
/// dozens of routes, and compiling them all took a quarter of its startup work. A route has the name of its handler,
/// unless <c>WithName</c> gives it another.
/// </summary>
/// <remarks>
/// These methods are in a namespace that all services share, so they take precedence over those of ASP.NET Core.
/// </remarks>
public static class Routes
{
    /// <summary>Maps GET requests for a pattern.</summary>
    public static RouteHandlerBuilder MapGet(
        this IEndpointRouteBuilder routes, [StringSyntax("Route")] string pattern, Delegate handler) =>
        routes.MapMethods(pattern, [HttpMethods.Get], handler);

    /// <summary>Maps POST requests for a pattern.</summary>
    public static RouteHandlerBuilder MapPost(
        this IEndpointRouteBuilder routes, [StringSyntax("Route")] string pattern, Delegate handler) =>
        routes.MapMethods(pattern, [HttpMethods.Post], handler);

    /// <summary>Maps PUT requests for a pattern.</summary>
    public static RouteHandlerBuilder MapPut(
        this IEndpointRouteBuilder routes, [StringSyntax("Route")] string pattern, Delegate handler) =>
        routes.MapMethods(pattern, [HttpMethods.Put], handler);

    /// <summary>Maps PATCH requests for a pattern.</summary>
    public static RouteHandlerBuilder MapPatch(
        this IEndpointRouteBuilder routes, [StringSyntax("Route")] string pattern, Delegate handler) =>
        routes.MapMethods(pattern, [HttpMethods.Patch], handler);

    /// <summary>Maps DELETE requests for a pattern.</summary>
    public static RouteHandlerBuilder MapDelete(
        this IEndpointRouteBuilder routes, [StringSyntax("Route")] string pattern, Delegate handler) =>
        routes.MapMethods(pattern, [HttpMethods.Delete], handler);

    /// <summary>Maps requests with the given HTTP methods for a pattern.</summary>
    public static RouteHandlerBuilder MapMethods(
        this IEndpointRouteBuilder routes,
        [StringSyntax("Route")] string pattern,
        IEnumerable<string> httpMethods,
        Delegate handler)
    {
        var route = RouteHandlerServices.Map(
            routes, pattern, handler, httpMethods, RequestDelegateFactory.InferMetadata, BindAtFirstRequest);

        // The compiler's names for lambdas start with "<".
        return handler.Method.Name is ['<', ..] ? route : route.WithName(handler.Method.Name);
    }

    private static RequestDelegateResult BindAtFirstRequest(
        Delegate handler, RequestDelegateFactoryOptions options, RequestDelegateMetadataResult? metadata)
    {
        var bound = new Lazy<RequestDelegate>(() =>
        {
            NullItems.AddTo(options.EndpointBuilder!, handler.Method);
            return RequestDelegateFactory.Create(handler, options, metadata).RequestDelegate;
        });
        return new RequestDelegateResult(context => bound.Value(context), metadata?.EndpointMetadata ?? []);
    }
}
