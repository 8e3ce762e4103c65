namespace Ecom.Algorithms.Pricing;

/// <summary>The quasi-likelihood of a price elasticity, given one product's sales.</summary>
/// <remarks>
/// Within each eight-week block, daily sales are modelled as Poisson, depending on the product's level, shop traffic,
/// price and promotion. Conditioning on the block's total removes the level, so a trend cannot be mistaken for a price
/// effect. The likelihood is divided by the overdispersion.
/// </remarks>
internal sealed class PriceEvidence
{
    private const int Block = 56;

    private readonly List<Step[]> _blocks;
    private readonly double _dispersion;

    private PriceEvidence(List<Step[]> blocks, double dispersion) => (_blocks, _dispersion) = (blocks, dispersion);

    /// <param name="sales">The product's sales.</param>
    /// <param name="traffic">The shop's traffic on the same days.</param>
    /// <returns>Null if the price never moved while the product sold.</returns>
    public static PriceEvidence? From(PricedSales sales, ReadOnlySpan<double> traffic)
    {
        var blocks = new List<Step[]>();
        var (spread, days) = (0.0, 0);
        for (var end = traffic.Length; end > 0; end -= Block)
        {
            var start = Math.Max(0, end - Block);
            var steps = new SortedDictionary<(int Percent, bool IsPromoted), Step>();
            for (var day = start; day < end; day++)
            {
                // Prices are rounded to steps of one percent.
                var key = ((int)Math.Round(100 * Math.Log(sales.Prices[day])), sales.Promoted[day]);
                var before = steps.GetValueOrDefault(key);
                steps[key] = new Step(
                    key.Item1 / 100.0,
                    key.Item2 ? 1 : 0,
                    before.Units + sales.Units[day],
                    before.Traffic + traffic[day]);
            }

            Step[] block = [.. steps.Values.Where(step => step.Traffic > 0)];
            var (sold, all) = (block.Sum(step => step.Units), block.Sum(step => step.Traffic));
            if (sold > 0 && block.Length > 1)
            {
                blocks.Add(block);
            }

            for (var day = start; day < end && sold > 0; day++)
            {
                if (sold * traffic[day] / all is > 0 and var expected)
                {
                    spread += (sales.Units[day] - expected) * (sales.Units[day] - expected) / expected;
                    days++;
                }
            }
        }

        return blocks.Count == 0 ? null : new PriceEvidence(blocks, Math.Max(1, spread / days));
    }

    /// <summary>Returns the log-likelihood of an elasticity and a log advertising effect.</summary>
    public Likelihood At(double elasticity, double advertising)
    {
        var sum = default(Likelihood);
        foreach (var block in _blocks)
        {
            var (all, price, promoted, prices, both, sold) = (0.0, 0.0, 0.0, 0.0, 0.0, 0.0);
            foreach (var step in block)
            {
                var effect = (elasticity * step.Price) + (advertising * step.Promoted);
                var expected = step.Traffic * Math.Exp(effect);
                all += expected;
                price += expected * step.Price;
                promoted += expected * step.Promoted;
                prices += expected * step.Price * step.Price;
                both += expected * step.Price * step.Promoted;
                sold += step.Units;
                sum.Value += step.Units * effect;
                sum.Slope += step.Units * step.Price;
                sum.SlopeOfAdvertising += step.Units * step.Promoted;
            }

            (price, promoted) = (price / all, promoted / all);
            sum.Value -= sold * Math.Log(all);
            sum.Slope -= sold * price;
            sum.SlopeOfAdvertising -= sold * promoted;
            sum.Information += sold * ((prices / all) - (price * price));
            sum.InformationOfBoth += sold * ((both / all) - (price * promoted));
            sum.InformationOfAdvertising += sold * (promoted - (promoted * promoted));
        }

        return sum.Over(_dispersion);
    }

    /// <param name="Price">Natural logarithm of the price, against the usual one.</param>
    /// <param name="Promoted">1 if that was the price of a promotion, else 0.</param>
    /// <param name="Units">Units sold at it.</param>
    /// <param name="Traffic">Traffic of these days.</param>
    private readonly record struct Step(double Price, double Promoted, double Units, double Traffic);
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
    public readonly Likelihood Over(double dispersion) => new(
        Value / dispersion,
        Slope / dispersion,
        SlopeOfAdvertising / dispersion,
        Information / dispersion,
        InformationOfBoth / dispersion,
        InformationOfAdvertising / dispersion);
}
