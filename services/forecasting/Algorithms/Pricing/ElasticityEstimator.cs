namespace Ecom.Forecasting.Algorithms.Pricing;

/// <summary>Estimates the price elasticities of products, categories and the shop from per-product evidence.</summary>
/// <remarks>
/// Each estimate is a weighted combination of the product's, the category's and the shop's evidence (empirical Bayes;
/// Gelman and Hill, "Data analysis using regression and multilevel models", 2007, chapter 12). The variance between
/// products is chosen by marginal likelihood, with a log-normal prior. All products share the advertising effect.
/// </remarks>
internal sealed class ElasticityEstimator(IReadOnlyList<PriceEvidence> all)
{
    // The prior: an ordinary good, with a variance wide enough to cover published elasticities.
    private static readonly Gaussian _prior = new(-1.5, 2.25);

    // The prior variance of the log advertising effect, which allows from half to twice the demand.
    private const double AdvertisingVariance = 0.12;

    // An estimate with a larger variance is too uncertain to use.
    private const double MaxVariance = 1;

    private const double UsualDifference = 0.3;
    private const int MaxSample = 1_000;

    // The variance that remains with any amount of data, because the days of price changes and the traffic are inexact.
    private const double ModelDoubt = 0.04;

    private static readonly double[] _differences = [0.01, 0.04, 0.09, 0.16, 0.25, 0.36, 0.49, 0.64, 1, 1.5, 2.25];

    // A sample is enough for the two parameters that all products share.
    private readonly PriceEvidence[] _sample = [.. all.Where((_, at) => at % (1 + (all.Count / MaxSample)) == 0)];

    private Gaussian _advertising = new(0, 0);
    private bool _trustsFewOccasions;

    public PriceResponses Fit(Dictionary<string, string> offers, bool trustsFewOccasions)
    {
        _trustsFewOccasions = trustsFewOccasions;
        _advertising = LearnAdvertising();
        var mean = EstimateGroupMean(_sample, _prior, UsualDifference).Mean;
        var difference = _differences.MaxBy(variance =>
            _sample.Sum(one => Likelihood(one, mean, variance))
            - (Math.Pow(Math.Log(variance / UsualDifference), 2) / 2));

        // Half of the variance is between categories and half within them.
        var half = difference / 2;
        var groups = all.Where(one => one.Category is not null).GroupBy(one => one.Category!).ToArray();
        var shop = AddDoubt(EstimateGroupMean(all, _prior, difference), new Gaussian(0, 0, ModelDoubt), all);
        shop = shop with { Variance = shop.Variance + (half / Math.Max(1, groups.Length)) };
        var other = shop with { Variance = shop.Variance + half };
        var categories = groups.ToDictionary(
            category => category.Key,
            category => AddDoubt(EstimateGroupMean([.. category], other, half), other, category));
        return new PriceResponses(
            offers,
            all.ToDictionary(
                one => one.Offer,
                one => ProductResponse(one, one.Category is null ? other : categories[one.Category], half)),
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
        return Response(own.Mean, variance, AddDoubt(own, kind, [evidence]).Doubt, 1 - ofKind);
    }

    private PriceResponse GroupResponse(Gaussian kind, double difference) =>
        Response(kind.Mean, kind.Variance + difference, kind.Doubt, 0);

    private PriceResponse Response(double mean, double variance, double doubt, double ownShare) =>
        new(mean, Math.Sqrt(variance + doubt), ownShare)
        {
            Advertising = Math.Exp(_advertising.Mean),
            IsReliable = mean < 0 && variance + (_trustsFewOccasions ? 0 : doubt) <= MaxVariance,
        };

    // Any one occasion may owe its whole effect to something else, such as the season.
    private static Gaussian AddDoubt(Gaussian found, Gaussian parent, IEnumerable<PriceEvidence> evidence) => found with
    {
        Doubt = parent.Doubt + Math.Pow((found.Mean - parent.Mean) / PriceEvidence.CountOccasions(evidence), 2),
    };

    // Newton's method on the advertising effect, re-estimating each product's elasticity at every step.
    private Gaussian LearnAdvertising()
    {
        var (at, precision, mean) = (0.0, 1 / AdvertisingVariance, _prior.Mean);
        for (var round = 0; round < 20; round++)
        {
            (var slope, precision) = (-at / AdvertisingVariance, 1 / AdvertisingVariance);
            var sum = 0.0;
            foreach (var evidence in _sample)
            {
                var own = Estimate(evidence, mean, UsualDifference, at);
                var found = evidence.At(own.Mean, at);
                slope += found.SlopeOfAdvertising;
                precision += found.InformationOfAdvertising
                    - (found.InformationOfBoth * found.InformationOfBoth * own.Variance);
                sum += own.Mean;
            }

            // Advertising never lowers demand.
            var step = Math.Clamp(slope / precision, Math.Max(-at, -0.3), 0.3);
            var moved = Math.Abs(step) + Math.Abs((sum / _sample.Length) - mean);
            (at, mean) = (at + step, sum / _sample.Length);
            if (moved < 1e-3)
            {
                break;
            }
        }

        return new Gaussian(at, 1 / precision);
    }

    // Estimates the mean elasticity of a group, given the variance between its products.
    private Gaussian EstimateGroupMean(IReadOnlyList<PriceEvidence> members, Gaussian prior, double difference)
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
            if (moved < 1e-2)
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
            if (Math.Abs(step) < 1e-2)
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

    // The doubt is a further variance, which more sales on the same occasions do not reduce.
    private sealed record Gaussian(double Mean, double Variance, double Doubt = 0);
}
