using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Lists;

/// <summary>The settings of the recommendation service that shape its lists, with the same defaults.</summary>
internal sealed record ListSettings
{
    /// <summary>The number of similar products that are kept for each product.</summary>
    public const int SimilarLength = 50;

    /// <summary>The days of behaviour that make a product popular.</summary>
    public const int PopularDays = 28;

    /// <summary>The days of orders from which products count as bought together.</summary>
    public const int TogetherDays = 365;

    public int ListLength { get; init; } = 100;

    public TimeSpan SessionLifetime { get; init; } = TimeSpan.FromDays(7);

    public int NewArrivalDays { get; init; } = 30;

    public int TogetherMinBaskets { get; init; } = 3;

    public bool ExcludeBought { get; init; } = true;

    /// <summary>The weight of each <see cref="Interest"/>.</summary>
    public float[] Weights { get; init; } = [1, 2, 3, 4, 5];
}
