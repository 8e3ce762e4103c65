using Ecom.Algorithms.Numerics;

namespace Ecom.Forecasting.Algorithms.Methods;

/// <summary>Estimates the correlation between the forecast errors of products.</summary>
/// <remarks>
/// Shop-wide effects move most products together, so the error of a total lies between those for independent and for
/// perfectly correlated products. Its position is estimated from the back-tests.
/// </remarks>
public sealed class ErrorCorrelation
{
    // A back-test of a few months misses some shop-wide effects, such as the first Christmas. To allow for them, this
    // share of the total is added as error and the outer interval is widened. Both values were tuned on ten simulated
    // shops.
    private const double ShopWideError = 0.18;
    private const double Outer = 2;

    private readonly Dictionary<string, Group> _groups = new(StringComparer.Ordinal);

    /// <summary>Adds a product.</summary>
    /// <param name="group">The group whose total includes the product.</param>
    /// <param name="errors">The errors of the four-week total, one per origin, latest first.</param>
    public void Add(string group, double[] errors)
    {
        if (!_groups.TryGetValue(group, out var sums))
        {
            _groups[group] = sums = new Group();
        }

        sums.Add(errors);
    }

    /// <summary>Returns the correlation, from 0 (independent) to 1; null if no group has two products.</summary>
    public double? Fit()
    {
        var (beyond, room) = (0.0, 0.0);
        foreach (var group in _groups.Values)
        {
            var (variance, apart, alike) = group.Spread();
            beyond += variance - apart;
            room += alike - apart;
        }

        return room > 1e-9 ? Math.Clamp(beyond / room, 0, 1) : null;
    }

    /// <summary>Standard deviation of a total.</summary>
    /// <param name="sum">Sum of the deviations of its products.</param>
    /// <param name="squares">Sum of their squares.</param>
    /// <param name="correlation">The result of <see cref="Fit"/>.</param>
    public static double ComputeDeviation(double sum, double squares, double correlation) =>
        Math.Sqrt(squares + (correlation * Math.Max(0, (sum * sum) - squares)));

    /// <summary>Expected demand of several products together, with its intervals.</summary>
    /// <param name="expected">Sum of what is expected of each.</param>
    /// <param name="sum">Sum of the deviations of its products.</param>
    /// <param name="squares">Sum of their squares.</param>
    /// <param name="correlation">Result of <see cref="Fit"/>; null counts as 1.</param>
    public static TotalForecast ComputeTotal(double expected, double sum, double squares, double? correlation)
    {
        var deviation = ComputeDeviation(sum, squares, correlation ?? 1);
        var variance = (deviation * deviation) + (ShopWideError * ShopWideError * expected * expected);
        double At(double share, double widening) => NegativeBinomial.Quantile(expected, widening * variance, share);
        return new TotalForecast(expected, At(0.1, 1), At(0.9, 1), At(0.025, Outer), At(0.975, Outer));
    }

    private sealed class Group
    {
        private readonly List<double> _together = [];
        private double _deviations;
        private double _squares;

        public void Add(double[] errors)
        {
            for (var origin = 0; origin < errors.Length; origin++)
            {
                if (origin == _together.Count)
                {
                    _together.Add(0);
                }

                _together[origin] += errors[origin];
            }

            var square = errors.Length > 0 ? errors.Average(error => error * error) : 0;
            _deviations += Math.Sqrt(square);
            _squares += square;
        }

        /// <summary>
        /// Returns the total's observed variance, and its variance under independence and under perfect correlation.
        /// </summary>
        public (double Variance, double Apart, double Alike) Spread() =>
            (_together.Select(error => error * error).DefaultIfEmpty().Average(), _squares, _deviations * _deviations);
    }
}
