using Ecom.Algorithms.Numerics;

namespace Ecom.Algorithms.Customers;

/// <summary>A person whom the shop knew before they ordered.</summary>
/// <param name="KnownMs">When they were first identified, in Unix milliseconds; null if that was not recorded.</param>
/// <param name="SinceMs">When they registered, subscribed or were first identified; null if unknown.</param>
/// <param name="Visits">Their visits, in any order.</param>
/// <param name="FirstOrderMs">The time of their first order, or null if there is none.</param>
public sealed record Prospect(long? KnownMs, long? SinceMs, CustomerVisit[] Visits, long? FirstOrderMs = null);

/// <summary>Predicts the first order of a customer who has none.</summary>
/// <remarks>
/// A discrete-time survival model with periods of 30 days (Singer and Willett, 1993): a logistic regression gives the
/// probability of ordering in a period for those who have not ordered before it. The weights have a normal prior.
/// </remarks>
/// <param name="Weights">The weights of the features, in the order of <see cref="Prior"/>.</param>
public sealed record FirstOrderModel(IReadOnlyList<double> Weights)
{
    /// <summary>The days of visits that <see cref="Fit"/> needs.</summary>
    public const int HistoryDays = 100;

    /// <summary>The length of a period, and of the window in which visits count.</summary>
    public const int PeriodDays = 30;

    private const long Hour = 3_600_000;
    private const long Day = 24 * Hour;
    private const long Period = PeriodDays * Day;
    private const int UnknownAgeDays = 180;
    private const int MaxSteps = 30;

    // Cutoffs fall on every hour of the day and every weekday. Their periods overlap, so each has a small weight.
    private const long CutoffInterval = 47 * Hour;
    private const double RowWeight = 0.15;

    // With fewer, the shop evidently reports only the people who went on to order.
    private const double MinNonBuyerShare = 0.05;

    private static readonly (double Mean, double Deviation)[] _prior =
    [
        (-4.0, 2.0), // Intercept
        (-0.3, 0.3), // Age of the account
        (0.6, 0.5), // Days with a visit
        (0.6, 0.5), // Recency of the last visit
        (0.5, 0.5), // Any addition to the cart
        (0.9, 0.5), // Recency of the last addition
        (0.0, 0.5), // A later period
        (0.4, 0.5), // Days with a visit, in a later period
        (0.0, 0.5), // How long ago the period ended, so that predictions have the level of the latest one
    ];

    /// <summary>The assumed model of a shop without history.</summary>
    public static FirstOrderModel Prior { get; } = new([.. _prior.Select(weight => weight.Mean)]);

    /// <summary>Learns from those who were known and had not ordered at cutoffs 30 to 70 days ago.</summary>
    /// <param name="prospects">A uniform sample of customers, including those who have ordered since.</param>
    /// <param name="nowMs">The present, in Unix milliseconds. Later data is ignored.</param>
    public static FirstOrderModel Fit(IEnumerable<Prospect> prospects, long nowMs)
    {
        var end = nowMs / Hour * Hour;
        var examples = prospects
            .Select(one => (HasOrdered: one.FirstOrderMs < end, Rows: GetExamples(one, end).ToArray()))
            .Where(one => one.Rows.Length > 0)
            .ToArray();
        if (examples.Count(one => !one.HasOrdered) <= MinNonBuyerShare * examples.Length)
        {
            return Prior;
        }

        // Old accounts can look eager when a history begins with existing customers. Waiting makes nobody eager.
        var rows = examples.SelectMany(one => one.Rows);
        var model = Solve(rows, _prior);
        return model.Weights[1] <= 0 ? model : Solve(rows, [_prior[0], (0, 1e-4), .. _prior[2..]]);
    }

