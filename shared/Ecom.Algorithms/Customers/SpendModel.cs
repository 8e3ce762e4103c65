using static MathNet.Numerics.SpecialFunctions;

namespace Ecom.Algorithms.Customers;

/// <summary>
/// The Gamma-Gamma model, which estimates a customer's purchase value from their own and all other purchases.
/// </summary>
/// <remarks>
/// Fader and Hardie, "The Gamma-Gamma model of monetary value", 2013. It assumes that purchase value is independent of
/// frequency. Immutable and thread-safe.
/// </remarks>
public sealed class SpendModel
{
    private readonly double _p;
    private readonly double _q;
    private readonly double _gamma;

    internal SpendModel(double[] parameters, double logLikelihood)
    {
        (_p, _q, _gamma) = (parameters[0], parameters[1], parameters[2]);
        LogLikelihood = logLikelihood;
    }

    /// <summary>The fitted parameters, by the names of the literature.</summary>
    public IReadOnlyDictionary<string, double> Parameters => new Dictionary<string, double>
    {
        ["p"] = _p, ["q"] = _q, ["gamma"] = _gamma,
    };

    /// <summary>The log-likelihood of the training purchases.</summary>
    public double LogLikelihood { get; }

    /// <summary>The reason why the fit is unusable; null if it is valid.</summary>
    public string? FitError => _q <= 1 ? "degenerate: by this fit the mean purchase is infinite" : null;

    /// <summary>Fits by maximum likelihood.</summary>
    /// <param name="customers">
    /// Each customer's purchase count and mean value. Customers for whom either is not positive are ignored.
    /// </param>
    /// <exception cref="ArgumentException">Fewer than two customers are usable.</exception>
    public static SpendModel Fit(IEnumerable<(int Purchases, double Mean)> customers)
    {
        var known = customers.Where(one => one is { Purchases: > 0, Mean: > 0 } && double.IsFinite(one.Mean)).ToArray();
        if (known.Length < 2)
        {
            throw new ArgumentException("Fewer than two customers spent anything.", nameof(customers));
        }

        var (parameters, logLikelihood) = MaximumLikelihood.Fit(
            tried => ComputeLogLikelihood(known, tried[0], tried[1], tried[2]),
            [3, 3, known.Average(one => one.Mean)]);
        return new SpendModel(parameters, logLikelihood);
    }

    private static double ComputeLogLikelihood(
        (int Purchases, double Mean)[] customers, double p, double q, double gamma)
    {
        var sum = customers.Length * ((q * Math.Log(gamma)) - GammaLn(q));
        foreach (var (purchases, mean) in customers)
        {
            var shape = p * purchases;
            sum += GammaLn(shape + q) - GammaLn(shape) + ((shape - 1) * Math.Log(mean))
                + (shape * Math.Log(purchases)) - ((shape + q) * Math.Log((purchases * mean) + gamma));
        }

        return sum;
    }
}
