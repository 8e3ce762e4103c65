using Ecom.Algorithms.Numerics;
using static MathNet.Numerics.SpecialFunctions;

namespace Ecom.Algorithms.Customers;

/// <summary>Pareto/NBD: a customer may leave at any time.</summary>
/// <remarks>
/// Schmittlein, Morrison and Colombo, "Counting your customers", 1987. The likelihood is Fader and Hardie's (2005),
/// with Euler's transformation so that no term grows with the number of purchases. A fit takes about 1,000 passes over
/// the distinct histories.
/// </remarks>
public sealed class ParetoModel : ILifetimeModel
{
    private const double MinDropoutRate = 1e-3;

    private readonly double _r;
    private readonly double _alpha;
    private readonly double _s;
    private readonly double _beta;
    private readonly double _maxAge;

    internal ParetoModel(double[] parameters, double longest, double logLikelihood)
    {
        (_r, _alpha, _s, _beta) = (parameters[0], parameters[1], parameters[2], parameters[3]);
        (_maxAge, LogLikelihood) = (longest, logLikelihood);
    }

    /// <inheritdoc/>
    public string Name => "Pareto/NBD";

    /// <inheritdoc/>
    public IReadOnlyDictionary<string, double> Parameters => new Dictionary<string, double>
    {
        ["r"] = _r, ["alpha"] = _alpha, ["s"] = _s, ["beta"] = _beta,
    };

    /// <inheritdoc/>
    public double LogLikelihood { get; }

    /// <inheritdoc/>
    public string? FitError => 1 - Math.Pow(_beta / (_beta + _maxAge), _s) < MinDropoutRate
        ? "degenerate: by this fit no customer ever leaves" : null;

    /// <summary>Fits by maximum likelihood.</summary>
    /// <param name="histories">One history per customer.</param>
    /// <exception cref="ArgumentException">There are no repeat purchases, or a history is invalid.</exception>
    public static ParetoModel Fit(IReadOnlyList<PurchaseHistory> histories)
    {
        var groups = PurchaseHistory.Group(histories);
        if (groups.Length == 0 || groups[^1].History.Repeats == 0)
        {
            throw new ArgumentException("Nobody bought a second time.", nameof(histories));
        }

        var age = histories.Average(history => history.Age) / 2;
        var longest = histories.Max(history => history.Age);
        var (parameters, logLikelihood) = MaximumLikelihood.Fit(
            tried => new ParetoModel(tried, longest, 0).ComputeLogLikelihood(groups), [1, age, 1, age]);
        return new ParetoModel(parameters, longest, logLikelihood);
    }

    /// <inheritdoc/>
    public double ProbabilityAlive(PurchaseHistory history) => Math.Exp(-LogInverseOfAlive(history));

    /// <inheritdoc/>
    public double ExpectedPurchases(PurchaseHistory history, double time)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(time);
        // The formula is singular at s = 1, so its limit is approximated.
        var s = Math.Abs(_s - 1) < 1e-7 ? 1 + 1e-7 : _s;
        var stay = _beta + history.Age;
        return (_r + history.Repeats) * stay / ((_alpha + history.Age) * (s - 1))
            * (1 - Math.Pow(stay / (stay + time), s - 1)) * ProbabilityAlive(history);
    }

    // ln(1 / P(alive)): the total likelihood divided by the likelihood of the customer still being active.
    private double LogInverseOfAlive(PurchaseHistory history)
    {
        var all = _r + _s + history.Repeats;
        var now = 1 - (_s / all * Math.Exp(LogLeftAfter(history.Age, history)));
        var buying = (_r + history.Repeats) * Math.Log((_alpha + history.Age) / (_alpha + history.Last));
        var leaving = _s * Math.Log((_beta + history.Age) / (_beta + history.Last));
        var then = Math.Log(_s / all) + LogLeftAfter(history.Last, history) + buying + leaving;
        return then > 0 ? then + Math.Log(1 + (now * Math.Exp(-then))) : Math.Log(now + Math.Exp(then));
    }

    // The term for a customer who is active at a time and drops out later, integrated over all later times.
    private double LogLeftAfter(double time, PurchaseHistory history)
    {
        var all = _r + _s + history.Repeats + 1;
        return _alpha >= _beta
            ? Math.Log(Hypergeometric.ContinuedFraction(
                _r + history.Repeats, all, (_alpha - _beta) / (_alpha + time)))
            : Math.Log((_alpha + time) / (_beta + time) * Hypergeometric.ContinuedFraction(
                _s + 1, all, (_beta - _alpha) / (_beta + time)));
    }

    private double ComputeLogLikelihood((PurchaseHistory History, int Customers)[] groups)
    {
        var start = (_r * Math.Log(_alpha)) + (_s * Math.Log(_beta)) - GammaLn(_r);
        var (sum, repeats, ofRepeats) = (0.0, -1, 0.0);
        foreach (var (history, customers) in groups)
        {
            if (history.Repeats != repeats)
            {
                repeats = history.Repeats;
                ofRepeats = start + GammaLn(_r + repeats);
            }

            sum += customers * (ofRepeats + LogInverseOfAlive(history)
                - ((_r + repeats) * Math.Log(_alpha + history.Age)) - (_s * Math.Log(_beta + history.Age)));
        }

        return sum;
    }
}
