namespace Ecom.Forecasting.Algorithms.Pricing;

/// <summary>The quasi-likelihood of a price elasticity, given one product's sales.</summary>
/// <remarks>
/// Within each block, daily sales are modelled as Poisson, depending on the product's level, shop traffic, price and
/// promotion. Conditioning on the block's total removes the level. The likelihood is divided by the overdispersion.
/// </remarks>
internal sealed class PriceEvidence(string offer, string? category, PriceBlock[] blocks)
{
    // The variance of a product's log demand from one price to the next, which more sales do not average out.
    private const double Drift = 0.01;

    private const double DaysInYear = 365.25;
    private const int Weeks = 52;

    private readonly double _dispersion =
        Math.Max(1, blocks.Sum(block => block.Spread) / Math.Max(1, blocks.Sum(block => block.Freedom)))
        + (Drift * blocks.Sum(block => block.Units) / blocks.Sum(block => block.Changes.Count + 1));

    public string Offer => offer;

    public string? Category => category;

    private IEnumerable<(int Day, double Weight)> Changes => blocks.SelectMany(block =>
        block.Changes.Select(change => (change.Day, change.Size * Math.Sqrt(block.Units / _dispersion))));

    /// <summary>
    /// Returns the effective number of weeks of the year in which prices changed (Kish, "Survey sampling", 1965). Many
    /// products, or many years, with a change in the same week are one occasion, because they share its season.
    /// </summary>
    public static double CountOccasions(IEnumerable<PriceEvidence> all)
    {
        var weeks = new double[Weeks];
        foreach (var (day, weight) in all.SelectMany(one => one.Changes))
        {
            weeks[(int)(day % DaysInYear / DaysInYear * Weeks)] += weight;
        }

        return Math.Pow(weeks.Sum(), 2) / weeks.Sum(weight => weight * weight);
    }

    /// <summary>Returns the log-likelihood of an elasticity and a log advertising effect.</summary>
    public Likelihood At(double elasticity, double advertising)
    {
        var sum = default(Likelihood);
        foreach (var block in blocks)
        {
            sum = sum.Add(block.At(elasticity, advertising));
        }

        return sum.Over(_dispersion);
    }
}

/// <summary>A log-likelihood with its gradient and negative second derivatives.</summary>
internal record struct Likelihood(
    double Value,
    double Slope,
    double SlopeOfAdvertising,
    double Information,
    double InformationOfBoth,
    double InformationOfAdvertising)
{
    public readonly Likelihood Add(Likelihood other) => new(
        Value + other.Value,
        Slope + other.Slope,
        SlopeOfAdvertising + other.SlopeOfAdvertising,
        Information + other.Information,
        InformationOfBoth + other.InformationOfBoth,
        InformationOfAdvertising + other.InformationOfAdvertising);

    public readonly Likelihood Over(double dispersion) => new(
        Value / dispersion,
        Slope / dispersion,
        SlopeOfAdvertising / dispersion,
        Information / dispersion,
        InformationOfBoth / dispersion,
        InformationOfAdvertising / dispersion);
}
