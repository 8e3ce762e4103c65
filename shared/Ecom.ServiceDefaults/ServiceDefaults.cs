using Ecom.ServiceDefaults.Health;
using Ecom.ServiceDefaults.Http;
using Ecom.ServiceDefaults.Jobs;
using Ecom.ServiceDefaults.Keys;
using Ecom.ServiceDefaults.OpenApi;
using Ecom.ServiceDefaults.Telemetry;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;
using Scalar.AspNetCore;

namespace Ecom.ServiceDefaults;

/// <summary>How every service behaves: the shop, telemetry, health, keys, problem details, API reference.</summary>
public static class ServiceDefaults
{
    /// <summary>
    /// Adds what every service has. Call it first, then AddPostgres, AddRedis, AddMessaging as needed.
    /// </summary>
    /// <param name="builder">The service's builder.</param>
    /// <param name="service">Name of the service, kebab case, for example "feature-store": prefix of its queues and
    /// keys.</param>
    public static WebApplicationBuilder AddServiceDefaults(this WebApplicationBuilder builder, string service)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(service);

        builder.WebHost.ConfigureKestrel(kestrel => kestrel.AddServerHeader = false);
        builder.Services.TryAddSingleton(TimeProvider.System);
        builder.Services.AddSingleton(new ServiceIdentity(service));
        builder.AddShop(service);
        builder.Services.Configure<HostOptions>(host => host.ShutdownTimeout = TimeSpan.FromSeconds(15));

        builder.Services.AddHostedService<IdleMemory>();
        builder.AddTelemetry(service);
        builder.AddApiKeys();
        builder.AddProblems();
        builder.AddHealth();
        builder.Services.AddApiReference(service);
        return builder;
    }

    /// <summary>Adds something that runs in the background and that other parts of the service use.</summary>
    public static IServiceCollection AddHosted<T>(this IServiceCollection services)
        where T : class, IHostedService =>
        services.AddSingleton<T>().AddHostedService(provider => provider.GetRequiredService<T>());

    /// <summary>
    /// Maps health, metrics, OpenAPI document and reference page, with AddMessaging also <c>/v1/errors</c>, and puts
    /// problems, keys, rate limits and body limits before the endpoints.
    /// </summary>
    /// <remarks>
    /// Every endpoint needs a key unless it says otherwise; scopes are stated by <c>RequireScope</c>. A GET refuses
    /// query parameters that it does not declare, but for <see
    /// cref="QueryParameterExtensions.IgnoreUnknownParameters"/>.
    /// </remarks>
    /// <param name="app">The service.</param>
    /// <param name="useBeforeKeys">Adds what must have seen a request before its key is looked for.</param>
    public static WebApplication MapServiceDefaults(
        this WebApplication app, Action<IApplicationBuilder>? useBeforeKeys = null)
    {
        app.UseRoutingWithIds();
        app.UseExceptionHandler();
        app.UseStatusCodePages();
        app.UseCors();
        useBeforeKeys?.Invoke(app);
        app.UseAuthentication();
        var limit = app.Services.GetRequiredService<ClientLimit>();
        app.Use(next => context => limit.PassAsync(context, next));
        app.UseAuthorization();
        app.UseMiddleware<QueryParameters>();
        app.Use(BodyLimits.EnforceAsync);

        app.MapHealth();
        app.MapPrometheusScrapingEndpoint("/metrics").AllowAnonymous();
        app.MapOpenApi().AllowAnonymous();
        app.MapScalarApiReference("/docs", reference => reference.DisableDefaultFonts()).AllowAnonymous();
        foreach (var endpoints in app.Services.GetServices<DefaultEndpoints>())
        {
            endpoints.Map(app);
        }

        return app;
    }

    private static void AddShop(this WebApplicationBuilder builder, string service)
    {
        builder.Services.AddOptions<ShopOptions>()
            .Configure<IConfiguration>(ShopFile.Bind)
            // Services that count money have a setting of their own; without it the shop's counts.
            .PostConfigure<IConfiguration>((shop, configuration) =>
                shop.BaseCurrency = configuration[$"{service}:BaseCurrency"] ?? shop.BaseCurrency)
            .ValidateOnStart();
        builder.Services.AddSingleton<IValidateOptions<ShopOptions>, ShopOptions.Check>();
        builder.Services.AddSingleton<Shop>();
        if (ShopFile.PathIn(builder.Configuration) is not null)
        {
            builder.Services.AddHostedService<ShopFile>();
        }
    }
}
