using Ecom.Algorithms.Numerics;
using static MathNet.Numerics.SpecialFunctions;

namespace Ecom.Algorithms.Customers;

/// <summary>BG/NBD and MBG/NBD: after each purchase a customer may leave.</summary>
/// <remarks>
/// Fader, Hardie and Lee, "Counting your customers the easy way", 2005; by Batislam, Denizel and Filiztekin, 2007, they
/// may leave after the first purchase too. BG/NBD calls everybody alive who bought once: take its expected purchases,
/// never its probability to be alive, to find those who leave. Cost of a fit: about 1,000 passes over the different
/// histories.
/// </remarks>
public sealed class BetaGeometricModel : ILifetimeModel
{
    private const double FewestLeavers = 1e-3;

    private readonly double _r;
    private readonly double _alpha;
    private readonly double _a;
    private readonly double _b;

    // Times that a customer could have left, beyond their repeats.
    private readonly int _first;

    internal BetaGeometricModel(double[] parameters, int first, double logLikelihood)
    {
        (_r, _alpha, _a, _b) = (parameters[0], parameters[1], parameters[2], parameters[3]);
        (_first, LogLikelihood) = (first, logLikelihood);
    }

    /// <summary>Restores a fitted model.</summary>
    /// <param name="parameters">Its <see cref="Parameters"/>.</param>
    /// <param name="leavesAfterFirst">As it was fitted.</param>
    public static BetaGeometricModel Of(IReadOnlyDictionary<string, double> parameters, bool leavesAfterFirst)
    {
        ArgumentNullException.ThrowIfNull(parameters);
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
    public string? Fault => _a / (_a + _b) is var leaving && leaving < FewestLeavers
        ? "degenerate: by this fit no customer ever leaves"
        : leaving > 1 - FewestLeavers ? "degenerate: by this fit every customer leaves at once" : null;

    /// <summary>Fits by maximum likelihood.</summary>
    /// <param name="histories">One a customer.</param>
    /// <param name="leavesAfterFirst">Whether a customer may leave after their first purchase: MBG/NBD.</param>
    /// <exception cref="ArgumentException">Nobody came back, or a history cannot be.</exception>
    public static BetaGeometricModel Fit(IReadOnlyList<PurchaseHistory> histories, bool leavesAfterFirst)
    {
        var groups = PurchaseHistory.Group(histories);
        if (groups.Length == 0 || groups[^1].History.Repeats == 0)
        {
            throw new ArgumentException("Nobody bought a second time.", nameof(histories));
        }

        var first = leavesAfterFirst ? 1 : 0;
        var (parameters, logLikelihood) = MaximumLikelihood.Fit(
            tried => new BetaGeometricModel(tried, first, 0).LikelihoodOf(groups),
            [1, histories.Average(history => history.Age) / 2, 1, 2]);
        return new BetaGeometricModel(parameters, first, logLikelihood);
    }

    /// <inheritdoc/>
    public double ProbabilityAlive(PurchaseHistory history) => 1 / (1 + Math.Exp(LogOddsOfLeft(history)));

    /// <inheritdoc/>
    public double ExpectedPurchases(PurchaseHistory history, double time)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(time);
        // The formula has a gap at a = 1, which its limit fills.
        var a = Math.Abs(_a - 1) < 1e-7 ? 1 + 1e-7 : _a;
        var (rate, stays) = (_r + history.Repeats, _b + history.Repeats + _first);
        var all = a + stays - 1;
        var z = time / (_alpha + history.Age + time);
        // Of Euler's two forms of the same function, the one that stays small.
        var without = a < rate
            ? Math.Pow(1 - z, a - 1) * Hypergeometric.Value(all - rate, a - 1, all, z)
            : Math.Pow(1 - z, rate) * Hypergeometric.Value(rate, stays, all, z);
        return all / (a - 1) * (1 - without) * ProbabilityAlive(history);
    }

    private double LogOddsOfLeft(PurchaseHistory history)
    {
        var chances = history.Repeats + _first;
        return chances == 0 ? double.NegativeInfinity
            : Math.Log(_a / (_b + chances - 1))
                + ((_r + history.Repeats) * Math.Log((_alpha + history.Age) / (_alpha + history.Last)));
    }

    private double LikelihoodOf((PurchaseHistory History, int Customers)[] groups)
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

            var left = LogOddsOfLeft(history);
            sum += customers * (ofRepeats - ((_r + repeats) * Math.Log(_alpha + history.Age))
                + Math.Max(left, 0) + Math.Log(1 + Math.Exp(-Math.Abs(left))));
        }

        return sum;
    }
}
