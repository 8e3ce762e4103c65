namespace Ecom.Forecasting.Algorithms.Methods;

/// <summary>A product's expected daily demand for at least a year, and the uncertainty of any total.</summary>
/// <param name="Units">The expected units of each day. Day 0 is the day after the forecast's origin.</param>
/// <param name="Dispersion">The variance that chance adds for each expected unit. It is 1 for Poisson demand.</param>
/// <param name="LevelVariance">The squared relative error of today's level.</param>
/// <param name="DriftVariance">The squared relative error that each day of distance adds to the level.</param>
public sealed record DemandOutlook(float[] Units, double Dispersion, double LevelVariance, double DriftVariance)
{
    /// <summary>The days that span the current month and the twelve after it.</summary>
    public const int YearDays = 400;

    // The half widths of the 80% and 95% intervals, in standard deviations.
    private const double Inner = 1.2816;
    private const double Outer = 1.96;

    // The less certain a level is, the longer is the upper tail.
    private const double MaxTailWidening = 0.4;

    // Bounds are whole units and count as inside, so they are rounded inwards unless they are this close.
    private const double Slack = 0.25;

    /// <summary>How much further the rare outcomes of this shop lie than the variances suggest.</summary>
    public DemandTails Tails { get; init; } = DemandTails.Normal;

    /// <summary>Returns the expected units of consecutive days. Days after the end count as 0.</summary>
    public double Sum(int firstDay, int days)
    {
        var sum = 0.0;
        for (var day = firstDay; day < Math.Min(Units.Length, firstDay + days); day++)
        {
            sum += Units[day];
        }

        return sum;
    }

    /// <summary>Returns the variance of a total.</summary>
    /// <param name="expected">The expected total.</param>
    /// <param name="distance">The days between the forecast and the total's first day.</param>
    /// <param name="days">The days in the total.</param>
    public double GetVariance(double expected, int distance, int days) =>
        (Dispersion * expected) + (expected * expected * (LevelVariance + (DriftVariance * (distance + (days / 3.0)))));

    /// <summary>Returns the total of consecutive days with its intervals.</summary>
    public TotalForecast GetTotal(int firstDay, int days) => GetTotal(Sum(firstDay, days), firstDay, days);

    /// <summary>Returns the intervals of an expected total, whose square root is about normally distributed.</summary>
    /// <param name="expected">The expected total.</param>
    /// <param name="distance">The days between the forecast and the total's first day.</param>
    /// <param name="days">The days in the total.</param>
    public TotalForecast GetTotal(double expected, int distance, int days)
    {
        var deviation = expected > 0 ? Math.Sqrt(GetVariance(expected, distance, days) / expected) / 2 : 0;
        double At(double z) => Math.Pow(Math.Max(0, Math.Sqrt(expected) + (z * deviation)), 2);
        double Low(double z) => Math.Min(expected, Math.Max(0, Math.Ceiling(At(-z) - Slack)));

        // Markov's inequality limits the interval of a total near zero.
        double High(double z, double above) =>
            Math.Max(expected, Math.Floor(Math.Min(At(z) + Slack, expected / above)));
        var tail = Outer * Math.Max(Tails.Upper, 1 + Math.Min(MaxTailWidening, LevelVariance));
        return new TotalForecast(expected, Low(Inner), High(Inner, 0.1), Low(Outer * Tails.Lower), High(tail, 0.025));
    }

    /// <summary>Returns where a result lies. The edges of a normal 95% interval are at -1 and 1.</summary>
    internal double Locate(double expected, double sold, int distance, int days)
    {
        var rounded = Math.Clamp(expected, sold - Slack, sold + Slack);
        var deviation = Math.Sqrt(GetVariance(expected, distance, days) / expected) / 2;
        return deviation > 0 ? (Math.Sqrt(rounded) - Math.Sqrt(expected)) / (Outer * deviation) : 0;
    }

    /// <summary>Returns the further level variance that would put a result on the edge of the 80% interval.</summary>
    internal double GetMissingVariance(double expected, double sold)
    {
        var rounded = Math.Clamp(expected, sold - Slack, sold + Slack);
        return Math.Pow(2 * (Math.Sqrt(rounded / expected) - 1) / Inner, 2)
            - (GetVariance(expected, 0, 0) / expected / expected);
    }
}

/// <summary>Factors on normal quantiles, each at least 1, that are calibrated on a shop's past.</summary>
/// <param name="Lower">The factor for the lower end of 95% intervals.</param>
/// <param name="Upper">The factor for their upper end.</param>
/// <param name="Safety">The factor for the service level of the safety stock.</param>
public sealed record DemandTails(double Lower, double Upper, double Safety)
{
    /// <summary>No calibration.</summary>
    public static DemandTails Normal { get; } = new(1, 1, 1);
}
