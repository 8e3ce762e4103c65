using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Http.Resilience;
using Microsoft.Extensions.Options;
using Polly;

namespace Ecom.Client;

/// <summary>Registers the Ecom clients for dependency injection.</summary>
public static class EcomClientExtensions
{
    /// <summary>The name of the HttpClient that requests recommendations, for further configuration.</summary>
    public const string PageClient = "Ecom.Recommendation";

    /// <summary>The name of the HttpClient for feedback and explanations.</summary>
    public const string BackgroundClient = "Ecom.Recommendation.Patient";

    /// <summary>Name of the HttpClient that sends events.</summary>
    public const string EventClient = "Ecom.Ingestion";

    /// <summary>The name of the HttpClient for planning.</summary>
    public const string PlannerClient = "Ecom.Forecasting";

    /// <summary>The name of the HttpClient for customer data.</summary>
    public const string ProfileClient = "Ecom.Profiling";

    /// <summary>The name of the HttpClient that assesses payments.</summary>
    public const string PaymentClient = "Ecom.Fraud";

    private const string KeyHeader = "X-Api-Key";

    // DNS names are resolved again after this time, so that address changes are picked up.
    private static readonly TimeSpan _connectionLifetime = TimeSpan.FromMinutes(2);

    /// <summary>
    /// Registers <see cref="RecommendationClient"/>, <see cref="IngestionClient"/>, <see cref="PlanningClient"/>,
    /// <see cref="CustomerClient"/>, <see cref="FraudClient"/> and <see cref="PrivacyClient"/> as singletons.
    /// </summary>
    /// <param name="services">The storefront's services.</param>
    /// <param name="configure">Sets the addresses, the API key and any other options.</param>
    /// <exception cref="OptionsValidationException">
    /// Thrown on first use if a setting is missing or out of range.
    /// </exception>
    public static IServiceCollection AddEcomClient(
        this IServiceCollection services, Action<EcomClientOptions> configure)
    {
        ArgumentNullException.ThrowIfNull(services);
        services.AddOptions<EcomClientOptions>().Configure(configure)
            .Validate(
                settings => !string.IsNullOrWhiteSpace(settings.ApiKey),
                $"{nameof(EcomClientOptions.ApiKey)} is missing.")
            .Validate(
                settings => settings is { Retries: >= 0 and <= 5, FailureRatio: > 0 and <= 1, FallbackCacheSize: >= 0 }
                    && settings.AttemptTimeout > TimeSpan.Zero
                    && settings.FirstTimeout >= TimeSpan.Zero
                    && settings.TotalTimeout >= settings.AttemptTimeout,
                "A setting is out of range, or TotalTimeout is shorter than AttemptTimeout.");
        var first = new FirstRequestTracker();
        var pages = Add(
            services,
            PageClient,
            settings => settings.RecommendationAddress,
            settings => settings.TotalTimeout + settings.FirstTimeout);
        pages.AddResilienceHandler(
            "page", (pipeline, context) => BuildPagePipeline(pipeline, GetOptions(context.ServiceProvider), first));
        pages.AddHttpMessageHandler(first.CreateHandler);
        Add(services, BackgroundClient, options => options.RecommendationAddress, options => options.BackgroundTimeout)
            .AddResilienceHandler("patient", (pipeline, context) =>
                BuildLongTimeoutPipeline(pipeline, GetOptions(context.ServiceProvider)));

        // This client has its own retries, which follow Retry-After and may take longer than a page can wait.
        Add(services, EventClient, settings => settings.IngestionAddress, _ => TimeSpan.FromSeconds(30));
        services.AddSingleton(provider => new RecommendationClient(
            provider.GetRequiredService<IHttpClientFactory>().CreateClient(PageClient),
            provider.GetRequiredService<IHttpClientFactory>().CreateClient(BackgroundClient),
            GetOptions(provider),
            provider.GetService<TimeProvider>()));
        AddTypedClient(
            services, PlannerClient, settings => settings.ForecastingAddress, http => new PlanningClient(http));
        AddTypedClient(
            services, ProfileClient, settings => settings.ProfilingAddress, http => new CustomerClient(http));
        AddTypedClient(services, PaymentClient, settings => settings.FraudAddress, http => new FraudClient(http));
        services.AddSingleton(provider => new PrivacyClient(
            provider.GetRequiredService<IHttpClientFactory>().CreateClient(EventClient)));
        services.AddSingleton(provider => new IngestionClient(
            provider.GetRequiredService<IHttpClientFactory>().CreateClient(EventClient),
            clock: provider.GetService<TimeProvider>()));
        return services;
    }

