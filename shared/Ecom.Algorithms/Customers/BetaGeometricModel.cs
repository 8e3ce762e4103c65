using Ecom.Algorithms.Numerics;
using static MathNet.Numerics.SpecialFunctions;

namespace Ecom.Algorithms.Customers;

/// <summary>BG/NBD and MBG/NBD: after each purchase a customer may leave.</summary>
/// <remarks>
/// Fader, Hardie and Lee, "Counting your customers the easy way", 2005. In the variant of Batislam, Denizel and
/// Filiztekin, 2007, customers may also drop out after the first purchase. BG/NBD treats every one-time buyer as alive,
/// so use its expected purchases, not its probability of being alive, to detect churn. A fit takes about 1,000 passes
/// over the distinct histories.
/// </remarks>
public sealed class BetaGeometricModel : ILifetimeModel
{
    private const double MinDropoutRate = 1e-3;

    private readonly double _r;
    private readonly double _alpha;
    private readonly double _a;
    private readonly double _b;

    // The number of dropout opportunities in addition to the repeat purchases.
    private readonly int _first;

    internal BetaGeometricModel(double[] parameters, int first, double logLikelihood)
    {
        (_r, _alpha, _a, _b) = (parameters[0], parameters[1], parameters[2], parameters[3]);
        (_first, LogLikelihood) = (first, logLikelihood);
    }

    /// <summary>Restores a fitted model.</summary>
    /// <param name="parameters">Its <see cref="Parameters"/>.</param>
    /// <param name="leavesAfterFirst">The value that was used for fitting.</param>
    public static BetaGeometricModel FromParameters(
        IReadOnlyDictionary<string, double> parameters, bool leavesAfterFirst)
    {
        return new BetaGeometricModel(
            [parameters["r"], parameters["alpha"], parameters["a"], parameters["b"]], leavesAfterFirst ? 1 : 0,
            double.NaN);
    }

    /// <inheritdoc/>
    public string Name => _first == 0 ? "BG/NBD" : "MBG/NBD";

    /// <inheritdoc/>
    public IReadOnlyDictionary<string, double> Parameters => new Dictionary<string, double>
    {
        ["r"] = _r, ["alpha"] = _alpha, ["a"] = _a, ["b"] = _b,
    };

    /// <inheritdoc/>
    public double LogLikelihood { get; }

    /// <inheritdoc/>
    public string? FitError => _a / (_a + _b) is var leaving && leaving < MinDropoutRate
        ? "degenerate: by this fit no customer ever leaves"
        : leaving > 1 - MinDropoutRate ? "degenerate: by this fit every customer leaves at once" : null;

    /// <summary>Fits by maximum likelihood.</summary>
    /// <param name="histories">One history per customer.</param>
    /// <param name="leavesAfterFirst">Whether a customer may leave after their first purchase: MBG/NBD.</param>
    /// <exception cref="ArgumentException">There are no repeat purchases, or a history is invalid.</exception>
    public static BetaGeometricModel Fit(IReadOnlyList<PurchaseHistory> histories, bool leavesAfterFirst)
    {
        var groups = PurchaseHistory.Group(histories);
        if (groups.Length == 0 || groups[^1].History.Repeats == 0)
        {
            throw new ArgumentException("Nobody bought a second time.", nameof(histories));
        }

        var first = leavesAfterFirst ? 1 : 0;
        var (parameters, logLikelihood) = MaximumLikelihood.Fit(
            tried => new BetaGeometricModel(tried, first, 0).ComputeLogLikelihood(groups),
            [1, histories.Average(history => history.Age) / 2, 1, 2]);
        return new BetaGeometricModel(parameters, first, logLikelihood);
    }

    /// <inheritdoc/>
    public double ProbabilityAlive(PurchaseHistory history) => 1 / (1 + Math.Exp(DropoutLogOdds(history)));

    /// <inheritdoc/>
    public double ExpectedPurchases(PurchaseHistory history, double time)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(time);
        // The formula is singular at a = 1, so its limit is approximated.
        var a = Math.Abs(_a - 1) < 1e-7 ? 1 + 1e-7 : _a;
        var (rate, stays) = (_r + history.Repeats, _b + history.Repeats + _first);
        var all = a + stays - 1;
        var z = time / (_alpha + history.Age + time);
        // Use whichever of Euler's two equivalent forms avoids overflow.
        var without = a < rate
            ? Math.Pow(1 - z, a - 1) * Hypergeometric.Value(all - rate, a - 1, all, z)
            : Math.Pow(1 - z, rate) * Hypergeometric.Value(rate, stays, all, z);
        return all / (a - 1) * (1 - without) * ProbabilityAlive(history);
    }

    /// <summary>
    /// Approximates <see cref="ExpectedPurchases"/> for a customer who has not left, in a form that is fast and stays
    /// stable when the fit is degenerate.
    /// </summary>
    /// <param name="weeks">The customer's history, in weeks like the model.</param>
    internal OrderRate EstimateRate(PurchaseHistory weeks)
    {
        var shape = _r + weeks.Repeats;
        var perDay = shape / (_alpha + weeks.Age) / 7;
        return new OrderRate(perDay, shape, (_a + _b + weeks.Repeats + _first) / perDay / (1 + (0.5 / shape)), _a);
    }

    private double DropoutLogOdds(PurchaseHistory history)
    {
        var chances = history.Repeats + _first;
        return chances == 0 ? double.NegativeInfinity
            : Math.Log(_a / (_b + chances - 1))
                + ((_r + history.Repeats) * Math.Log((_alpha + history.Age) / (_alpha + history.Last)));
    }

    private double ComputeLogLikelihood((PurchaseHistory History, int Customers)[] groups)
    {
        var start = (_r * Math.Log(_alpha)) - GammaLn(_r)
            + GammaLn(_a + _b) - GammaLn(_b);
        var (sum, repeats, ofRepeats) = (0.0, -1, 0.0);
        foreach (var (history, customers) in groups)
        {
            if (history.Repeats != repeats)
            {
                repeats = history.Repeats;
                ofRepeats = start + GammaLn(_r + repeats)
                    + GammaLn(_b + repeats + _first) - GammaLn(_a + _b + repeats + _first);
            }

            var left = DropoutLogOdds(history);
            sum += customers * (ofRepeats - ((_r + repeats) * Math.Log(_alpha + history.Age))
                + Math.Max(left, 0) + Math.Log(1 + Math.Exp(-Math.Abs(left))));
        }

        return sum;
    }
}
