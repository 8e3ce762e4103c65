using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Lists;

/// <summary>The settings of the recommendation service that shape its lists, with the same defaults.</summary>
internal sealed record ListSettings
{
    public int ListLength { get; init; } = 100;

    public int SimilarLength { get; init; } = 50;

    public TimeSpan SessionLifetime { get; init; } = TimeSpan.FromDays(7);

    public int PopularDays { get; init; } = 28;

    public int NewArrivalDays { get; init; } = 30;

    public int TogetherDays { get; init; } = 365;

    public int TogetherMinBaskets { get; init; } = 3;

    public bool ExcludeBought { get; init; } = true;

    /// <summary>The weight of each <see cref="Interest"/>.</summary>
    public float[] Weights { get; init; } = [1, 2, 3, 4, 5];
}
