using System.ComponentModel.DataAnnotations;
using Ecom.Hosting.Settings;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Visitors;
using Microsoft.Extensions.Options;

namespace Ecom.Recommendation;

/// <summary>The <c>Recommendation</c> configuration section, which is validated at startup.</summary>
internal sealed class RecommendationOptions
{
    public const string Section = "Recommendation";

    /// <summary>
    /// The number of products stored in a customer's list. It exceeds the number shown, because purchased and sold-out
    /// products are removed. Default 100.
    /// </summary>
    [Range(10, 500)]
    public int ListLength { get; init; } = 100;

    /// <summary>The number of similar products stored for each product. Default 50.</summary>
    [Range(5, 500)]
    public int SimilarLength { get; init; } = 50;

    /// <summary>The maximum number of products in a response. Default 50.</summary>
    [Range(1, 200)]
    [FormerName("LongestAnswer")]
    public int MaxProductsPerResponse { get; init; } = 50;

    /// <summary>The number of most recent products that make up a visitor's session. Default 20.</summary>
    [Range(1, 100)]
    public int SessionLength { get; init; } = 20;

    /// <summary>How long a session is retained after its last event. Default 7 days.</summary>
    [Range(typeof(TimeSpan), "00:10:00", "90.00:00:00")]
    public TimeSpan SessionLifetime { get; init; } = TimeSpan.FromDays(7);

    /// <summary>
    /// How long an import must be idle before the lists of imported visitors are built. Default 3 seconds.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00.1", "00:05:00")]
    public TimeSpan ImportPause { get; init; } = TimeSpan.FromSeconds(3);

    /// <summary>The timeout for Redis reads, after which a response is served from memory. Default 250 ms.</summary>
    [Range(typeof(TimeSpan), "00:00:00.01", "00:01:00")]
    [FormerName("RedisPatience")]
    public TimeSpan RedisTimeout { get; init; } = TimeSpan.FromMilliseconds(250);

    /// <summary>The number of days, ending at the newest event, that popularity is computed over. Default 28.</summary>
    [Range(1, 365)]
    public int PopularDays { get; init; } = 28;

    /// <summary>The number of days that a product counts as a new arrival. Default 30.</summary>
    [Range(1, 365)]
    public int NewArrivalDays { get; init; } = 30;

    /// <summary>The interval for recomputing popular and trending products. Default 10 seconds.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "01:00:00")]
    public TimeSpan PopularInterval { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The interval for recomputing each segment's popular products. Default 1 minute.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "1.00:00:00")]
    public TimeSpan SegmentInterval { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>
    /// The number of days of baskets, ending at the newest, that co-purchases are counted over. Default 365.
    /// </summary>
    [Range(1, 365)]
    public int TogetherDays { get; init; } = 365;

    /// <summary>The number of baskets that two products must share to count as bought together. Default 3.</summary>
    [Range(2, 10_000)]
    public int TogetherMinBaskets { get; init; } = 3;

    /// <summary>The interval for recounting co-purchases while there are new baskets. Default 5 minutes.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "1.00:00:00")]
    public TimeSpan TogetherInterval { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>Age at which all lists are rebuilt with the same model. Default 6 hours.</summary>
    [Range(typeof(TimeSpan), "00:01:00", "30.00:00:00")]
    public TimeSpan RefreshInterval { get; init; } = TimeSpan.FromHours(6);

    /// <summary>
    /// Whether products that the customer bought are excluded. Default true. The source buy-again ignores it.
    /// </summary>
    [FormerName("LeaveOutBought")]
    public bool ExcludeBought { get; init; } = true;

    /// <summary>
    /// The weights of the kinds of interest in a visitor's history. The defaults match those that the feature store
    /// provides for training.
    /// </summary>
    [ValidateObjectMembers]
    public InterestWeights Weights { get; init; } = new();

    /// <summary>How long after a reaction to a response an order is attributed to it. Default 7 days.</summary>
    [Range(typeof(TimeSpan), "00:01:00", "60.00:00:00")]
    public TimeSpan AttributionWindow { get; init; } = TimeSpan.FromDays(7);

    /// <summary>
    /// How long a cart or order event waits for a preceding click that may arrive late. Default 10 seconds.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00", "01:00:00")]
    [FormerName("OutcomePatience")]
    public TimeSpan AttributionDelay { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The latency inside the service above which a response counts as slow. Default 50 ms.</summary>
    [Range(typeof(TimeSpan), "00:00:00.001", "00:01:00")]
    [FormerName("SlowAnswer")]
    public TimeSpan SlowResponseThreshold { get; init; } = TimeSpan.FromMilliseconds(50);

    /// <summary>How long to wait after the end of an hour for its clicks to arrive. Default 30 minutes.</summary>
    [Range(typeof(TimeSpan), "00:00:00", "1.00:00:00")]
    public TimeSpan MeasureDelay { get; init; } = TimeSpan.FromMinutes(30);

    /// <summary>
    /// The number of responses needed to measure a model's quality. A measurement with fewer is published after a day.
    /// Default 2,000, which gives a relative standard deviation of 4 % at 10 products per response and a 3 % click
    /// rate.
    /// </summary>
    [Range(1, 10_000_000)]
    [FormerName("MeasuredAnswers")]
    public int MinResponsesPerMeasurement { get; init; } = 2_000;

    /// <summary>
    /// The number of responses per second and replica that are stored for a week with all their candidates, for
    /// simulating rules. Default 5.
    /// </summary>
    [Range(0, 1_000)]
    public int SamplesPerSecond { get; init; } = 5;

    /// <summary>Whether responses are published as RecommendationsServed. Default true.</summary>
    public bool PublishResponses { get; init; } = true;

    /// <summary>The number of days that placement metrics are retained. Default 400.</summary>
    [Range(8, 3_650)]
    public int MetricDays { get; init; } = 400;

    public ListSettings ToListSettings() => new()
    {
        ListLength = ListLength,
        SimilarLength = SimilarLength,
        SessionLifetime = SessionLifetime,
        PopularDays = PopularDays,
        NewArrivalDays = NewArrivalDays,
        TogetherDays = TogetherDays,
        TogetherMinBaskets = TogetherMinBaskets,
        ExcludeBought = ExcludeBought,
        Weights = Array.ConvertAll(Enum.GetValues<Interest>(), Weights.GetWeight),
    };
}

/// <summary>
/// The weight of the strongest interest in a product. Each is greater than 0 and should match the weights used in
/// training.
/// </summary>
internal sealed class InterestWeights
{
    /// <summary>The weight of a view. Default 1.</summary>
    [Range(0.001, 1_000)]
    public float Seen { get; init; } = 1;

    /// <summary>The weight of a wishlist entry. Default 2.</summary>
    [Range(0.001, 1_000)]
    public float Wished { get; init; } = 2;

    /// <summary>The weight of a cart addition. Default 3.</summary>
    [Range(0.001, 1_000)]
    public float Carted { get; init; } = 3;

    /// <summary>The weight of a rating of 3 or more. Lower ratings are dislikes. Default 4.</summary>
    [Range(0.001, 1_000)]
    public float Rated { get; init; } = 4;

    /// <summary>The weight of a purchase. Default 5.</summary>
    [Range(0.001, 1_000)]
    public float Bought { get; init; } = 5;

    public float GetWeight(Interest interest) => interest switch
    {
        Interest.Bought => Bought,
        Interest.Rated => Rated,
        Interest.Carted => Carted,
        Interest.Wished => Wished,
        _ => Seen,
    };
}
