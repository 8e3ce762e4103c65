using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace Ecom.Client;

/// <summary>Where the platform is, and how long a shop page waits for it.</summary>
/// <remarks>A class without text form on purpose: the key must not end up in a log.</remarks>
public sealed class EcomClientOptions
{
    /// <summary>Address of ingestion, for example "https://ingestion.shop.example". Needed to send events.</summary>
    public Uri? IngestionAddress { get; set; }

    /// <summary>Address of the recommendation service. Needed to ask for recommendations.</summary>
    public Uri? RecommendationAddress { get; set; }

    /// <summary>Address of the forecasting service. Needed for planning.</summary>
    public Uri? ForecastingAddress { get; set; }

    /// <summary>Address of the profiling service. Needed to ask about customers.</summary>
    public Uri? ProfilingAddress { get; set; }

    /// <summary>
    /// Key of scope read (recommendations, forecasts, customers), ingest (events, feedback) and ops (planning).
    /// </summary>
    [Required]
    public string ApiKey { get; set; } = "";

    /// <summary>How long one attempt of a question may take. Default 300 ms.</summary>
    public TimeSpan AttemptTimeout { get; set; } = TimeSpan.FromMilliseconds(300);

    /// <summary>How long a question may take with all attempts; then the fallback answers. Default 700 ms.</summary>
    public TimeSpan TotalTimeout { get; set; } = TimeSpan.FromMilliseconds(700);

    /// <summary>
    /// How long the first question of a process may take, if that is longer: it also waits for code to be compiled,
    /// which takes seconds where processor time is short. Default 5 seconds.
    /// </summary>
    public TimeSpan FirstTimeout { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Further attempts of a question after a failure that passes by itself (no connection, time-out, 408, 429, 5xx
    /// without Retry-After), 0 to 5. Default 1.
    /// </summary>
    [Range(0, 5)]
    public int Retries { get; set; } = 1;

    /// <summary>Wait before the second attempt; it doubles, and half of it is left to chance. Default 20 ms.</summary>
    public TimeSpan RetryDelay { get; set; } = TimeSpan.FromMilliseconds(20);

    /// <summary>
    /// Share of failed attempts within ten seconds, of at least ten, after which the platform is left alone for
    /// <see cref="BreakDuration"/>. Default 0.5.
    /// </summary>
    [Range(0.01, 1)]
    public double FailureRatio { get; set; } = 0.5;

    /// <summary>How long the platform is left alone once too many attempts failed. Default 5 seconds.</summary>
    public TimeSpan BreakDuration { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>How long feedback and explanations may take, with retries. Default 10 seconds.</summary>
    public TimeSpan BackgroundTimeout { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>Deprecated. Use <see cref="BackgroundTimeout"/>.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public TimeSpan PatientTimeout { get => BackgroundTimeout; set => BackgroundTimeout = value; }

    /// <summary>
    /// Answers kept in memory for the time when the platform is down, about 2 KB each. Default 2,048; 0 keeps none.
    /// </summary>
    [Range(0, 1_000_000)]
    public int FallbackCacheSize { get; set; } = 2_048;

    /// <summary>Deprecated. Use <see cref="FallbackCacheSize"/>.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public int RememberedAnswers { get => FallbackCacheSize; set => FallbackCacheSize = value; }

    /// <summary>Age at which a remembered answer is no longer given. Default one hour.</summary>
    public TimeSpan FallbackCacheDuration { get; set; } = TimeSpan.FromHours(1);

    /// <summary>Deprecated. Use <see cref="FallbackCacheDuration"/>.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public TimeSpan RememberedFor { get => FallbackCacheDuration; set => FallbackCacheDuration = value; }

    /// <summary>
    /// Products for a storefront that starts while the platform is down and so remembers nothing. Default none.
    /// </summary>
    public IReadOnlyList<string> FallbackProducts { get; set; } = [];

    /// <summary>
    /// Whether a question gets an answer without products, rather than an exception, when the platform is down and
    /// there is nothing else to answer with. Default false.
    /// </summary>
    public bool ReturnEmptyWhenUnavailable { get; set; }

    /// <summary>Deprecated. Use <see cref="ReturnEmptyWhenUnavailable"/>.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public bool EmptyWhenAway { get => ReturnEmptyWhenUnavailable; set => ReturnEmptyWhenUnavailable = value; }
}
