using Ecom.Algorithms.Numerics;
using Ecom.Forecasting.Algorithms.Methods;

namespace Ecom.Forecasting.Algorithms.Pricing;

/// <summary>Forecasts a mean-reverting price that also follows other prices.</summary>
/// <remarks>
/// The change over the horizon is regressed on the price's deviation from its quarterly mean, and on the same deviation
/// of the other prices. Ridge regression (Hoerl and Kennard, Technometrics 1970) shrinks it towards no change.
/// </remarks>
/// <param name="others">Logarithms of the others' price in the same weeks.</param>
public sealed class PriceReversion(double[] others) : IForecaster
{
    private const int Quarter = 13;
    private const int MinWeeks = 8;

    // The strength of each regressor's zero-effect prior, in weeks.
    private static readonly double[] _priorWeeks = [3, 30];

    /// <inheritdoc />
    public string Name => "reverting";

    /// <param name="history">Logarithms of the price of each week, oldest first.</param>
    /// <param name="horizon">Weeks ahead.</param>
    public double[] Forecast(ReadOnlySpan<double> history, int horizon)
    {
        var forecast = new double[horizon];
        for (var ahead = 1; ahead <= horizon && !history.IsEmpty; ahead++)
        {
            var effects = Fit(history, ahead);
            var now = Regressors(history, history.Length - 1);
            forecast[ahead - 1] = Math.Max(
                0, history[^1] + effects.Zip(now, (effect, cause) => effect * cause).Sum());
        }

        return forecast;
    }

    private double[] Fit(ReadOnlySpan<double> history, int ahead)
    {
        var (squares, products, weeks) =
            (new double[_priorWeeks.Length, _priorWeeks.Length], new double[_priorWeeks.Length], 0);
        for (var week = MinWeeks; week + ahead < history.Length; week++, weeks++)
        {
            var causes = Regressors(history, week);
            var change = history[week + ahead] - history[week];
            for (var row = 0; row < causes.Length; row++)
            {
                products[row] += causes[row] * change;
                for (var column = 0; column < causes.Length; column++)
                {
                    squares[row, column] += causes[row] * causes[column];
                }
            }
        }

        var usual = (squares[0, 0] / Math.Max(1, weeks)) + 1e-9;
        for (var cause = 0; cause < _priorWeeks.Length; cause++)
        {
            squares[cause, cause] += _priorWeeks[cause] * usual;
        }

        // The ridge keeps every pivot above 0.
        return LinearSystem.Solve(squares, products);
    }

    private double[] Regressors(ReadOnlySpan<double> history, int week) =>
    [
        history[week] - Mean(history, week - Quarter + 1, week),
        others[week] - Mean(others, week - Quarter + 1, week),
    ];

    private static double Mean(ReadOnlySpan<double> values, int first, int last)
    {
        var (sum, start) = (0.0, Math.Max(0, first));
        for (var week = start; week <= last; week++)
        {
            sum += values[week];
        }

        return sum / (last - start + 1);
    }
}
