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
    /// products are removed.
    /// </summary>
    [Range(10, 500)]
    public int ListLength { get; init; } = 100;

    /// <summary>The maximum number of products in a response.</summary>
    [Range(1, 200)]
    public int MaxProductsPerResponse { get; init; } = 50;

    /// <summary>How long a session is kept after its last event, and how long searches are kept.</summary>
    [DurationRange("00:10:00", "90.00:00:00")]
    public TimeSpan SessionLifetime { get; init; } = TimeSpan.FromDays(7);

    /// <summary>
    /// How long a request waits for Redis before it gets a <c>degraded</c> response from memory, which holds popular
    /// products and the last lists of a few thousand visitors.
    /// </summary>
    [DurationRange("00:00:00.01", "00:01:00")]
    public TimeSpan RedisTimeout { get; init; } = TimeSpan.FromMilliseconds(250);

    /// <summary>How many days a product counts as a new arrival.</summary>
    [Range(1, 365)]
    public int NewArrivalDays { get; init; } = 30;

    /// <summary>How often popular and trending products are recounted.</summary>
    [DurationRange("00:00:01", "01:00:00")]
    public TimeSpan PopularInterval { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>How often the popular products of each segment are recounted.</summary>
    [DurationRange("00:00:01", "1.00:00:00")]
    public TimeSpan SegmentInterval { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>How many baskets two products must share to count as bought together.</summary>
    [Range(2, 10_000)]
    public int TogetherMinBaskets { get; init; } = 3;

    /// <summary>How often products bought together are recounted while orders arrive or groups change.</summary>
    [DurationRange("00:00:01", "1.00:00:00")]
    public TimeSpan TogetherInterval { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>
    /// Whether products that the customer has bought are excluded. The source <c>buy-again</c> ignores it.
    /// </summary>
    public bool ExcludeBought { get; init; } = true;

    /// <summary>
    /// The weights of the kinds of interest in a visitor's history. The defaults match those that the feature store
    /// provides for training.
    /// </summary>
    [ValidateObjectMembers]
    public InterestWeights Weights { get; init; } = new();

    /// <summary>How long after a visitor's reaction to a recommendation an order is attributed to it.</summary>
    [DurationRange("00:01:00", "60.00:00:00")]
    public TimeSpan AttributionWindow { get; init; } = TimeSpan.FromDays(7);

    /// <summary>How long a cart or order waits for a click that may arrive after it.</summary>
    [DurationRange("00:00:00", "01:00:00")]
    public TimeSpan AttributionDelay { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// The number of responses in one measurement of a model's quality. Fewer are reported after a day. With 10
    /// products each and a click rate of 3 %, 2,000 responses give a relative standard deviation of 4 %.
    /// </summary>
    [Range(1, 10_000_000)]
    public int MinResponsesPerMeasurement { get; init; } = 2_000;

    /// <summary>
    /// The number of responses per second and replica that are stored for a week with all their candidates, for
    /// simulating rules.
    /// </summary>
    [Range(0, 1_000)]
    public int SamplesPerSecond { get; init; } = 5;

    /// <summary>
    /// Whether responses are published as <c>RecommendationsServed</c>. Ecom itself does not need the message, so turn
    /// it off to save CPU time unless your own program reads it.
    /// </summary>
    public bool PublishResponses { get; init; } = true;

    /// <summary>How many days the metrics of placements are kept.</summary>
    [Range(8, 3_650)]
    public int MetricDays { get; init; } = 400;

    public ListSettings ToListSettings() => new()
    {
        ListLength = ListLength,
        SessionLifetime = SessionLifetime,
        NewArrivalDays = NewArrivalDays,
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
    /// <summary>
    /// The weight of a view in a visitor's history. A product's strongest signal counts, and weights that a model has
    /// learnt take precedence.
    /// </summary>
    [Range(0.001, 1_000)]
    public float Seen { get; init; } = 1;

    /// <summary>The weight of adding a product to a wish list.</summary>
    [Range(0.001, 1_000)]
    public float Wished { get; init; } = 2;

    /// <summary>The weight of adding a product to the cart.</summary>
    [Range(0.001, 1_000)]
    public float Carted { get; init; } = 3;

    /// <summary>The weight of a rating of 3 or more. Lower ratings are dislikes.</summary>
    [Range(0.001, 1_000)]
    public float Rated { get; init; } = 4;

    /// <summary>The weight of a purchase.</summary>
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
