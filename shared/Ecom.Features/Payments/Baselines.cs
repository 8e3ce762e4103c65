namespace Ecom.Features.Payments;

/// <summary>What is usual in one shop, as learned by <see cref="BaselineLearner"/>. It holds no identifiers.</summary>
public sealed record Baselines
{
    /// <summary>The baselines of a shop without history.</summary>
    public static Baselines Prior { get; } = new();

    /// <summary>When they were learned, or null if they never were.</summary>
    public DateTimeOffset? LearnedAt { get; init; }

    /// <summary>The number of payments that they were learned from.</summary>
    public int Payments { get; init; }

    /// <summary>The share of payments that banks decline.</summary>
    public double DeclineShare { get; init; } = 0.08;

    /// <summary>The share of payments that come from new buyers.</summary>
    public double NewBuyerShare { get; init; } = 0.6;

    /// <summary>The median amount in minor units of the base currency, or null if it is not known.</summary>
    public double? MedianAmount { get; init; }

    /// <summary>For each count that was learned, how many besides the payment's own are rare.</summary>
    public IReadOnlyDictionary<string, double> Rare { get; init; } = new Dictionary<string, double>();

    /// <summary>Returns the highest count that is not rare for an identifier without a past of its own.</summary>
    /// <param name="row">The count.</param>
    /// <param name="at">The position of the window.</param>
    public double GetLimit(CountRow row, int at)
    {
        ArgumentNullException.ThrowIfNull(row);
        return CountScore.GetLimit(row, GetRare(row, at));
    }

    internal double GetRare(CountRow row, int at) => Rare.GetValueOrDefault(row.CountNames[at], row.Priors[at]);
}
