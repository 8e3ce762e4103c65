using MathNet.Numerics.LinearAlgebra;

namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>Estimates the effect of prices and promotions on sales that many series have in common.</summary>
/// <remarks>
/// Two-way fixed-effects least squares, so that neither a series' usual sales nor events that affect all series are
/// attributed to a plan (Wooldridge, "Econometric analysis of cross section and panel data", 2010, chapter 10). The
/// fixed effects are removed by alternating demeaning until convergence; a round costs observations × columns.
/// </remarks>
internal static class PlanEffects
{
    private const int MaxRounds = 200;
    private const double Tolerance = 1e-9;

    // The ridge, relative to a column's sum of squares, so that a column explained by the fixed effects gets no effect.
    private const double Ridge = 1e-6;

    /// <summary>The effect of each column on the value.</summary>
    /// <param name="observations">At least one, all with the same columns.</param>
    public static double[] Fit(IReadOnlyList<PlannedObservation> observations)
    {
        ArgumentNullException.ThrowIfNull(observations);
        ArgumentOutOfRangeException.ThrowIfZero(observations.Count, nameof(observations));
        var columns = observations[0].Planned.Length;
        double[][] rows = [.. observations.Select(one => (double[])[.. one.Planned, one.Value])];
        var spread = Squares(rows, columns);
        int[][] levels =
        [
            [.. observations.Select(one => one.Series)], [.. observations.Select(one => one.Period)],
        ];
        var (round, moved) = (0, double.MaxValue);
        while (moved > Tolerance && round++ < MaxRounds)
        {
            moved = levels.Max(level => Demean(level, rows));
        }

        var (squares, products) = (Squares(rows, columns), new double[columns]);
        for (var column = 0; column < columns; column++)
        {
            squares[column, column] += (Ridge * spread[column, column]) + double.Epsilon;
            products[column] = rows.Sum(row => row[column] * row[columns]);
        }

        return [.. CreateMatrix.DenseOfArray(squares).Solve(CreateVector.Dense(products))];
    }

    // Returns the largest mean removed.
    private static double Demean(int[] level, double[][] rows)
    {
        var width = rows[0].Length;
        var (sums, counts) = (new double[(level.Max() + 1) * width], new int[level.Max() + 1]);
        for (var at = 0; at < rows.Length; at++)
        {
            counts[level[at]]++;
            for (var column = 0; column < width; column++)
            {
                sums[(level[at] * width) + column] += rows[at][column];
            }
        }

        var moved = 0.0;
        for (var at = 0; at < rows.Length; at++)
        {
            for (var column = 0; column < width; column++)
            {
                var mean = sums[(level[at] * width) + column] / counts[level[at]];
                rows[at][column] -= mean;
                moved = Math.Max(moved, Math.Abs(mean));
            }
        }

        return moved;
    }

    private static double[,] Squares(double[][] rows, int columns)
    {
        var squares = new double[columns, columns];
        foreach (var row in rows)
        {
            for (var one = 0; one < columns; one++)
            {
                for (var other = 0; other < columns; other++)
                {
                    squares[one, other] += row[one] * row[other];
                }
            }
        }

        return squares;
    }
}

/// <summary>The value of a series in a period, and the plans for that period.</summary>
/// <param name="Series">Number of the series, from 0.</param>
/// <param name="Period">Number of the period, at least 0.</param>
/// <param name="Planned">One value per column.</param>
/// <param name="Value">For example the logarithm of units sold.</param>
internal readonly record struct PlannedObservation(int Series, int Period, double[] Planned, double Value);
