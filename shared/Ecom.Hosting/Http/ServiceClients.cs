using Ecom.Hosting.Keys;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Ecom.Hosting.Http;

/// <summary>Registers HTTP clients for calls between services.</summary>
public static class ServiceClients
{
    /// <summary>
    /// Adds a typed client that uses the address <c>Services:&lt;service&gt;</c>, this service's own key, retries with
    /// backoff and a circuit breaker. Read large responses with <see cref="HttpCompletionOption.ResponseHeadersRead"/>.
    /// </summary>
    /// <param name="builder">The service's builder.</param>
    /// <param name="service">Name in the configuration, for example "FeatureStore".</param>
    /// <exception cref="InvalidOperationException">
    /// Thrown when the client is first created if the address is not configured.
    /// </exception>
    public static IHttpClientBuilder AddServiceClient<TClient>(this WebApplicationBuilder builder, string service)
        where TClient : class =>
        WithResilience(builder.Services.AddHttpClient<TClient>(
            (services, http) => Configure(http, services, service)));

    /// <summary>Adds the same kind of client as a named client for <see cref="IHttpClientFactory"/>.</summary>
    /// <param name="builder">The service's builder.</param>
    /// <param name="service">
    /// The service's name in the configuration, for example "FeatureStore". It is also the client's name.
    /// </param>
    public static IHttpClientBuilder AddServiceClient(this WebApplicationBuilder builder, string service) =>
        WithResilience(builder.Services.AddHttpClient(
            service, (services, http) => Configure(http, services, service)));

    /// <summary>Keeps one handler for each client. It follows changes in DNS by renewing its connections.</summary>
    /// <remarks>
    /// By default the factory replaces a handler every two minutes. Each handler leaves two metric instruments behind,
    /// and the factory's timers keep a stopped service in memory.
    /// </remarks>
    internal static void KeepHandler(IHttpClientBuilder client) => client
        .SetHandlerLifetime(Timeout.InfiniteTimeSpan)
        .UseSocketsHttpHandler((handler, _) =>
        {
            handler.PooledConnectionLifetime = TimeSpan.FromMinutes(2);

            // A proxy's cookie would pin the client to one replica.
            handler.UseCookies = false;
        });

    private static void Configure(HttpClient http, IServiceProvider services, string service)
    {
        var address = services.GetRequiredService<IConfiguration>()[$"Services:{service}"]
            ?? throw new InvalidOperationException(
                $"Services:{service}, the address of that service, is not configured.");
        http.BaseAddress = new Uri(address.TrimEnd('/') + "/");
        http.Timeout = Timeout.InfiniteTimeSpan;
        if (services.GetRequiredService<IOptions<ApiKeyOptions>>().Value.Own is { } key)
        {
            http.DefaultRequestHeaders.Add("X-Api-Key", key);
        }
    }

    private static IHttpClientBuilder WithResilience(IHttpClientBuilder client)
    {
        client.AddHttpMessageHandler(services => new StallHandler(services.GetRequiredService<TimeProvider>()));
        client.AddStandardResilienceHandler(resilience =>
        {
            resilience.AttemptTimeout.Timeout = TimeSpan.FromSeconds(60);
            resilience.TotalRequestTimeout.Timeout = TimeSpan.FromSeconds(180);
            resilience.CircuitBreaker.SamplingDuration = TimeSpan.FromSeconds(120);
        });
        return client;
    }
}
