using Ecom.Algorithms.Numerics;

namespace Ecom.Algorithms.Customers;

/// <summary>Finds the positive parameters that maximise a likelihood.</summary>
/// <remarks>
/// Searches in log space from several starting points, then restarts from the best until it converges. Parameters stay
/// within a factor of <see cref="MaxRatio"/> of their start, so a diverging fit stops there and can be detected.
/// </remarks>
internal static class MaximumLikelihood
{
    /// <summary>The maximum factor by which a parameter can differ from its starting value.</summary>
    public const double MaxRatio = 5_000;

    private const int RoughCalls = 300;
    private const int ExactCalls = 1_000;
    private const int MaxRestarts = 10;
    private static readonly double _maxLogRatio = Math.Log(MaxRatio);

    /// <param name="logLikelihood">Computes the log-likelihood of given parameters.</param>
    /// <param name="scale">The approximate magnitude of each parameter.</param>
    public static (double[] Parameters, double LogLikelihood) Fit(Func<double[], double> logLikelihood, double[] scale)
    {
        var parameters = new double[scale.Length];
        double Loss(double[] logs)
        {
            for (var at = 0; at < logs.Length; at++)
            {
                if (Math.Abs(logs[at]) > _maxLogRatio)
                {
                    return double.PositiveInfinity;
                }

                parameters[at] = scale[at] * Math.Exp(logs[at]);
            }

            return -logLikelihood(parameters);
        }

        var (best, minLoss) = (new double[scale.Length], double.PositiveInfinity);
        foreach (var start in (ReadOnlySpan<double>)[0, -1])
        {
            var point = Enumerable.Repeat(start, scale.Length).ToArray();
            var loss = NelderMead.Minimise(Loss, point, 0.7, 1e-8, RoughCalls);
            (best, minLoss) = loss < minLoss ? (point, loss) : (best, minLoss);
        }

        for (var restart = 0; restart < MaxRestarts; restart++)
        {
            var before = minLoss;
            minLoss = NelderMead.Minimise(Loss, best, restart % 2 == 0 ? 0.1 : -0.1, 1e-14, ExactCalls);
            if (before - minLoss < 1e-11 * Math.Abs(minLoss))
            {
                break;
            }
        }

        return ([.. best.Select((log, at) => scale[at] * Math.Exp(log))], -minLoss);
    }
}
