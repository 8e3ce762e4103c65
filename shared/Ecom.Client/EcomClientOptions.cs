using System.ComponentModel.DataAnnotations;

namespace Ecom.Client;

/// <summary>The platform's addresses, the API key, and the timeout, retry and fallback settings.</summary>
/// <remarks>This class deliberately does not override ToString, to keep the API key out of logs.</remarks>
public sealed class EcomClientOptions
{
    /// <summary>Address of ingestion, for example "https://ingestion.shop.example". Needed to send events.</summary>
    public Uri? IngestionAddress { get; set; }

    /// <summary>The address of the recommendation service. Needed to request recommendations.</summary>
    public Uri? RecommendationAddress { get; set; }

    /// <summary>Address of the forecasting service. Needed for planning.</summary>
    public Uri? ForecastingAddress { get; set; }

    /// <summary>The address of the profiling service. Needed to read customer data.</summary>
    public Uri? ProfilingAddress { get; set; }

    /// <summary>The address of the fraud service. Needed to assess payments.</summary>
    public Uri? FraudAddress { get; set; }

    /// <summary>
    /// The API key. It needs the scope ingest for events and feedback, recommend for recommendations, view for
    /// forecasts, planning for changes to plans, customers for predictions, and assess for payments.
    /// </summary>
    [Required]
    public string ApiKey { get; set; } = "";

    /// <summary>The timeout of one attempt of a recommendation request. The default is 300 ms.</summary>
    public TimeSpan AttemptTimeout { get; set; } = TimeSpan.FromMilliseconds(300);

    /// <summary>
    /// The timeout of a recommendation request including retries, after which the fallback is used. The default is 700
    /// ms.
    /// </summary>
    public TimeSpan TotalTimeout { get; set; } = TimeSpan.FromMilliseconds(700);

    /// <summary>
    /// The timeout of the first request of a process, if longer than the other timeouts. It allows for JIT compilation,
    /// which can take seconds on a busy machine. The default is 5 seconds.
    /// </summary>
    public TimeSpan FirstTimeout { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// The number of retries after a transient failure (no connection, timeout, 408, 429 or 5xx without Retry-After), 0
    /// to 5. The default is 1.
    /// </summary>
    [Range(0, 5)]
    public int Retries { get; set; } = 1;

    /// <summary>
    /// The delay before the first retry. Later delays grow exponentially, with jitter. The default is 20 ms.
    /// </summary>
    public TimeSpan RetryDelay { get; set; } = TimeSpan.FromMilliseconds(20);

    /// <summary>
    /// The ratio of failed attempts, out of at least ten within ten seconds, that opens the circuit breaker for
    /// <see cref="BreakDuration"/>. The default is 0.5.
    /// </summary>
    [Range(0.01, 1)]
    public double FailureRatio { get; set; } = 0.5;

    /// <summary>How long the circuit breaker stays open. The default is 5 seconds.</summary>
    public TimeSpan BreakDuration { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// The timeout, including retries, of feedback, explanation, planning, customer and payment requests. The default
    /// is 10 seconds.
    /// </summary>
    public TimeSpan BackgroundTimeout { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// The number of responses cached as a fallback, about 2 KB each. The default is 2,048; 0 disables the cache.
    /// </summary>
    [Range(0, 1_000_000)]
    public int FallbackCacheSize { get; set; } = 2_048;

    /// <summary>How long a cached response can be used. The default is one hour.</summary>
    public TimeSpan FallbackCacheDuration { get; set; } = TimeSpan.FromHours(1);

    /// <summary>
    /// The products to show when the platform is unavailable and nothing is cached. The default is none.
    /// </summary>
    public IReadOnlyList<string> FallbackProducts { get; set; } = [];

    /// <summary>
    /// Whether to return an empty response instead of throwing when the platform is unavailable and there is no
    /// fallback. The default is false.
    /// </summary>
    public bool ReturnEmptyWhenUnavailable { get; set; }
}
