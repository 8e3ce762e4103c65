namespace Ecom.Algorithms.Demand;

/// <summary>A change of a product's level that has lasted until today.</summary>
/// <param name="Days">The days in stock since the change.</param>
/// <param name="Before">The daily level before it.</param>
/// <param name="After">The daily level since then.</param>
/// <param name="Exposure">The sum of the demand multipliers of the days since then.</param>
/// <param name="Deviance">Twice the log-likelihood ratio of two levels to one, for Poisson demand.</param>
internal readonly record struct LevelShift(int Days, double Before, double After, double Exposure, double Deviance)
{
    // Rises need more evidence than falls, because more of them pass.
    private const double MinRiseEvidence = 25;
    private const double MinFallEvidence = 18;

    // A shorter rise may be a promotion, and a shorter fall or stop a stock-out.
    private const int MinDays = 10;
    private const int MinStopDays = 14;

    private const int ReportedDays = 56;
    private const double RelapseVariance = 0.02;

    /// <summary>The variance of demand relative to that of Poisson demand, at least 1.</summary>
    public double Dispersion { get; init; } = 1;

    /// <summary>The number of the first day.</summary>
    public int FirstDay { get; init; }

    public bool IsRise => After > Before;

    /// <summary>The evidence as a multiple of the least that counts.</summary>
    public double Strength => Deviance / Dispersion / (IsRise ? MinRiseEvidence : MinFallEvidence);

    /// <summary>Moves a level towards the new one, the further the stronger the evidence is.</summary>
    /// <param name="level">The level.</param>
    /// <param name="endsPeak">Whether it is a fall back to the usual level, which needs no time to be believed.</param>
    public double Follow(double level, bool endsPeak) =>
        (endsPeak || Days >= (After > 0 ? MinDays : MinStopDays)) && IsRise == After > level
            ? double.Lerp(After, level, 1 / (Strength * Strength))
            : level;

    /// <summary>Returns the level variance for the chances that a young shift passes, or that it lasts.</summary>
    public double GetDoubt(double level) => (RelapseVariance * Math.Max(0, 1 - ((double)Days / ReportedDays)))
        + (level > 0 && IsRise == After > level ? Math.Min(1, Math.Pow((After / level) - 1, 2)) / 2 : 0);

    /// <summary>Returns the change to report, or null if it is no longer news.</summary>
    /// <param name="first">Day 0.</param>
    /// <param name="level">The level of the forecast.</param>
    public DemandChange? Describe(DateOnly first, double level)
    {
        const double MostOfTheWay = 0.75;
        var kind = IsRise ? DemandChangeKind.Rise : After > 0 ? DemandChangeKind.Fall : DemandChangeKind.Stopped;
        return Days > ReportedDays ? null : new DemandChange(kind, first.AddDays(FirstDay), Days)
        {
            Sold = After * Exposure / Days,
            Expected = Before * Exposure / Days,
            IsFollowed = (level - Before) / (After - Before) >= MostOfTheWay,
        };
    }
}
