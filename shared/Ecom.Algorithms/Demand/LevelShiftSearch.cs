using Ecom.Algorithms.Seasons;
using static Ecom.Algorithms.Seasons.Tallies;

namespace Ecom.Algorithms.Demand;

/// <summary>Finds the most likely recent change of a product's level.</summary>
/// <remarks>
/// This is a likelihood-ratio test for one change point (Hinkley 1970), scaled by the dispersion of the year
/// or of the weeks around the change, whichever is larger (quasi-likelihood, Wedderburn 1974).
/// </remarks>
internal sealed class LevelShiftSearch
{
    private const int MaxDays = 168;
    private const int MinDaysBefore = 14;
    private const int MaxDaysBefore = 56;
    private const double MinRatio = 1.3;

    // Fewer units are never enough evidence.
    private const double MinUnits = 10;

    // Running totals of the days in stock, from the latest backwards.
    private readonly double[] _units;
    private readonly double[] _exposure;

    private LevelShiftSearch(Tally[] days, List<int> latest, Func<int, double> season)
    {
        var shares = days.GetWeekdays(latest[^1], days.Length);
        (_units, _exposure) = (new double[latest.Count + 1], new double[latest.Count + 1]);
        foreach (var (ago, day) in latest.Index())
        {
            _units[ago + 1] = _units[ago] + days[day].Units;
            _exposure[ago + 1] = _exposure[ago] + (days[day].Exposure * shares[day % Week] * season(day));
        }
    }

    /// <summary>Returns the shift, or null if chance explains the latest sales.</summary>
    /// <param name="days">The sales.</param>
    /// <param name="season">Returns the season's index on a day. A quiet day out of season does not count.</param>
    /// <param name="dispersion">The usual variance per unit.</param>
    public static LevelShift? Find(Tally[] days, Func<int, double> season, double dispersion)
    {
        var (latest, units) = (new List<int>(MaxDays + MaxDaysBefore), 0.0);
        for (var day = days.Length - 1; day >= 0 && latest.Count < MaxDays + MaxDaysBefore; day--)
        {
            if (days[day].Units > 0 || (days[day].IsObserved && season(day) > SalesLevels.MinIndex))
            {
                latest.Add(day);
                units += days[day].Units;
            }
        }

        return units >= MinUnits * dispersion
            && new LevelShiftSearch(days, latest, season).Find(dispersion) is { } shift
            ? shift with { FirstDay = latest[shift.Days - 1] }
            : null;
    }

    private LevelShift? Find(double dispersion)
    {
        var best = default(LevelShift);
        for (var days = Week; days <= MaxDays && days + MinDaysBefore < _units.Length; days++)
        {
            best = Split(days) is var shift && shift.Deviance > best.Deviance && IsStep(shift) ? shift : best;
        }

        if (best.Days == 0)
        {
            return null;
        }

        // The weeks before a fall may hold the start of a peak, which is not noise.
        var weekly = GetWeeklyChanges(best.Days, GetStart(best.Days)).OrderDescending().Skip(best.IsRise ? 0 : 2)
            .Concat(GetWeeklyChanges(0, best.Days)).DefaultIfEmpty().Average();
        best = best with { Dispersion = Math.Max(dispersion, weekly) };
        return best.Strength > 1 ? best : null;
    }

    private LevelShift Split(int days)
    {
        var start = GetStart(days);
        double Deviance(int from, int to) => _units[to] - _units[from] is > 0 and var units
            ? 2 * units * Math.Log(GetLevel(from, to) / GetLevel(0, start))
            : 0;
        return new LevelShift(
            days, GetLevel(days, start), GetLevel(0, days), _exposure[days], Deviance(0, days) + Deviance(days, start));
    }

    // The latest days must still be at the new level, or else a peak or a dip has passed.
    private bool IsStep(LevelShift shift)
    {
        var middle = Math.Pow((Math.Sqrt(shift.Before) + Math.Sqrt(shift.After)) / 2, 2);
        bool IsNew(int from, int to) => GetLevel(from, to) > middle == shift.IsRise;
        return Math.Max(shift.After, shift.Before) > MinRatio * Math.Min(shift.After, shift.Before)
            && IsNew(0, Math.Clamp(shift.Days / 3, 4, Week))
            && IsNew(shift.Days / 2, shift.Days);
    }

    // Each value estimates the dispersion from two neighbouring weeks.
    private IEnumerable<double> GetWeeklyChanges(int from, int to)
    {
        for (var middle = from + Week; middle + Week <= to; middle += Week)
        {
            var (later, earlier) = (middle - Week, middle + Week);
            if (_units[earlier] - _units[later] is > 0 and var units)
            {
                yield return (_exposure[middle] - _exposure[later]) * (_exposure[earlier] - _exposure[middle])
                    * Math.Pow(GetLevel(later, middle) - GetLevel(middle, earlier), 2) / units;
            }
        }
    }

    private int GetStart(int days) => Math.Min(_units.Length - 1, days + MaxDaysBefore);

    private double GetLevel(int from, int to) =>
        _exposure[to] - _exposure[from] is > 0 and var exposure ? (_units[to] - _units[from]) / exposure : 0;
}
