using Ecom.Forecasting.Algorithms.Pricing;
using Ecom.Shops;
using Ecom.Shops.Tables;

namespace Ecom.Forecasting.PriceTests;

/// <summary>Evaluates a price test from the prices that were really charged.</summary>
internal sealed class PriceTestEvaluator(PriceTestPlan plan)
{
    // Days without sales in which this many orders were expected are taken as a stock-out.
    private const double MinMissingOrders = 9;

    // A small category's sales move when buyers switch from the tested product.
    private const int MinCategoryRatio = 3;

    // Keeps the traffic above 0, and makes it constant in a shop that sells nothing else.
    private const double PriorLines = 0.1;

    // A quiet shop may have no order on the last days of a test.
    private const int MaxMissingDays = 2;

    private readonly double _change = Math.Log((double)plan.TestPrice / plan.Price);

    // The list price that just covers the cost, after tax and the usual discounts.
    private readonly decimal? _cost = plan.Cost * plan.TaxFactor / plan.PaidShare.ToDecimal() is var cost
        && cost < Math.Min(plan.Price, plan.TestPrice) ? cost : null;

    /// <param name="days">The consecutive days of the test so far, and of the weeks before it.</param>
    /// <param name="state">The state of the test.</param>
    public PriceTestResult Evaluate(IReadOnlyList<TestDay> days, string state)
    {
        var usable = GetUsable(days).ToLookup(GetWeek);
        TestedWeek[] weeks =
        [
            .. days.Select(GetWeek).Where(week => week >= 0).Distinct().Select(week => new TestedWeek(
                plan.FirstDay.AddDays(7 * week),
                PriceTestDesign.IsTestWeek(week) ? plan.TestPrice : plan.Price,
                (long?)(GetPrice(usable[week]) + 0.5),
                usable[week].Count(),
                usable[week].Sum(day => day.Units))),
        ];
        PriceTestResult Say(string outcome, string text) =>
            new(outcome, text, weeks, _cost is null ? "revenue" : "profit");

        var observed = GetWeeks(usable).ToArray();
        var tested = Array.FindAll(observed, week => week.Week >= 0);
        var hasBoth = tested.DistinctBy(week => GetArm(week.Week)).Count() == 2 && tested.Any(week => week.Units > 0);
        if (hasBoth && Math.Log(tested.Max(one => one.Price) / tested.Min(one => one.Price)) < Math.Abs(_change) / 3)
        {
            return Say("not_charged", "Orders show the same price in every week. The shop must charge both prices.");
        }

        // Stopping as soon as a result looks clear would multiply the false conclusions.
        if (state != "ended" || !days.Any(day => day.Day >= plan.LastDay.AddDays(-MaxMissingDays)))
        {
            var lastDay = Locale.Current.Day(plan.LastDay);
            return Say("incomplete", state switch
            {
                "cancelled" => "The test was cancelled, so it has no result.",
                "ended" => $"The result needs the shop's orders up to {lastDay}. Send or import them.",
                _ => $"The result is available after the last day, {lastDay}.",
            });
        }

        var none = Say("inconclusive", "Too few weeks had stock and sales without a promotion to compare the prices.");
        return hasBoth && PriceTestAnalysis.Estimate(observed) is { } analysis
            && analysis.Deviation * Math.Abs(_change) < 3
            ? Conclude(none, analysis)
            : none;
    }

    private PriceTestResult Conclude(PriceTestResult result, PriceTestAnalysis analysis)
    {
        var perUnit = Math.Log((double)(plan.TestPrice - (_cost ?? 0)) / (double)(plan.Price - (_cost ?? 0)));
        var (elasticity, margin) = (analysis.Elasticity, analysis.Margin);
        double GetGain(int side) =>
            Math.Exp(perUnit + (elasticity * _change) + (side * margin * Math.Abs(_change))) - 1;
        var gain = new TestEstimate(GetGain(0), GetGain(-1), GetGain(1));
        var above = analysis.GetChanceAbove(-perUnit / _change);
        var price = _change > 0 ? "higher price" : "lower price";
        var (outcome, conclusion) =
            gain.Low95 > 0 ? ("gain", $"The {price} earned about {gain.Expected:0%} more {result.Measure}, "
                + (_cost is null && _change < 0 ? "but check its margin before you adopt it." : "so adopt it."))
            : gain.High95 < 0 ? ("loss", $"The {price} earned about {-gain.Expected:0%} less {result.Measure}, "
                + (_cost is null && _change > 0 ? "but may still earn more profit." : "so keep the regular price."))
            : ("inconclusive", $"The test shows no clear difference: the {price} earns between {-gain.Low95:0%} less "
                + $"and {gain.High95:0%} more {result.Measure}.");
        return result with
        {
            Outcome = outcome,
            Conclusion = conclusion,
            Elasticity = new TestEstimate(elasticity, elasticity - margin, elasticity + margin),
            Gain = gain,
            ChanceOfGain = _change > 0 ? above : 1 - above,
        };
    }

    // Leaves out the days before the first sale, and stock-outs whether or not the shop reported them.
    private List<TestDay> GetUsable(IReadOnlyList<TestDay> days)
    {
        var open = days.SkipWhile(day => day.Units == 0 && day.Day < plan.FirstDay).Where(day => !day.IsExcluded)
            .ToList();
        var rates = open.GroupBy(day => GetArm(GetWeek(day)))
            .ToDictionary(arm => arm.Key, arm => arm.Sum(day => day.Orders) / arm.Sum(day => day.Shop + PriorLines));
        for (var at = 0; at < open.Count; at++)
        {
            var run = open.Skip(at).TakeWhile(day => day.Units == 0).ToArray();
            if (run.Sum(day => (day.Shop + PriorLines) * rates[GetArm(GetWeek(day))]) >= MinMissingOrders)
            {
                open.RemoveRange(at, run.Length);
            }
        }

        return open;
    }

    private static IEnumerable<PriceTestWeek> GetWeeks(ILookup<int, TestDay> weeks)
    {
        var all = weeks.SelectMany(week => week).ToArray();
        var hasCategory = all.Sum(day => day.Category) >= MinCategoryRatio * all.Sum(day => day.Orders);
        var hasLastYear = weeks.All(week => week.Key < 0 || week.Any(day => day.UnitsLastYear > 0));
        foreach (var week in weeks)
        {
            // A week without sales counts too, at the price that was charged in weeks like it.
            var price = GetPrice(week)
                ?? GetPrice(weeks.Where(other => GetArm(other.Key) == GetArm(week.Key)).SelectMany(other => other))
                ?? week.Last().ListPrice;
            double Sum(Func<TestDay, long> count) => week.Sum(day => count(day) + PriorLines);
            var shop = Sum(day => day.Shop);
            var season = hasLastYear ? Sum(day => day.UnitsLastYear) / Sum(day => day.ShopLastYear) : 1;
            if (price > 0)
            {
                double[] traffic = [shop, hasCategory ? Sum(day => day.Category) : shop, shop * season];
                yield return new PriceTestWeek(week.Key, week.Sum(day => day.Units), price.Value, traffic);
            }
        }
    }

    private static double? GetPrice(IEnumerable<TestDay> days) => days.Average(day => day.Price);

    // Tells the weeks before the test, those at the regular price and those at the test price apart.
    private static int GetArm(int week) => week < 0 ? -1 : PriceTestDesign.IsTestWeek(week) ? 1 : 0;

    private int GetWeek(TestDay day) => (int)Math.Floor((day.Day.DayNumber - plan.FirstDay.DayNumber) / 7.0);
}
