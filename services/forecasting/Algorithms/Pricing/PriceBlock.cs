namespace Ecom.Forecasting.Algorithms.Pricing;

/// <summary>A product's sales at each of its prices in one block of days.</summary>
internal sealed class PriceBlock
{
    private const int Week = 7;

    // The prior variance of the weekly trend in log demand. It only keeps the trend of a few sales finite.
    private const double TrendVariance = 1;
    private const double MaxTrendStep = 0.5;
    private const double TrendTolerance = 1e-3;
    private const int MaxRounds = 20;

    private readonly PriceStep[] _steps;

    /// <param name="product">The product.</param>
    /// <param name="first">The number of the first day.</param>
    /// <param name="traffic">The traffic of each day, above 0.</param>
    /// <param name="hasTrend">Whether demand may rise or fall from week to week, whatever the price.</param>
    public PriceBlock(PricedSales product, int first, double[] traffic, bool hasTrend = false)
    {
        var (steps, places, at) = (new List<PriceStep>(), new int[traffic.Length], -1);
        for (var day = 0; day < traffic.Length; day++)
        {
            if (product.On(first + day) is not { IsOnSale: true } sale)
            {
                continue;
            }

            var terms = new Terms(sale.Level / 100.0, sale.IsPromoted ? 1 : 0, hasTrend ? day / Week : 0);
            if (at < 0 || steps[at].Terms != terms)
            {
                if (at >= 0 && steps[at].Terms with { Week = terms.Week } != terms)
                {
                    Changes.Add((first + day, Math.Abs(terms.Price - steps[at].Terms.Price)));
                }

                at = FindOrAdd(steps, terms);
            }

            places[day] = at;
            steps[at] = new PriceStep(terms, steps[at].Units + sale.Units, steps[at].Traffic + traffic[day]);
        }

        (_steps, Units) = ([.. steps], steps.Sum(step => step.Units));
        Freedom = -steps.Count(step => step.Units > 0);
        for (var day = 0; day < traffic.Length; day++)
        {
            if (product.On(first + day) is { IsOnSale: true } sale && _steps[places[day]] is { Units: > 0 } step)
            {
                var expected = step.Units * traffic[day] / step.Traffic;
                Spread += (sale.Units - expected) * (sale.Units - expected) / expected;
                Freedom++;
            }
        }
    }

    public double Units { get; }

    /// <summary>The day number of each price change, and its size as a logarithm.</summary>
    public List<(int Day, double Size)> Changes { get; } = [];

    /// <summary>Pearson's statistic of the daily sales at equal prices.</summary>
    public double Spread { get; }

    /// <summary>The degrees of freedom of <see cref="Spread"/>.</summary>
    public int Freedom { get; }

    /// <summary>Whether the block has sales and more than one price.</summary>
    public bool IsEvidence => Units > 0 && Changes.Exists(change => change.Size > 0);

    /// <summary>Returns the log-likelihood of an elasticity and a log advertising effect, at the best trend.</summary>
    public Likelihood At(double elasticity, double advertising)
    {
        var trend = 0.0;
        for (var round = 1; ; round++)
        {
            var (found, step) = At(elasticity, advertising, trend);
            if (Math.Abs(step) < TrendTolerance || round == MaxRounds)
            {
                return found;
            }

            trend += Math.Clamp(step, -MaxTrendStep, MaxTrendStep);
        }
    }

    // Also returns Newton's step towards the best trend.
    private (Likelihood Found, double TrendStep) At(double elasticity, double advertising, double trend)
    {
        Span<double> weights = stackalloc double[_steps.Length];
        var (found, total, prices, promotions, weeks) = (default(Likelihood), 0.0, 0.0, 0.0, 0.0);
        for (var at = 0; at < _steps.Length; at++)
        {
            var ((price, promoted, week), units, traffic) = _steps[at];
            var effect = (elasticity * price) + (advertising * promoted) + (trend * week);
            found.Value += units * effect;
            weights[at] = traffic * Math.Exp(effect);
            total += weights[at];
            prices += weights[at] * price;
            promotions += weights[at] * promoted;
            weeks += weights[at] * week;
        }

        found.Value -= (Units * Math.Log(total)) + (trend * trend / TrendVariance / 2);
        var (trendSlope, trendInformation) = (-trend / TrendVariance, 1 / TrendVariance);
        var (trendAndPrice, trendAndAdvertising) = (0.0, 0.0);
        for (var at = 0; at < _steps.Length; at++)
        {
            var (terms, units, _) = _steps[at];
            var expected = Units * weights[at] / total;
            var (price, promoted, week) =
                (terms.Price - (prices / total), terms.Promoted - (promotions / total), terms.Week - (weeks / total));
            found.Slope += units * price;
            found.SlopeOfAdvertising += units * promoted;
            found.Information += expected * price * price;
            found.InformationOfBoth += expected * price * promoted;
            found.InformationOfAdvertising += expected * promoted * promoted;
            trendSlope += units * week;
            trendInformation += expected * week * week;
            trendAndPrice += expected * week * price;
            trendAndAdvertising += expected * week * promoted;
        }

        // What a trend could explain as well is no evidence.
        var step = trendSlope / trendInformation;
        found.Slope -= trendAndPrice * step;
        found.SlopeOfAdvertising -= trendAndAdvertising * step;
        found.Information -= trendAndPrice * trendAndPrice / trendInformation;
        found.InformationOfBoth -= trendAndPrice * trendAndAdvertising / trendInformation;
        found.InformationOfAdvertising -= trendAndAdvertising * trendAndAdvertising / trendInformation;
        return (found, step);
    }

    private static int FindOrAdd(List<PriceStep> steps, Terms terms)
    {
        var at = steps.FindIndex(step => step.Terms == terms);
        if (at < 0)
        {
            steps.Add(new PriceStep(terms, 0, 0));
        }

        return at < 0 ? steps.Count - 1 : at;
    }

    /// <param name="Price">Natural logarithm of the price, against the usual one.</param>
    /// <param name="Promoted">1 if that was the price of a promotion, else 0.</param>
    /// <param name="Week">The week of the block, or 0 if the block has no trend.</param>
    private readonly record struct Terms(double Price, int Promoted, int Week);

    // The units and the traffic of all days with the same terms.
    private readonly record struct PriceStep(Terms Terms, double Units, double Traffic);
}
