namespace Ecom.Algorithms.Pricing;

/// <summary>Estimates the price elasticities of products, categories and the shop from per-product evidence.</summary>
/// <remarks>
/// Each estimate is a weighted combination of the product's, the category's and the shop's evidence (empirical Bayes;
/// Gelman and Hill, "Data analysis using regression and multilevel models", 2007, chapter 12). The variance between
/// products is chosen by marginal likelihood. The advertising effect is shared by all products.
/// </remarks>
internal sealed class ElasticityEstimator
{
    // The prior: an ordinary good, with a variance wide enough to cover published elasticities.
    private static readonly Gaussian _prior = new(-1.5, 2.25);

    // The prior variance of the log advertising effect, which allows from half to twice the demand.
    private const double AdvertisingVariance = 0.12;

    private const double UsualDifference = 0.3;

    private static readonly double[] _differences = [0.01, 0.04, 0.09, 0.16, 0.25, 0.36, 0.49, 0.64, 1, 1.5, 2.25];

    private readonly List<(string Product, string? Category, PriceEvidence Evidence)> _seen = [];

    private Gaussian _advertising = new(0, 0);

    public void Add(string productId, string? category, PriceEvidence evidence) =>
        _seen.Add((productId, category, evidence));

    public PriceResponses Fit()
    {
        if (_seen.Count == 0)
        {
            return PriceResponses.None;
        }

        _advertising = LearnAdvertising();
        var all = _seen.Select(one => one.Evidence).ToArray();
        var mean = EstimateGroupMean(all, _prior, UsualDifference).Mean;
        var difference = _differences.MaxBy(variance => all.Sum(one => Likelihood(one, mean, variance)));

        // Half of the variance is between categories and half within them.
        var half = difference / 2;
        var groups = _seen.Where(one => one.Category is not null).GroupBy(one => one.Category!).ToArray();
        var shop = EstimateGroupMean(all, _prior, difference);
        shop = shop with { Variance = shop.Variance + (half / Math.Max(1, groups.Length)) };
        var other = shop with { Variance = shop.Variance + half };
        var categories = groups.ToDictionary(
            category => category.Key, category => EstimateGroupMean([.. category.Select(one => one.Evidence)], other, half));
        return new PriceResponses(
            _seen.ToDictionary(
                one => one.Product,
                one => ProductResponse(one.Evidence, one.Category is null ? other : categories[one.Category], half)),
            categories.ToDictionary(category => category.Key, category => GroupResponse(category.Value, half)),
            GroupResponse(other, half));
    }

    // Propagates the uncertainty of the group mean and the advertising effect into a product's estimate.
    private PriceResponse ProductResponse(PriceEvidence evidence, Gaussian kind, double difference)
    {
        var own = Estimate(evidence, kind.Mean, difference);
        var ofKind = own.Variance / difference;
        var ofAdvertising = evidence.At(own.Mean, _advertising.Mean).InformationOfBoth * own.Variance;
        var variance = own.Variance + (ofKind * ofKind * kind.Variance)
            + (ofAdvertising * ofAdvertising * _advertising.Variance);
        return Response(own.Mean, variance, 1 - ofKind);
    }

    private PriceResponse GroupResponse(Gaussian kind, double difference) =>
        Response(kind.Mean, kind.Variance + difference, 0);

    private PriceResponse Response(double mean, double variance, double ownShare) =>
        new(mean, Math.Sqrt(variance), ownShare) { Advertising = Math.Exp(_advertising.Mean) };

    // Newton's method on the advertising effect, re-estimating each product's elasticity at every step.
    private Gaussian LearnAdvertising()
    {
        var (at, precision, mean) = (0.0, 1 / AdvertisingVariance, _prior.Mean);
        for (var round = 0; round < 30; round++)
        {
            (var slope, precision) = (-at / AdvertisingVariance, 1 / AdvertisingVariance);
            var sum = 0.0;
            foreach (var (_, _, evidence) in _seen)
            {
                var own = Estimate(evidence, mean, UsualDifference, at);
                var found = evidence.At(own.Mean, at);
                slope += found.SlopeOfAdvertising;
                precision += found.InformationOfAdvertising
                    - (found.InformationOfBoth * found.InformationOfBoth * own.Variance);
                sum += own.Mean;
            }

            var step = Math.Clamp(slope / precision, -0.3, 0.3);
            var moved = Math.Abs(step) + Math.Abs((sum / _seen.Count) - mean);
            (at, mean) = (at + step, sum / _seen.Count);
            if (moved < 1e-3)
            {
                break;
            }
        }

        return new Gaussian(at, 1 / precision);
    }

    // Estimates the mean elasticity of a group, given the variance between its products.
    private Gaussian EstimateGroupMean(PriceEvidence[] members, Gaussian prior, double difference)
    {
        var found = prior;
        for (var round = 0; round < 20; round++)
        {
            var (sum, precision) = (prior.Mean / prior.Variance, 1 / prior.Variance);
            foreach (var member in members)
            {
                // The product's own estimate, and its precision as evidence for the group mean.
                var own = Estimate(member, found.Mean, difference);
                var weight = (1 / difference) - (own.Variance / difference / difference);
                sum += (weight * found.Mean) + ((own.Mean - found.Mean) / difference);
                precision += weight;
            }

            var moved = Math.Abs((sum / precision) - found.Mean);
            found = new Gaussian(sum / precision, 1 / precision);
            if (moved < 1e-4)
            {
                break;
            }
        }

        return found;
    }

    private Gaussian Estimate(PriceEvidence evidence, double mean, double variance) =>
        Estimate(evidence, mean, variance, _advertising.Mean);

    // Returns the normal approximation of the posterior around the most likely elasticity.
    private static Gaussian Estimate(PriceEvidence evidence, double mean, double variance, double advertising)
    {
        var (at, precision) = (mean, 1 / variance);
        for (var round = 0; round < 30; round++)
        {
            var found = evidence.At(at, advertising);
            precision = found.Information + (1 / variance);
            var step = Math.Clamp((found.Slope - ((at - mean) / variance)) / precision, -0.5, 0.5);
            at += step;
            if (Math.Abs(step) < 1e-5)
            {
                break;
            }
        }

        return new Gaussian(at, 1 / precision);
    }

    // The log marginal likelihood of a product's sales under a normal prior (Laplace's approximation).
    private double Likelihood(PriceEvidence evidence, double mean, double variance)
    {
        var found = Estimate(evidence, mean, variance);
        var distance = found.Mean - mean;
        return evidence.At(found.Mean, _advertising.Mean).Value - (distance * distance / 2 / variance)
            + (Math.Log(found.Variance / variance) / 2);
    }

    private sealed record Gaussian(double Mean, double Variance);
}
