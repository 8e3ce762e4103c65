namespace Ecom.Algorithms.Classification;

/// <summary>The penalised log-loss of standardised rows, and its minimum by Newton's method.</summary>
internal static class LogisticLoss
{
    private const int MaxSteps = 100;

    // Newton's method on a convex loss. A step that does not reduce the loss is halved.
    public static double[] Minimise(double[] rows, int features, ReadOnlySpan<double> targets, double penalty)
    {
        var solution = new double[features + 1];
        var gradient = new double[features + 1];
        var hessian = new double[(features + 1) * (features + 1)];
        var loss = Evaluate(rows, targets, solution, penalty, gradient, hessian);
        for (var step = 0; step < MaxSteps && Norm(gradient) > 1e-10 * targets.Length; step++)
        {
            var change = Solve(hessian, gradient);
            var size = 1.0;
            double[] tried;
            double next;
            do
            {
                tried = [.. solution.Zip(change, (at, by) => at - (size * by))];
                next = Evaluate(rows, targets, tried, penalty, gradient, hessian);
                size /= 2;
            }
            while (!(next <= loss + (1e-12 * Math.Abs(loss))) && size > 1e-10);

            (solution, loss) = (tried, next);
        }

        return solution;
    }

    private static double Evaluate(
        double[] rows,
        ReadOnlySpan<double> targets,
        double[] solution,
        double penalty,
        double[] gradient,
        double[] hessian)
    {
        var features = solution.Length - 1;
        Array.Clear(gradient);
        Array.Clear(hessian);
        double loss = 0;
        for (var row = 0; row < targets.Length; row++)
        {
            var values = rows.AsSpan(row * features, features);
            var margin = solution[features];
            for (var at = 0; at < features; at++)
            {
                margin += solution[at] * values[at];
            }

            var p = 1 / (1 + Math.Exp(-margin));
            loss += Math.Max(margin, 0) - (targets[row] * margin) + Math.Log(1 + Math.Exp(-Math.Abs(margin)));
            var (slope, curvature) = (p - targets[row], p * (1 - p));
            for (var at = 0; at <= features; at++)
            {
                var value = at < features ? values[at] : 1;
                gradient[at] += slope * value;
                for (var other = 0; other < at; other++)
                {
                    hessian[(at * (features + 1)) + other] += curvature * value * values[other];
                }

                hessian[(at * (features + 1)) + at] += curvature * value * value;
            }
        }

        return Penalise(loss, solution, penalty, gradient, hessian);
    }

    // Adds the penalty of the weights to the loss and its derivatives; the intercept has none.
    private static double Penalise(double loss, double[] solution, double penalty, double[] gradient, double[] hessian)
    {
        var features = solution.Length - 1;
        for (var at = 0; at < features; at++)
        {
            loss += penalty / 2 * solution[at] * solution[at];
            gradient[at] += penalty * solution[at];
            hessian[(at * (features + 1)) + at] += penalty;
        }

        return loss;
    }

    private static double Norm(double[] gradient) => gradient.Max(Math.Abs);

    // Cholesky decomposition of the lower triangle. A direction without curvature gets no step.
    private static double[] Solve(double[] hessian, double[] gradient)
    {
        var n = gradient.Length;
        var factor = new double[n * n];
        var solution = new double[n];
        for (var row = 0; row < n; row++)
        {
            for (var column = 0; column <= row; column++)
            {
                var rest = hessian[(row * n) + column];
                for (var at = 0; at < column; at++)
                {
                    rest -= factor[(row * n) + at] * factor[(column * n) + at];
                }

                var pivot = factor[(column * n) + column];
                factor[(row * n) + column] = row == column ? Math.Sqrt(Math.Max(rest, 0)) : Divide(rest, pivot);
            }
        }

        for (var row = 0; row < n; row++)
        {
            var rest = gradient[row];
            for (var at = 0; at < row; at++)
            {
                rest -= factor[(row * n) + at] * solution[at];
            }

            solution[row] = Divide(rest, factor[(row * n) + row]);
        }

        for (var row = n - 1; row >= 0; row--)
        {
            for (var at = row + 1; at < n; at++)
            {
                solution[row] -= factor[(at * n) + row] * solution[at];
            }

            solution[row] = Divide(solution[row], factor[(row * n) + row]);
        }

        return solution;

        static double Divide(double value, double pivot) => pivot > 0 ? value / pivot : 0;
    }
}
