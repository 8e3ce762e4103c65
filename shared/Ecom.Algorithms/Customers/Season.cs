namespace Ecom.Algorithms.Customers;

/// <summary>A seasonal index of how busy a shop is throughout the year.</summary>
/// <remarks>
/// A day's index is the order rate of the surrounding week relative to that of the surrounding year, as far as the
/// history reaches, which removes long-term growth. Future days use the index of the same weekday a year earlier. If
/// the history is too short, a default profile with a Christmas peak is used, blended with nearby known days.
/// </remarks>
public sealed class Season
{
    private const double Day = 86_400_000;
    private const int Year = 364;

    // A day's deviation from the default profile decays to about a third after this many days.
    private const double DecayDays = 7;

    // U.S. Census Bureau, "Quarterly retail e-commerce sales": the ratio of raw to seasonally adjusted sales for
    // October to December, and for the rest of the year.
    private const double LastQuarter = 1.19;
    private const double OtherQuarters = 0.94;

    private readonly long _firstDay;

    // The cumulative number of orders before each day, ending with the total.
    private readonly long[] _before;

    // The cumulative default indices of the same days.
    private readonly double[] _ordinaryBefore;

    /// <param name="ordersMs">The order times, in any order.</param>
    /// <param name="nowMs">The cutoff. Only earlier days are used.</param>
    public Season(IReadOnlyList<long> ordersMs, long nowMs)
    {
        _firstDay = ToDay(ordersMs.Min());
        _before = new long[Math.Max(2, ToDay(nowMs) - _firstDay + 1)];
        foreach (var atMs in ordersMs.Where(atMs => ToDay(atMs) < ToDay(nowMs)))
        {
            _before[ToDay(atMs) - _firstDay + 1]++;
        }

        _ordinaryBefore = new double[_before.Length];
        for (var day = 1; day < _before.Length; day++)
        {
            _before[day] += _before[day - 1];
            _ordinaryBefore[day] = _ordinaryBefore[day - 1] + DefaultIndex(day - 1);
        }
    }

    /// <summary>The mean index of the days from an instant on.</summary>
    public double GetIndex(long fromMs, int days)
    {
        var (sum, last) = (0.0, _before.Length - 2);
        for (var day = ToDay(fromMs) - _firstDay; day < ToDay(fromMs) - _firstDay + days; day++)
        {
            var known = day;
            while (known > last)
            {
                known -= Year;
            }

            sum += known >= 0 ? GetIndex(known) : DefaultIndex(day)
                * (1 + (Excess(last) * Math.Exp((last - day) / DecayDays)) + (Excess(0) * Math.Exp(known / DecayDays)));
        }

        return sum / days;
    }

    // How much busier a known day was than the default profile predicts.
    private double Excess(long day) => (GetIndex(day) / DefaultIndex(day)) - 1;

    private double GetIndex(long day)
    {
        var (first, end) = ClampToHistory(day - (Year / 2), day + (Year / 2) + 1);
        var (from, until) = ClampToHistory(day - 3, day + 4);
        double usual = _before[end] - _before[first];
        return usual == 0 ? DefaultIndex(day)
            : (_before[until] - _before[from]) / (double)(until - from)
                * (_ordinaryBefore[end] - _ordinaryBefore[first]) / usual;
    }

    private (long From, long Until) ClampToHistory(long from, long until) =>
        (Math.Max(0, from), Math.Min(_before.Length - 1, until));

    private double DefaultIndex(long day) =>
        DateTime.UnixEpoch.AddDays(_firstDay + day).Month >= 10 ? LastQuarter : OtherQuarters;

    private static long ToDay(long atMs) => (long)Math.Floor(atMs / Day);
}
