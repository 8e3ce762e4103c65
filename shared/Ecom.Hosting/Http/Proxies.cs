using Ecom.Hosting.Keys;
using Ecom.Hosting.Settings;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.HttpOverrides;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Ecom.Hosting.Http;

/// <summary>
/// Gives each request its client's IP address and the service's public address, from which links are then built.
/// </summary>
internal static class Proxies
{
    public static void AddProxies(this IServiceCollection services, string service)
    {
        services.AddSingleton<UntrustedProxyCheck>()
            .AddHealthChecks().AddCheck<UntrustedProxyCheck>("proxy", tags: ["ready"]);
        services.AddSingleton<IValidateOptions<ProxyOptions>, ProxyOptions.Validator>();
        services.AddOptions<ProxyOptions>().BindSettings(ProxyOptions.Section)
            .PostConfigure<IConfiguration>((proxy, configuration) => proxy.PublicUrl =
                new[] { configuration[$"{service}:PublicUrl"], proxy.PublicUrl }
                    .FirstOrDefault(url => !string.IsNullOrWhiteSpace(url))
                    ?.Trim().TrimEnd('/').Replace("{service}", service, StringComparison.Ordinal));

        // ASPNETCORE_FORWARDEDHEADERS_ENABLED uses the same options, so it cannot override the list.
        services.AddOptions<ForwardedHeadersOptions>().PostConfigure<IOptions<ProxyOptions>>((forwarded, proxy) =>
        {
            if (proxy.Value.GetTrustedNetworks() is { Length: > 0 } networks)
            {
                forwarded.ForwardedHeaders = ForwardedHeaders.All;
                forwarded.ForwardLimit = null;
                forwarded.KnownProxies.Clear();
                forwarded.KnownIPNetworks.Clear();
                Array.ForEach(networks, forwarded.KnownIPNetworks.Add);
            }
        });
    }

    public static IApplicationBuilder UseProxies(this IApplicationBuilder app)
    {
        var proxy = app.ApplicationServices.GetRequiredService<IOptions<ProxyOptions>>().Value;
        if (proxy.GetTrustedNetworks().Length > 0)
        {
            app.UseForwardedHeaders();
        }

        if (proxy.PublicUrl is { } url)
        {
            app.UsePublicUrl(new Uri(url));
        }

        var untrusted = app.ApplicationServices.GetRequiredService<UntrustedProxyCheck>();
        return app.Use(next => context =>
        {
            // The entries that trusted proxies added have been removed by now.
            if (context.Request.Headers.ContainsKey(ForwardedHeadersDefaults.XForwardedForHeaderName)
                && context.Connection.RemoteIpAddress is { } sender)
            {
                untrusted.Count(sender);
            }

            if (context.Request.PathBase.HasValue)
            {
                context.Response.OnStarting(static state => PrefixLocation((HttpContext)state), context);
            }

            return next(context);
        });
    }

    private static void UsePublicUrl(this IApplicationBuilder app, Uri url)
    {
        var (host, prefix) = (new HostString(url.Authority), new PathString(url.LocalPath.TrimEnd('/')));
        app.Use(next => context =>
        {
            var request = context.Request;

            // Other services follow the link in this document, and may be unable to reach the public address.
            if (request.Path.Value != ConsoleTokens.DiscoveryPath)
            {
                (request.Scheme, request.Host, request.PathBase) = (url.Scheme, host, prefix);
                request.Path = request.Path.StartsWithSegments(prefix, out var rest) ? rest : request.Path;
            }

            return next(context);
        });
    }

    private static Task PrefixLocation(HttpContext context)
    {
        if (context.Response is { StatusCode: < 300, Headers.Location: [['/', ..] path] })
        {
            context.Response.Headers.Location = context.Request.PathBase.ToUriComponent() + path;
        }

        return Task.CompletedTask;
    }
}
