using Ecom.Shops.Cleaning;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Routing;

namespace Ecom.Hosting.Http;

/// <summary>Routing that decodes each path parameter exactly once, so that an id can contain any character.</summary>
/// <remarks>
/// Kestrel decodes all of a path except <c>%2F</c>, which makes the ids <c>a/b</c> and <c>a%2Fb</c> look the same. The
/// path is therefore rebuilt from the raw request with both <c>/</c> and <c>%</c> still encoded.
/// </remarks>
internal static class RouteIds
{
    // Ingestion cleans these ids before any service stores them.
    private static readonly string[] _cleaned = ["customerId", "productId"];

    // The rebuilt path includes that of the public address, so UseProxies must remove it afterwards.
    public static void UseRoutingWithIds(this IApplicationBuilder app) =>
        app.Use(RebuildPathAsync).UseProxies().UseRouting().Use(DecodeValuesAsync);

    private static Task RebuildPathAsync(HttpContext context, RequestDelegate next)
    {
        var target = context.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget.AsSpan();
        var path = target.IndexOf('?') is >= 0 and var query ? target[..query] : target;
        if (path.Contains('%'))
        {
            // A proxy may send an absolute URL.
            context.Request.Path = Rebuild(path[0] == '/' ? path.ToString() : new Uri(path.ToString()).AbsolutePath);
        }

        return next(context);
    }

    private static PathString Rebuild(string rawPath)
    {
        var segments = new Stack<string>();
        foreach (var segment in rawPath[1..].Split('/'))
        {
            if (segment == "..")
            {
                segments.TryPop(out _);
            }
            else if (segment != ".")
            {
                segments.Push(Uri.UnescapeDataString(segment)
                    .Replace("%", "%25", StringComparison.Ordinal)
                    .Replace("/", "%2F", StringComparison.Ordinal));
            }
        }

        return new PathString($"/{string.Join('/', segments.Reverse())}");
    }

    private static Task DecodeValuesAsync(HttpContext context, RequestDelegate next)
    {
        if (context.GetEndpoint() is RouteEndpoint { RoutePattern.Parameters.Count: 0 })
        {
            return next(context);
        }

        var values = context.Request.RouteValues;
        foreach (var (name, value) in values.ToArray())
        {
            if (value is string encoded)
            {
                var id = Uri.UnescapeDataString(encoded);
                values[name] = _cleaned.Contains(name) ? CleanText.ForLookup(id) : id;
            }
        }

        return next(context);
    }
}
