using MathNet.Numerics.Statistics;

namespace Ecom.Profiling.Algorithms.Clusters;

/// <summary>A number that describes a buyer besides what they buy.</summary>
/// <param name="Observe">Returns its observations: one for each order, or one for the person if it is known.</param>
/// <param name="Weight">Its weight in distances, where all topics together have a length of 1.</param>
/// <param name="Low">The label of a cluster that is far below the shop's mean.</param>
/// <param name="High">The label of a cluster that is far above it.</param>
/// <param name="Describe">Compares a cluster's mean with the shop's in a sentence.</param>
internal sealed record BuyerTrait(
    Func<Buyer, IEnumerable<double>> Observe,
    double Weight,
    string Low,
    string High,
    Func<double, double, FormattableString> Describe)
{
    private const double HabitWeight = 0.1;
    private const double PersonWeight = 0.05;

    /// <summary>All traits. Stored models depend on their order.</summary>
    public static BuyerTrait[] All { get; } =
    [
        new(
            buyer => buyer.Orders.Select(order => order.Products.Average(one => one.LogPrice)).OfType<double>(),
            HabitWeight, "low prices", "high prices",
            (own, shop) => $"Their products cost {Math.Exp(own - shop):0.0#} times the typical price."),
        new(
            buyer => buyer.Orders.Select(order => order.HasDiscount ? 1.0 : 0),
            HabitWeight, "full price", "discounts",
            (own, shop) => $"{own:0%} of their orders have a discount (all buyers: {shop:0%})."),
        new(
            buyer => buyer.Orders.Select(order => order.HasRefund ? 1.0 : 0),
            HabitWeight, "few returns", "many returns",
            (own, shop) => $"{own:0%} of their orders have a refund (all buyers: {shop:0%})."),
        new(
            buyer => buyer.BirthYear is { } year ? [year] : [],
            PersonWeight, "older", "younger",
            (own, shop) => $"On average, they were born in {own:0} (all buyers: {shop:0})."),
        new(
            buyer => buyer.Gender is { } gender ? [gender == "female" ? 1 : 0] : [],
            PersonWeight, "fewer women", "more women",
            (own, shop) => $"{own:0%} of those with a known gender are women (all buyers: {shop:0%})."),
    ];

    /// <summary>Returns the mean observation of each buyer who has any.</summary>
    public double[] GetValues(IEnumerable<Buyer> buyers) =>
        [.. buyers.Select(buyer => Observe(buyer).Average(value => (double?)value)).OfType<double>()];

    public TraitScale FitScale(IEnumerable<Buyer> buyers) => GetValues(buyers) is { Length: > 0 } values
        ? new TraitScale(values.Mean(), values.PopulationStandardDeviation())
        : new TraitScale(0, 0);

    public double GetCoordinate(Buyer buyer, TraitScale scale)
    {
        // One average observation is added, because a single order says little about a habit.
        var estimate = Observe(buyer).Append(scale.Mean).Average();
        return Weight * scale.ToScore(estimate);
    }
}

/// <summary>The mean and the standard deviation of a trait among a shop's buyers.</summary>
public sealed record TraitScale(double Mean, double Deviation)
{
    private const double MaxScore = 3;

    internal double ToScore(double value) =>
        Deviation < 1e-9 ? 0 : Math.Clamp((value - Mean) / Deviation, -MaxScore, MaxScore);
}
