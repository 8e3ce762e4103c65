namespace Ecom.Algorithms.Demand;

/// <summary>A reason to expect other sales than the recent ones.</summary>
public enum Cause
{
    /// <summary>
    /// The latest weeks say more than earlier ones, and unusual weeks of the shop say less. All other causes build on
    /// this one, so what it lacks in trust stays with the plain rule.
    /// </summary>
    LatestWeeks,

    /// <summary>Demand has risen lately.</summary>
    Rise,

    /// <summary>Demand has fallen lately.</summary>
    Fall,

    /// <summary>A good seller that is below its usual share of the shop recovers.</summary>
    Recovery,

    /// <summary>A slow seller that is below its usual share of the shop recovers.</summary>
    SlowRecovery,

    /// <summary>A good seller that is above its usual share of the shop falls back.</summary>
    Relapse,

    /// <summary>A slow seller that is above its usual share of the shop falls back.</summary>
    SlowRelapse,

    /// <summary>The whole shop returns to its usual level.</summary>
    ShopLevel,

    /// <summary>A season has repeated.</summary>
    Season,

    /// <summary>The only known year had a pattern.</summary>
    SeasonSeenOnce,

    /// <summary>A product that came and went sells again a year later.</summary>
    Comeback,

    /// <summary>The shop goes on growing or shrinking.</summary>
    Growth,

    /// <summary>Good sellers fade.</summary>
    Fading,

    /// <summary>Slow sellers fade.</summary>
    SlowFading,

    /// <summary>New products sell less after their start.</summary>
    NewProduct,
}

/// <summary>The share of each cause's effect that is expected to come true, from 0 to 1.</summary>
/// <remarks>It differs between the next month, the two months after it, and the distant ones.</remarks>
public sealed class Trust
{
    internal const int Causes = (int)Cause.NewProduct + 1;
    internal const int Distances = 3;

    private const double MaxNearDeparture = 0.85;
    private const double FarReturn = 0.7;
    private const double NearDays = 28;
    private const double MiddleDays = 60;
    private const double FarDays = 180;

    private readonly double[][] _shares;

    internal Trust(Func<int, double[]> getShares) => _shares = [.. Enumerable.Range(0, Distances).Select(getShares)];

    /// <summary>No cause counts, so a forecast continues the recent rate.</summary>
    public static Trust None { get; } = new(_ => new double[Causes]);

    /// <summary>The trust for the products of a shop whose past says nothing yet.</summary>
    public static Trust ForProducts { get; } = new(distance => GetPrior(distance, isShop: false));

    /// <summary>The trust for the total of such a shop.</summary>
    internal static Trust ForShop { get; } = new(distance => GetPrior(distance, isShop: true));

    /// <summary>Returns the share of a cause in the next month.</summary>
    public double this[Cause cause] => _shares[0][(int)cause];

    /// <summary>Returns the trust without the causes that follow one in their order.</summary>
    public Trust UpTo(Cause last) =>
        new(distance => [.. _shares[distance].Select((share, cause) => cause <= (int)last ? share : 0)]);

    /// <summary>Returns the trust for a launch, whose planner has said that a season comes again in full.</summary>
    public Trust ForLaunch() => new(distance =>
    [
        .. _shares[distance].Select((share, cause) => (Cause)cause switch
        {
            Cause.LatestWeeks or Cause.Season or Cause.Comeback => 1,
            Cause.Fading or Cause.SlowFading or Cause.NewProduct => 0,
            _ => share,
        }),
    ]);

    /// <summary>Returns the distance of a coming day, from 0 for the next month to 2 for distant ones.</summary>
    internal static double GetDistance(int ahead) => ahead < MiddleDays
        ? Math.Max(0, (ahead - NearDays) / (MiddleDays - NearDays))
        : Math.Min(2, 1 + ((ahead - MiddleDays) / (FarDays - MiddleDays)));

    /// <summary>
    /// Returns the most that a cause can earn. A part of the next month always stays with the plain rule.
    /// </summary>
    internal static double GetMost(Cause cause, int distance) =>
        cause == Cause.LatestWeeks && distance == 0 ? MaxNearDeparture : 1;

    /// <summary>Writes the shares of all causes at a distance.</summary>
    internal void Fill(Span<double> shares, double distance)
    {
        var nearer = Math.Min(Distances - 2, (int)distance);
        for (var cause = 0; cause < Causes; cause++)
        {
            shares[cause] = double.Lerp(_shares[nearer][cause], _shares[nearer + 1][cause], distance - nearer);
        }
    }

    private static double[] GetPrior(int distance, bool isShop)
    {
        // The longer the wait, the surer is a return to the usual level.
        double Returning(double near) => double.Lerp(near, 1, FarReturn * distance / (Distances - 1));
        return Array.ConvertAll(Enum.GetValues<Cause>(), cause => cause switch
        {
            Cause.LatestWeeks => GetMost(cause, distance),
            Cause.Rise => 0.4,
            Cause.Fall => 0.7,
            Cause.Season => 0.6,
            Cause.SeasonSeenOnce => 0.1,
            Cause.Comeback => 0.5,
            Cause.Growth => isShop ? 0.5 : 0.2,
            Cause.ShopLevel => Returning(0.15),
            Cause.Fading => 0,
            Cause.SlowFading => 0.3,
            Cause.NewProduct => 0.45,
            _ => Returning(isShop ? 0.3 : 0.2),
        });
    }
}
