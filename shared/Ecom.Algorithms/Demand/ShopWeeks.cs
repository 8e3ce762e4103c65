using Ecom.Algorithms.Seasons;
using MathNet.Numerics.Statistics;
using static Ecom.Algorithms.Seasons.Tallies;

namespace Ecom.Algorithms.Demand;

/// <summary>What the shop's last 52 weeks mean for the estimate of a product. The latest week comes first.</summary>
/// <param name="Sales">The sales of each week.</param>
/// <param name="Excess">The factor by which each week was above or below the range of those around it.</param>
/// <param name="Growth">The logarithm of the factor by which the shop grows in a year.</param>
/// <param name="GrowthDays">The coming days for which that growth is continued.</param>
internal sealed record ShopWeeks(Tally[] Sales, double[] Excess, double Growth, int GrowthDays)
{
    // The recent rate is that of about three weeks ago.
    private const int RateAgeDays = 20;

    // Weeks differ by this factor without anything special.
    private const double UsualRange = 1.2;

    // However fast a shop has grown, a forecast adds or removes no more than this.
    private const double MaxGrowthFactor = 1.5;

    /// <summary>A shop of which nothing is known.</summary>
    public static ShopWeeks Unknown { get; } = new([], [], 0, 0) { Sizes = [] };

    /// <summary>The shop's level in each week, relative to today's. It is null for the shop's own estimate.</summary>
    public double[]? Sizes { get; init; }

    /// <summary>Whether the estimate is that of the shop itself.</summary>
    public bool IsOwn => Sizes is null;

    /// <summary>The shop's usual level of the last months and of the last year, relative to today's.</summary>
    public (double Near, double Far) Usual { get; init; } = (1, 1);

    /// <summary>Returns the excess of each week, which is 1 for a usual one.</summary>
    /// <param name="weeks">The shop's sales.</param>
    /// <param name="orderSize">The units of an order line.</param>
    public static double[] FindExcess(Tally[] weeks, double orderSize)
    {
        const int Around = 4;
        double GetLimit(double units) => (UsualRange * units) + (2 * Math.Sqrt(orderSize * (units + orderSize)));
        double GetExcess(Tally week, int ago)
        {
            var around = weeks[Math.Max(0, ago - Around)..Math.Min(weeks.Length, ago + Around + 1)];
            var usual = week.Exposure * around.Where(one => one.IsObserved).Select(one => one.Rate).Median();
            return Math.Max(1, week.Units / GetLimit(usual)) / Math.Max(1, usual / GetLimit(week.Units));
        }

        return [.. weeks.Select((week, ago) => week.IsObserved ? GetExcess(week, ago) : 1)];
    }

    /// <summary>Returns how much a week counts. A peak, such as a sale, counts far less than a usual week.</summary>
    public static double GetWeight(double excess) => excess > 1 ? 1 / (excess * excess * excess) : excess;

    /// <summary>Returns the excess of a week, without the part that one product has caused.</summary>
    /// <param name="ago">The week.</param>
    /// <param name="own">The product's sales in it.</param>
    /// <param name="usualRate">The product's usual units a day.</param>
    public double GetExcess(int ago, Tally own, double usualRate)
    {
        var excess = ago < Excess.Length ? Excess[ago] : 1;
        var caused = Math.Max(0, own.Units - (UsualRange * excess * usualRate * own.Exposure));
        return excess > 1 ? Math.Max(1, excess * (1 - (caused / Sales[ago].Units))) : excess;
    }

    public double GetSize(int ago) => ago < Sizes?.Length ? Sizes[ago] : 1;

    public double GetReturn(double distance) => double.Lerp(Usual.Near, Usual.Far, distance / 2);

    public double GetGrowth(int ahead) => Growth == 0 ? 1 : Math.Clamp(
        Math.Exp(Growth * (RateAgeDays + Math.Min(ahead, GrowthDays)) / Year), 1 / MaxGrowthFactor, MaxGrowthFactor);
}
