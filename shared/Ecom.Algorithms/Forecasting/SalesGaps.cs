namespace Ecom.Algorithms.Forecasting;

/// <summary>Removes runs of days without sales that are too long for chance, as reported stock-outs are.</summary>
/// <remarks>
/// A run is compared with the share of days without sales before it, so order sizes do not matter. Closed weekdays and
/// events are no evidence, and days of a low season count in proportion. A run that lasts until today is removed only
/// if the whole shop sold nothing, because the demand for a single product may have ended.
/// </remarks>
internal sealed class SalesGaps
{
    private const int Week = 7;
    private const int MinDays = 3;
    private const int NearDays = 14;
    private const int UsualDays = 56;

    // A longer run is an off-season or a relaunch.
    private const int MaxDays = 180;

    // A shop that is still silent after this long is no longer taken to be on holiday.
    private const int MaxOngoingClosureDays = 35;

    // The negative logarithm of the probability that chance explains a run: about one in a million.
    private const double MinEvidence = 14;

    private readonly DemandHistory _product;
    private readonly bool[] _closed;
    private readonly bool[] _missing;
    private readonly List<DemandChange> _changes = [];

    private SalesGaps(DemandHistory product) =>
        (_product, _closed, _missing) = (product, ClosedWeekdays.Find(product), new bool[product.Units.Length]);

    /// <summary>Returns the history without its gaps, and the gaps that ended in the last eight weeks.</summary>
    public static (DemandHistory History, List<DemandChange> Changes) Remove(DemandHistory product)
    {
        var gaps = new SalesGaps(product);
        gaps.Mark(product.Shop, isShop: true);
        gaps.Mark(product.Units, isShop: false);
        return (gaps._missing.Contains(true) ? product.WithoutDays(gaps._missing) : product, gaps._changes);
    }

    private void Mark(double[] sales, bool isShop)
    {
        List<int> days = [.. Enumerable.Range(0, sales.Length).Where(IsOrdinary)];
        for (var first = 0; first < days.Count; first++)
        {
            var end = first;
            while (end < days.Count && sales[days[end]] <= 0)
            {
                end++;
            }

            if (first >= Week && end - first >= MinDays && IsGap(sales, days, first, end, isShop))
            {
                var (from, to) = (days[first], end < days.Count ? days[end - 1] + 1 : sales.Length);
                var isStopped = !isShop && end == days.Count;
                _missing.AsSpan(from..to).Fill(!isStopped);
                Report(from, to, isStopped ? DemandChangeKind.Stopped
                    : isShop && _product.Shop.Sum() > 2 * _product.Orders.Sum() ? DemandChangeKind.Closure
                    : DemandChangeKind.StockOut);
                days.RemoveRange(first, end - first);
            }
            else
            {
                first = end;
            }
        }
    }

    private bool IsOrdinary(int day) =>
        !_closed[day % Week] && !_missing[day] && (_product.Offers.Length == 0 || !_product.Offers[day].IsEvent);

    private bool IsGap(double[] sales, List<int> days, int first, int end, bool isShop)
    {
        double ShareOfZeros(List<int> some) => (double)some.Count(day => sales[day] <= 0) / Math.Max(1, some.Count);
        var before = days[Math.Max(0, first - UsualDays)..first];
        var zeros = Math.Max(ShareOfZeros(before), ShareOfZeros(days[Math.Max(0, first - NearDays)..first]));
        var factor = before.Average(_product.FactorOn);
        var exposure = days[first..end].Sum(day => isShop ? 1 : Math.Min(1, _product.FactorOn(day) / factor));
        var maxDays = isShop && end == days.Count ? MaxOngoingClosureDays : MaxDays;

        var chanceOfZero = ((zeros * before.Count) + 1) / (before.Count + 1);
        var evidence = -exposure * Math.Log(chanceOfZero);

        // If sales resume at a much lower rate, the level has fallen instead.
        bool Resumes() => 1 - ShareOfZeros(days[end..Math.Min(days.Count, end + NearDays)]) >= (1 - zeros) / 2;
        return evidence >= MinEvidence && Resumes() && GetLength(days[first], days[end - 1] + 1) <= maxDays;
    }

    // A long weekend of the whole shop is not worth a warning on every product.
    private void Report(int from, int to, DemandChangeKind kind)
    {
        var age = _missing.Length - (kind == DemandChangeKind.Stopped ? from : to);
        if (age <= UsualDays && (kind != DemandChangeKind.Closure || to - from >= Week))
        {
            _changes.Add(new DemandChange(kind, _product.GetDate(from), GetLength(from, to)));
        }
    }

    private int GetLength(int from, int to) =>
        _product.GetDate(to - 1)?.DayNumber + 1 - _product.GetDate(from)?.DayNumber ?? to - from;
}
