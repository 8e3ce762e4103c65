using Ecom.Algorithms.Demand;

namespace Ecom.Lab.Evaluate.Forecast;

/// <summary>How the forecast of one date and the plain rules did in one period after it.</summary>
internal sealed class PeriodScore
{
    public const string Served = "served";
    public const string Mean28 = "mean-28";
    public const string Mean56 = "mean-56";
    public const string LastYear = "last year";

    private readonly Dictionary<string, (double Missed, double Total)> _rules = [];
    private readonly (int All, int In80, int In95) _intervals;

    /// <param name="outcomes">The products. The errors of a style's sizes cancel.</param>
    /// <param name="wholeShop">The factors from the sum of the served forecasts to the shop's total.</param>
    /// <param name="first">The period's first day after the date.</param>
    /// <param name="days">Its length.</param>
    public PeriodScore(DemandOutcome[] outcomes, ShopTotal wholeShop, int first, int days)
    {
        // A product that has sold neither in the last year nor in the period adds nothing to any error.
        outcomes = Array.FindAll(outcomes, one => one.Forecast is not null || one.HasSales(first, days));
        var sold = Array.ConvertAll(outcomes, one => one.GetDemand(first, days));
        Sold = sold.Sum();
        Add(Served, one => one.GetExpected(first, days));
        _rules[Served] = (_rules[Served].Missed, outcomes.Sum(one => one.GetExpected(first, days, wholeShop)));
        Add(Mean28, one => one.GetMean(DemandOutcome.Month, first, days));
        Add(Mean56, one => one.GetMean(2 * DemandOutcome.Month, first, days));
        if (outcomes is [var any, ..] && any.End + first >= DemandOutcome.Year)
        {
            // Products without a last year get the mean, so that all rules cover the same cases.
            Add(LastYear, one => one.GetLastYear(first, days) ?? one.GetMean(2 * DemandOutcome.Month, first, days));
        }

        ScoredTotal[] totals =
            [.. outcomes.Where(one => one.Forecast is not null).Select(one => one.GetTotal(first, days))];
        _intervals = (
            totals.Length,
            totals.Count(one => one.Sold >= one.Forecast.Low80 && one.Sold <= one.Forecast.High80),
            totals.Count(one => one.Sold >= one.Forecast.Low95 && one.Sold <= one.Forecast.High95));

        void Add(string rule, Func<DemandOutcome, double> expect)
        {
            var expected = outcomes.Select(expect).ToArray();
            var styles = outcomes.Index().AggregateBy(
                one => one.Item.Product.Style ?? one.Item.Product.Group ?? one.Item.Product.Id,
                0.0,
                (sum, one) => sum + expected[one.Index] - sold[one.Index]);
            _rules[rule] = (styles.Sum(style => Math.Abs(style.Value)), expected.Sum());
        }
    }

    public double Sold { get; }

    /// <summary>Returns a rule's errors over several dates, or null if it cannot be applied to all of them.</summary>
    public static Dictionary<string, double>? Pool(PeriodScore[] scores, string rule)
    {
        var (sold, forecasts) = (scores.Sum(one => one.Sold), (double)scores.Sum(one => one._intervals.All));
        if (sold == 0 || forecasts == 0 || !scores.All(one => one._rules.ContainsKey(rule)))
        {
            return null;
        }

        var metrics = new Dictionary<string, double>
        {
            ["wape"] = scores.Sum(one => one._rules[rule].Missed) / sold,
            ["shop wape"] = scores.Sum(one => Math.Abs(one._rules[rule].Total - one.Sold)) / sold,
            ["bias"] = (scores.Sum(one => one._rules[rule].Total) / sold) - 1,
        };
        if (rule == Served)
        {
            metrics["total in80"] = scores.Sum(one => one._intervals.In80) / forecasts;
            metrics["total in95"] = scores.Sum(one => one._intervals.In95) / forecasts;
        }

        return metrics;
    }

    public double GetError(string rule) => _rules[rule].Missed / Sold;

    public double GetBias(string rule) => (_rules[rule].Total / Sold) - 1;
}
