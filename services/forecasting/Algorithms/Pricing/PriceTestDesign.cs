using System.Numerics;

namespace Ecom.Forecasting.Algorithms.Pricing;

/// <summary>A test that alternates weeks at the current price with weeks at another one.</summary>
/// <param name="TestPrice">The other price, in minor units.</param>
/// <param name="Weeks">The duration.</param>
/// <param name="WeeksNeeded">The duration that reaches <see cref="TargetPrecision"/>.</param>
/// <param name="Precision">The difference in elasticity that the test detects with a power of 80%.</param>
public sealed record PriceTestDesign(long TestPrice, int Weeks, int WeeksNeeded, double Precision)
{
    /// <summary>The difference in elasticity that a test should detect, such as that between -1 and -2.5.</summary>
    public const double TargetPrecision = 1.5;

    /// <summary>The longest test that is proposed.</summary>
    public const int MaxProposedWeeks = 16;

    private const int MinProposedWeeks = 8;
    private const int CycleWeeks = 4;
    private const int MaxStatedWeeks = 104;

    // The standard errors that give a power of 80% at a two-sided level of 5%, with 20 degrees of freedom.
    private const double StandardErrors = 2.95;

    // Even a best seller's share of the shop's sales varies by about 7% from week to week.
    private const double WeeklyVariance = 0.005;

    private static readonly double[] _changes = [0.1, 0.15, 0.2];

    /// <summary>Whether the test is long enough.</summary>
    public bool IsFeasible => Weeks >= WeeksNeeded;

    /// <summary>Whether a clear result would take more than two years, so that a test shows next to nothing.</summary>
    public bool IsFutile => WeeksNeeded > MaxStatedWeeks;

    /// <summary>Says what the test can find out.</summary>
    public string Explanation => IsFeasible
        ? FormattableString.Invariant(
            $"A test of {Weeks} weeks has an 80% chance of detecting a difference of {Precision:0.0} in elasticity.")
        : $"The product sells too little for a clear result in {Weeks} weeks at this price. A test would need "
            + (IsFutile ? "more than two years." : $"about {WeeksNeeded} weeks.");

    /// <summary>Returns whether a week, counted from 0, has the test price.</summary>
    /// <remarks>The order BAAB ABBA, the Thue-Morse sequence, cancels both a trend and the curve of a season.</remarks>
    public static bool IsTestWeek(int week) => BitOperations.PopCount((uint)week) % 2 == 0;

    /// <summary>Proposes the smallest change of price that gives a result soon.</summary>
    /// <param name="price">The current price, in minor units.</param>
    /// <param name="cost">The unit cost, or null if it is unknown.</param>
    /// <param name="dailyUnits">The expected units a day.</param>
    /// <param name="dispersion">The variance of sales divided by their mean.</param>
    /// <param name="elasticity">The estimate so far, which decides between a higher and a lower price.</param>
    /// <param name="round">Returns the nearest price that the shop would charge.</param>
    public static PriceTestDesign Propose(
        long price,
        long? cost,
        double dailyUnits,
        double dispersion,
        double? elasticity = null,
        Func<double, long>? round = null)
    {
        // A lower price is tried only if it is expected to pay, which cannot be said without the cost.
        var lowest = 1 - _changes[^1];
        var sign = price > cost && ((price * lowest) - cost) * Math.Pow(lowest, elasticity ?? 0) > price - cost
            ? -1
            : 1;
        var designs = Array.ConvertAll(_changes, change =>
        {
            var exact = price + (sign * Math.Max(1, price * change));
            var other = round?.Invoke(exact) is { } rounded && Math.Abs(rounded - exact) < price * change / 2
                ? rounded
                : (long)Math.Round(exact);
            return Create(price, other > 0 ? other : price + 1, dailyUnits, dispersion, elasticity);
        });
        return Array.Find(designs, design => design.WeeksNeeded <= MinProposedWeeks) ?? designs[^1];
    }

    /// <summary>Computes the power of a test of two different prices, and its duration unless that is given.</summary>
    public static PriceTestDesign Create(
        long price, long testPrice, double dailyUnits, double dispersion, double? elasticity = null, int? weeks = null)
    {
        var ratio = (double)testPrice / price;
        var chance = Math.Max(1, dispersion) / Math.Max(1e-3, 7 * dailyUnits);
        var response = Math.Pow(ratio, Math.Clamp(elasticity ?? -2, -6, 0));
        var inOneWeek = StandardErrors * Math.Sqrt(2 * (chance + (chance / response) + (2 * WeeklyVariance)))
            / Math.Abs(Math.Log(ratio));
        var needed = (int)Math.Min(9_999, Math.Ceiling(Math.Pow(inOneWeek / TargetPrecision, 2)));
        var duration = weeks
            ?? Math.Clamp((needed + CycleWeeks - 1) / CycleWeeks * CycleWeeks, MinProposedWeeks, MaxProposedWeeks);
        return new PriceTestDesign(testPrice, duration, needed, inOneWeek / Math.Sqrt(duration));
    }
}
