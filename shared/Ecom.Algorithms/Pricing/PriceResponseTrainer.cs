namespace Ecom.Algorithms.Pricing;

/// <summary>Estimates price elasticities jointly for all products of a shop.</summary>
/// <remarks>
/// Few products change price often enough to be estimated alone, and shop traffic must be corrected for price effects
/// to separate busy days from discounted ones. The two are therefore estimated alternately (<see cref="ShopTraffic"/>,
/// <see cref="ElasticityEstimator"/>).
/// </remarks>
public sealed class PriceResponseTrainer
{
    private const int Rounds = 8;

    private readonly List<PricedSales> _all = [];

    /// <summary>Adds a product. All products' series must end on the same day.</summary>
    /// <param name="productId">The product.</param>
    /// <param name="category">Its category; null if unknown.</param>
    /// <param name="units">Units of each day.</param>
    /// <param name="prices">Price of the same days over the usual one, greater than 0.</param>
    /// <param name="promoted">
    /// Whether each day had an advertised promotion. If empty, the advertising effect is attributed to the price.
    /// </param>
    public void Add(
        string productId,
        string? category,
        ReadOnlySpan<double> units,
        ReadOnlySpan<double> prices,
        ReadOnlySpan<bool> promoted = default) => _all.Add(new PricedSales(
            productId,
            category,
            ToFloats(units),
            ToFloats(prices),
            promoted.IsEmpty ? new bool[units.Length] : promoted.ToArray()));

    /// <summary>The estimates for all products.</summary>
    public PriceResponses Fit()
    {
        // Where promotions are not known, their effect on traffic hides some of what advertising adds.
        var rounds = _all.Count == 0 ? 0 : _all.Exists(one => one.Promoted.Contains(true)) ? Rounds : 1;
        var known = PriceResponses.None;
        for (var round = 0; round < rounds; round++)
        {
            var traffic = new ShopTraffic(_all, known);
            var beliefs = new ElasticityEstimator();
            foreach (var one in _all)
            {
                if (PriceEvidence.From(one, traffic.GetTraffic(one)) is { } evidence)
                {
                    beliefs.Add(one.ProductId, one.Category, evidence);
                }
            }

            known = beliefs.Fit();
        }

        return known;
    }

    private static float[] ToFloats(ReadOnlySpan<double> values)
    {
        var narrow = new float[values.Length];
        for (var at = 0; at < narrow.Length; at++)
        {
            narrow[at] = (float)values[at];
        }

        return narrow;
    }
}