    /// <summary>Returns the probabilities of a first order within 30 and 90 days.</summary>
    public (double Within30, double Within90) Predict(Prospect prospect, long nowMs)
    {
        var visits = RecentVisits.From(prospect.Visits, nowMs);
        var first = InPeriod(0);
        return (first, 1 - ((1 - first) * (1 - InPeriod(1)) * (1 - InPeriod(2))));

        double InPeriod(int period) => GetProbability(GetRow(prospect, visits, nowMs, period));
    }

    /// <summary>Returns the contributions to the log-odds, relative to a month-old account with one visit.</summary>
    internal (double Age, double Visits, double Cart) Explain(Prospect prospect, RecentVisits visits, long nowMs)
    {
        double[] terms = [.. GetRow(prospect, visits, nowMs, 0).Zip(Weights, (value, weight) => value * weight)];
        return (terms[1], terms[2] + terms[3] - (Weights[2] * Math.Log(2)), terms[4] + terms[5]);
    }

    private static IEnumerable<(double[] Row, bool Ordered)> GetExamples(Prospect prospect, long end)
    {
        var ordered = prospect.FirstOrderMs ?? long.MaxValue;
        var oldest = end - (HistoryDays * Day) + Period;
        for (var cutoff = end - Period; cutoff >= oldest && cutoff > prospect.KnownMs; cutoff -= CutoffInterval)
        {
            var visits = RecentVisits.From(prospect.Visits, cutoff);
            for (var (period, from) = (0, cutoff); from <= ordered && from + Period <= end; period++, from += Period)
            {
                var ago = (double)(end - Period - from) / Period;
                yield return ([.. GetRow(prospect, visits, cutoff, period), ago], ordered < from + Period);
            }
        }
    }

    private static double[] GetRow(Prospect prospect, RecentVisits visits, long nowMs, int period)
    {
        var days = Math.Max(0, ((nowMs - prospect.SinceMs) / (double)Day) ?? UnknownAgeDays) + (period * PeriodDays);
        var (age, frequency) = (Math.Log((days + 3) / (PeriodDays + 3)), Math.Log(1 + visits.Days));
        return period > 0
            ? [1, age, 0, 0, 0, 0, 1, frequency]
            : [1, age, frequency, Fade(visits.SinceVisit, 7), Math.Sign(visits.Carts), Fade(visits.SinceCart, 3), 0, 0];

        static double Fade(double? ago, double scale) => ago <= PeriodDays ? Math.Exp(-ago.Value / scale) : 0;
    }

    private double GetProbability(double[] row)
    {
        var margin = 0.0;
        for (var at = 0; at < row.Length; at++)
        {
            margin += Weights[at] * row[at];
        }

        return 1 / (1 + Math.Exp(-margin));
    }

    private static FirstOrderModel Solve(IEnumerable<(double[], bool)> examples, (double, double)[] prior)
    {
        var model = Prior;
        for (var (step, size) = (0, 1.0); step < MaxSteps && size > 1e-4; step++)
        {
            var change = model.GetNewtonStep(examples, prior);
            size = change.Max(Math.Abs);
            var damping = Math.Max(1, size);
            model = new([.. model.Weights.Zip(change, (weight, by) => weight + (by / damping))]);
        }

        return model;
    }

    private double[] GetNewtonStep(IEnumerable<(double[], bool)> examples, (double, double)[] prior)
    {
        var (gradient, hessian) = (new double[_prior.Length], new double[_prior.Length, _prior.Length]);
        foreach (var (at, (mean, deviation)) in prior.Index())
        {
            hessian[at, at] = 1 / (deviation * deviation);
            gradient[at] = (mean - Weights[at]) * hessian[at, at];
        }

        foreach (var (row, ordered) in examples)
        {
            var probability = GetProbability(row);
            for (var at = 0; at < row.Length; at++)
            {
                gradient[at] += RowWeight * ((ordered ? 1 : 0) - probability) * row[at];
                for (var other = 0; other < row.Length; other++)
                {
                    hessian[at, other] += RowWeight * probability * (1 - probability) * row[at] * row[other];
                }
            }
        }

        return LinearSystem.Solve(hessian, gradient);
    }
}