    private static EcomClientOptions GetOptions(IServiceProvider provider) =>
        provider.GetRequiredService<IOptions<EcomClientOptions>>().Value;

    private static void AddTypedClient<T>(
        IServiceCollection services, string name, Func<EcomClientOptions, Uri?> address, Func<HttpClient, T> create)
        where T : class
    {
        Add(services, name, address, settings => settings.BackgroundTimeout)
            .AddResilienceHandler("patient", (pipeline, context) =>
                BuildLongTimeoutPipeline(pipeline, GetOptions(context.ServiceProvider)));
        services.AddSingleton(provider => create(
            provider.GetRequiredService<IHttpClientFactory>().CreateClient(name)));
    }

    private static IHttpClientBuilder Add(
        IServiceCollection services,
        string name,
        Func<EcomClientOptions, Uri?> address,
        Func<EcomClientOptions, TimeSpan> timeout)
    {
        var client = services.AddHttpClient(name, (provider, http) =>
        {
            var settings = GetOptions(provider);
            var where = address(settings)
                ?? throw new InvalidOperationException($"Set {name.Split('.')[1]}Address in AddEcomClient.");
            http.BaseAddress = new Uri(where.ToString().TrimEnd('/') + "/");
            http.DefaultRequestHeaders.Add(KeyHeader, settings.ApiKey);

            // The pipeline times out each attempt; this timeout covers whatever the pipeline does not.
            http.Timeout = timeout(settings) + settings.AttemptTimeout;
        });

        // The clients are singletons, so connections are recycled instead of handlers.
        return client
            .RedactLoggedHeaders([KeyHeader, "Authorization"])
            .UseSocketsHttpHandler((handler, _) => handler.PooledConnectionLifetime = _connectionLifetime)
            .SetHandlerLifetime(Timeout.InfiniteTimeSpan);
    }

    private static void BuildPagePipeline(
        ResiliencePipelineBuilder<HttpResponseMessage> pipeline, EcomClientOptions settings, FirstRequestTracker first)
    {
        pipeline.AddTimeout(Timeout(settings.TotalTimeout));
        AddRetry(pipeline, settings.Retries, settings.RetryDelay);
        pipeline
            .AddCircuitBreaker(new HttpCircuitBreakerStrategyOptions
            {
                FailureRatio = settings.FailureRatio,
                MinimumThroughput = 10,
                SamplingDuration = TimeSpan.FromSeconds(10),
                BreakDuration = settings.BreakDuration,
            })
            .AddTimeout(Timeout(settings.AttemptTimeout));

        HttpTimeoutStrategyOptions Timeout(TimeSpan usual) => new()
        {
            TimeoutGenerator = _ => ValueTask.FromResult(first.GetTimeout(usual, settings.FirstTimeout)),
        };
    }

    // Writes are idempotent and are retried like reads, unless they are marked as send-once.
    private static void BuildLongTimeoutPipeline(
        ResiliencePipelineBuilder<HttpResponseMessage> pipeline, EcomClientOptions settings)
    {
        pipeline.AddTimeout(settings.BackgroundTimeout);
        AddRetry(pipeline, 3, TimeSpan.FromMilliseconds(200));
        pipeline.AddTimeout(settings.BackgroundTimeout / 2);
    }

    // Responses with a Retry-After header are not retried here.
    private static void AddRetry(
        ResiliencePipelineBuilder<HttpResponseMessage> pipeline, int retries, TimeSpan delay)
    {
        if (retries == 0)
        {
            return;
        }

        pipeline.AddRetry(new HttpRetryStrategyOptions
        {
            MaxRetryAttempts = retries,
            Delay = delay,
            BackoffType = DelayBackoffType.Exponential,
            UseJitter = true,
            ShouldRetryAfterHeader = false,
            ShouldHandle = attempt => ValueTask.FromResult(
                HttpClientResiliencePredicates.IsTransient(attempt.Outcome)
                && attempt.Outcome.Result?.Headers.RetryAfter is null
                && !IsSentOnce(attempt.Context.GetRequestMessage())),
        });
    }

    private static bool IsSentOnce(HttpRequestMessage? request) =>
        request is not null && request.Options.TryGetValue(JsonRequests.Once, out var once) && once;
}
