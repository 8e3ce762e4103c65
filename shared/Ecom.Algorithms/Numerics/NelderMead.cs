namespace Ecom.Algorithms.Numerics;

/// <summary>Minimises a function of a few variables without derivatives.</summary>
/// <remarks>
/// Source: Nelder and Mead, "A simplex method for function minimization", The Computer Journal 1965. It returns the
/// best point found within a budget of evaluations, where Math.NET would throw an exception.
/// </remarks>
public sealed class NelderMead
{
    private readonly Func<double[], double> _function;
    private readonly double[][] _corners;
    private readonly double[] _values;
    private readonly double[] _centre;
    private int _calls;

    private NelderMead(Func<double[], double> function, double[] start, double step)
    {
        _function = function;
        _centre = new double[start.Length];
        _corners = new double[start.Length + 1][];
        _values = new double[start.Length + 1];
        for (var corner = 0; corner < _corners.Length; corner++)
        {
            _corners[corner] = [.. start];
            if (corner > 0)
            {
                _corners[corner][corner - 1] += step;
            }

            _values[corner] = Evaluate(_corners[corner]);
        }
    }

    /// <param name="function">The objective. NaN and infinity are treated as the worst value.</param>
    /// <param name="start">Where to begin; holds the best point afterwards.</param>
    /// <param name="step">First step in each direction.</param>
    /// <param name="tolerance">The relative spread of the simplex values at which the search stops.</param>
    /// <param name="maxCalls">Maximum number of evaluations.</param>
    /// <returns>The minimum found.</returns>
    public static double Minimise(
        Func<double[], double> function, double[] start, double step, double tolerance, int maxCalls)
    {
        var search = new NelderMead(function, start, step);
        Array.Sort(search._values, search._corners);
        while (search._calls < maxCalls
            && search._values[^1] - search._values[0] > tolerance * (Math.Abs(search._values[0]) + tolerance))
        {
            search.Move();
            Array.Sort(search._values, search._corners);
        }

        search._corners[0].CopyTo(start, 0);
        return search._values[0];
    }

    // Reflects, expands or contracts the worst vertex.
    private void Move()
    {
        var last = _corners.Length - 1;
        for (var at = 0; at < _centre.Length; at++)
        {
            _centre[at] = 0;
            for (var corner = 0; corner < last; corner++)
            {
                _centre[at] += _corners[corner][at] / last;
            }
        }

        var reflected = Try(-1);
        if (reflected.Value < _values[0])
        {
            var further = Try(-2);
            Replace(further.Value < reflected.Value ? further : reflected);
        }
        else if (reflected.Value < _values[last - 1])
        {
            Replace(reflected);
        }
        else if (Try(reflected.Value < _values[last] ? -0.5 : 0.5) is var nearer
            && nearer.Value < Math.Min(reflected.Value, _values[last]))
        {
            Replace(nearer);
        }
        else
        {
            Shrink();
        }

        void Replace((double[] Point, double Value) by) => (_corners[last], _values[last]) = by;
    }

    private void Shrink()
    {
        for (var corner = 1; corner < _corners.Length; corner++)
        {
            for (var at = 0; at < _centre.Length; at++)
            {
                _corners[corner][at] = (_corners[corner][at] + _corners[0][at]) / 2;
            }

            _values[corner] = Evaluate(_corners[corner]);
        }
    }

    private (double[] Point, double Value) Try(double distance)
    {
        var point = new double[_centre.Length];
        for (var at = 0; at < point.Length; at++)
        {
            point[at] = _centre[at] + (distance * (_corners[^1][at] - _centre[at]));
        }

        return (point, Evaluate(point));
    }

    private double Evaluate(double[] point)
    {
        _calls++;
        return _function(point) is var value && double.IsFinite(value) ? value : double.MaxValue;
    }
}
