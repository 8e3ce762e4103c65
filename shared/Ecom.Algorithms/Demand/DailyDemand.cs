using Ecom.Algorithms.Seasons;
using static Ecom.Algorithms.Seasons.Tallies;

namespace Ecom.Algorithms.Demand;

/// <summary>
/// The sales of a product or shop on each day, from which the knowledge of any past day can be taken.
/// </summary>
public sealed class DailyDemand
{
    // What has been without stock for this long is out of season.
    private const int HalfYear = 182;
    private const int MinRecurringDays = 7;
    private const int ReportedDays = 56;

    private readonly List<SalesGap> _gaps;
    private readonly List<SalesGap> _longStockOuts = [];
    private readonly int _firstObserved;
    private readonly bool _isMostOfShop;

    /// <param name="first">The shop's first day.</param>
    /// <param name="days">
    /// The sales of each day since then. The exposure is the effect of the day's price. It is 0 before the first sale,
    /// without stock and during an event.
    /// </param>
    /// <param name="shop">The shop's order lines on the same days.</param>
    /// <param name="orders">The number of orders on all days.</param>
    public DailyDemand(DateOnly first, Tally[] days, double[] shop, double orders)
    {
        (First, Days, _gaps) = (first, days, SalesGaps.Find(days, shop));
        (OrderSize, _isMostOfShop) = (orders > 0 ? days.Total().Units / orders : 1, 2 * orders >= shop.Sum());
        _firstObserved = Array.FindIndex(days, day => day.IsObserved) is >= 0 and var observed ? observed : days.Length;
        for (var (day, from) = (_firstObserved, _firstObserved); day <= days.Length; day++)
        {
            if (day == days.Length || days[day].IsObserved)
            {
                _longStockOuts.AddRange(
                    day - from > SalesGaps.MaxDays ? [new(from, day, DemandChangeKind.StockOut)] : []);
                from = day + 1;
            }
        }
    }

    /// <summary>The shop's first day.</summary>
    public DateOnly First { get; }

    /// <summary>The day from which it could be bought, or null if the shop has not stated it.</summary>
    public DateOnly? OnSaleFrom { get; init; }

    /// <summary>Whether it is off sale, so that its last days without stock are no off-season.</summary>
    public bool IsRetired { get; init; }

    /// <summary>The days of promotions that will not come again, which a season ignores.</summary>
    public IReadOnlySet<DateOnly> Promoted { get; init; } = new HashSet<DateOnly>();

    internal Tally[] Days { get; }

    internal double OrderSize { get; }

    /// <summary>Returns the days for which a product probably waited for its first order, up to half a year.</summary>
    /// <param name="quietDays">The days without a sale since that order.</param>
    /// <param name="orders">The number of its orders.</param>
    public static int EstimateWait(int quietDays, double orders)
    {
        // Two orders make no rate, and each further one is worth four times as much.
        const double PriorDays = 28;
        return orders < 1.5 ? HalfYear
            : (int)Math.Min(HalfYear, (quietDays + (PriorDays * Math.Pow(4, 2 - orders))) / (orders - 1));
    }

    /// <summary>Returns whether a day is left out as a probable stock-out or a closure.</summary>
    public bool IsLeftOut(DateOnly day) => day.DayNumber - First.DayNumber is var at
        && _gaps.Exists(gap => gap.From <= at && at < gap.To && IsLeftOut(gap, Days.Length));

    /// <summary>Returns the days that count, from the probable start of the sale.</summary>
    public Tally[] GetKnown() => GetKnown(Days.Length);

    /// <summary>Returns the gaps that have begun or ended lately.</summary>
    internal IEnumerable<DemandChange> GetRecentGaps() =>
        from gap in _gaps
        let isStop = gap.Kind == DemandChangeKind.Stopped
        let kind = gap.Kind == DemandChangeKind.Closure && _isMostOfShop ? DemandChangeKind.StockOut : gap.Kind
        where Days.Length - (isStop ? gap.From : gap.To) <= ReportedDays && !Recurs(gap, Days.Length)

        // A long weekend of the whole shop is not worth a warning on every product.
        where kind != DemandChangeKind.Closure || gap.To - gap.From >= Week
        select new DemandChange(kind, First.AddDays(gap.From), gap.To - gap.From);

    /// <summary>Returns the days before an end as they were understood then.</summary>
    internal Tally[] GetKnown(int end)
    {
        var days = Days[..end];
        foreach (var gap in _gaps.Where(gap => gap.From < end && IsLeftOut(gap, end)))
        {
            days.AsSpan(gap.From..Math.Min(end, gap.To)).Clear();
        }

        foreach (var gap in _longStockOuts.Where(gap => gap.From < end && IsOffSeason(gap, end)))
        {
            days.AsSpan(gap.From..Math.Min(end, gap.To)).Fill(new(0, 1));
        }

        if (_firstObserved < end)
        {
            var (quiet, units) = (0, 0.0);
            foreach (var day in days.AsSpan(_firstObserved))
            {
                (quiet, units) = (quiet + (day is { IsObserved: true, Units: 0 } ? 1 : 0), units + day.Units);
            }

            var wait = First.DayNumber + _firstObserved - OnSaleFrom?.DayNumber
                ?? EstimateWait(quiet, units / OrderSize);
            days.AsSpan((_firstObserved - Math.Clamp(wait, 0, Math.Min(HalfYear, _firstObserved))).._firstObserved)
                .Fill(new(0, 1));
        }

        return days;
    }

    /// <summary>Returns the season that known days show, given the one that they inherit.</summary>
    internal SeasonEvidence FindSeason(Tally[] known, SeasonEvidence inherited, string? pool = null) =>
        inherited.Refine(
        First,
        Promoted.Count == 0 ? known :
            [.. known.Select((day, at) => Promoted.Contains(First.AddDays(at)) ? default : day)],
        pool);

    /// <summary>Returns what was sold in a period, on the days when the shop was open.</summary>
    internal Tally GetOutcome(int from, int to)
    {
        var outcome = Days.Total(from, to);
        foreach (var gap in _gaps.Where(gap => gap.Kind == DemandChangeKind.Closure && IsLeftOut(gap, from)))
        {
            var closed = Days.Total(Math.Max(from, gap.From), Math.Min(to, gap.To));
            outcome = outcome with { Exposure = outcome.Exposure - closed.Exposure };
        }

        return outcome;
    }

    // While a product does not sell, nobody knows whether its demand has ended.
    private bool IsLeftOut(SalesGap gap, int end) =>
        (gap.Kind == DemandChangeKind.Closure || gap.To < end) && !Recurs(gap, end);

    private bool IsOffSeason(SalesGap gap, int end) => !(IsRetired && gap.To == Days.Length)
        && ((gap.To >= end && end - gap.From >= HalfYear) || Recurs(gap, end));

    // A gap is a season if the same days of another year, which the product has been through, had no sales either.
    private bool Recurs(SalesGap gap, int end)
    {
        var (length, edge) = (Math.Min(gap.To, end) - gap.From, (Math.Min(gap.To, end) - gap.From) / 4);
        bool IsQuiet(int from) => from + edge >= _firstObserved && from + edge + Math.Min(Month, length / 2) <= end
            && Days.Total(from + edge, Math.Min(end, from + length - edge)).Units <= 0;
        return length >= MinRecurringDays && (IsQuiet(gap.From - Year) || IsQuiet(gap.From + Year));
    }
}
