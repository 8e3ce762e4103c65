namespace Ecom.Algorithms.Repurchase;

/// <summary>Finds out from a product's buyers whether it gets used up, and how quickly.</summary>
public sealed class RepurchaseCounts
{
    /// <summary>Stands for the interval of a product that evidently has none.</summary>
    public const double Durable = -1;

    /// <summary>The number of newest orders whose buyers are sampled.</summary>
    public const int MaxOrders = 50_000;

    /// <summary>The number of order lines at which the sample ends.</summary>
    public const int MaxLines = 200_000;

    private const int MinRepeatBuyers = 3;

    // Durables are bought again too, but rarely and after any time. So a low share of repeats needs similar intervals.
    private const double MinRepeatShare = 0.4;
    private const double MinRegularRepeatShare = 0.1;
    private const double RegularityByChance = 0.45;
    private const int MinRepeatsOfDurable = 10;

    // Nearly equal intervals are rarer by chance, so fewer of them are enough.
    private const double CloseTolerance = 1.15;
    private const double ClosenessByChance = 0.3;

    private readonly List<double> _gaps = [];
    private int _buyers;
    private int _repeatBuyers;

    /// <summary>Counts the purchases of one buyer.</summary>
    public void Add(PurchaseSeries buyer)
    {
        _buyers++;
        _repeatBuyers += buyer.Gaps.Length > 0 ? 1 : 0;
        _gaps.AddRange(buyer.Gaps);
    }

    /// <summary>Returns the median days between purchases, <see cref="Durable"/>, or 0 if it is unclear.</summary>
    public double GetTypicalDays()
    {
        if (_repeatBuyers < MinRepeatBuyers)
        {
            return 0;
        }

        // The margin is about two standard errors.
        var (share, regularity) = ((double)_gaps.Count / (_gaps.Count + _buyers), PurchaseSeries.GetRegularity(_gaps));
        var margin = 1 / Math.Sqrt(_gaps.Count);
        var isRegular = regularity >= RegularityByChance + margin
            || PurchaseSeries.GetRegularity(_gaps, CloseTolerance) >= ClosenessByChance + margin;
        return share >= (isRegular ? MinRegularRepeatShare : MinRepeatShare) ? PurchaseSeries.GetMedian(_gaps)
            : _gaps.Count >= MinRepeatsOfDurable && regularity < RegularityByChance ? Durable
            : 0;
    }
}
