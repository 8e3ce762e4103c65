using System.Globalization;
using Ecom.Hosting.Health;
using Ecom.Hosting.Http;
using Ecom.Hosting.Jobs;
using Ecom.Hosting.Keys;
using Ecom.Hosting.OpenApi;
using Ecom.Hosting.Settings;
using Ecom.Hosting.Telemetry;
using Ecom.Shops;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;
using Scalar.AspNetCore;

namespace Ecom.Hosting;

/// <summary>
/// Configures what all services share: shop settings, telemetry, health checks, API keys, problem details and the API
/// reference.
/// </summary>
public static class ServiceDefaults
{
    /// <summary>
    /// Adds the defaults of every service. Call it first, then AddPostgres, AddRedis and AddMessaging as needed.
    /// </summary>
    /// <param name="builder">The service's builder.</param>
    /// <param name="service">
    /// The service's name in kebab case, for example "feature-store". It prefixes the service's queues and keys.
    /// </param>
    public static WebApplicationBuilder AddServiceDefaults(this WebApplicationBuilder builder, string service)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(service);

        // The machine's language must not put a decimal comma into SQL, CSS or an address.
        CultureInfo.DefaultThreadCurrentCulture = CultureInfo.InvariantCulture;
        builder.Configuration.AddSecretFiles();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.AddServerHeader = false);
        builder.Services.TryAddSingleton(TimeProvider.System);
        builder.Services.AddSingleton(new ServiceIdentity(service));
        builder.Services.AddSingleton<JobWaker>();
        builder.AddShop(service);
        builder.Services.Configure<HostOptions>(host => host.ShutdownTimeout = TimeSpan.FromSeconds(15));
        DelayedShutdown.AddTo(builder);

        builder.Services.AddHostedService<IdleMemory>();
        builder.AddTelemetry(service);
        builder.AddApiKeys();
        builder.AddProblems();
        builder.Services.AddProxies(service);
        builder.Services.ConfigureHttpClientDefaults(ServiceClients.KeepHandler);
        builder.AddHealth();
        builder.Services.AddApiReference(service);
        return builder;
    }

    /// <summary>Adds a hosted service that other components can also inject.</summary>
    public static IServiceCollection AddHosted<T>(this IServiceCollection services)
        where T : class, IHostedService =>
        services.AddSingleton<T>().AddHostedService(provider => provider.GetRequiredService<T>());

    /// <summary>
    /// Maps health checks, metrics, the OpenAPI document, the reference page and, with AddMessaging, <c>/v1/errors</c>.
    /// Also adds the middleware for problem details, keys, rate limits and body limits.
    /// </summary>
    /// <remarks>
    /// Every endpoint requires a key unless it opts out, and <c>RequireScope</c> declares its scopes. A GET, PUT or
    /// DELETE rejects undeclared query parameters unless it uses
    /// <see cref="QueryParameterExtensions.IgnoreUnknownParameters"/>.
    /// </remarks>
    /// <param name="app">The service.</param>
    /// <param name="useBeforeKeys">Adds middleware that must run before authentication.</param>
    public static WebApplication MapServiceDefaults(
        this WebApplication app, Action<IApplicationBuilder>? useBeforeKeys = null)
    {
        app.UseRoutingWithIds();
        app.UsePublicRoutes();
        app.UseExceptionHandler();
        app.UseWhen(context => context.Request.Headers.Origin.Count > 0, fromPages => fromPages.UseCors());
        app.UseShortPathAround(() =>
        {
            app.UseStatusCodePages();
            useBeforeKeys?.Invoke(app);
            app.UseAuthentication();
            var limit = app.Services.GetRequiredService<ClientRateLimiter>();
            app.Use(next => context => limit.EnforceAsync(context, next));
            app.UseAuthorization();
        });
        app.Use(ServiceKeys.EnforceAsync);
        app.UsePublicPort();
        app.UseMiddleware<QueryParameters>();
        app.Use(BodyLimits.EnforceAsync);
        app.UseJobWaker();

        app.MapHealth();
        app.MapPrometheusScrapingEndpoint("/metrics").AllowAnonymous();
        app.MapOpenApi().AllowAnonymous();

        // The page must not offer or call Scalar's hosted services.
        app.MapScalarApiReference("/docs", reference => reference
                .DisableDefaultFonts().DisableAgent().DisableMcp().DisableTelemetry().HideDeveloperTools())
            .AllowAnonymous();
        foreach (var endpoints in app.Services.GetServices<DefaultEndpoints>())
        {
            endpoints.Map(app);
        }

        return app;
    }

    private static void UseJobWaker(this WebApplication app)
    {
        var jobs = app.Services.GetRequiredService<JobWaker>();
        app.Services.GetRequiredService<Shop>().Changing += _ => jobs.WakeAll();
        app.Use(next => context =>
        {
            if (TelemetryExtensions.IsBusiness(context))
            {
                jobs.NotifyActive();
            }

            return HttpMethods.IsGet(context.Request.Method) ? next(context) : WriteAsync(next, context);
        });

        async Task WriteAsync(RequestDelegate next, HttpContext context)
        {
            await next(context);
            jobs.NotifyWritten();
        }
    }

    private static void AddShop(this WebApplicationBuilder builder, string service)
    {
        builder.Services.AddOptions<ShopOptions>()
            .Configure<IConfiguration, StoredShop>(ShopFile.Bind)
            // A service's own base currency setting overrides the shop's.
            .PostConfigure<IConfiguration>((shop, configuration) =>
                shop.ChooseCurrency(configuration[$"{service}:BaseCurrency"]))
            .ValidateOnStart();
        builder.Services.AddSingleton<IValidateOptions<ShopOptions>, ShopOptions.Validator>();
        builder.Services.AddSingleton(services => new StoredShop(services));
        builder.Services.AddSingleton<Shop>();
        if (ShopFile.GetPath(builder.Configuration) is not null)
        {
            builder.Services.AddHostedService<ShopFile>();
        }
    }
}
