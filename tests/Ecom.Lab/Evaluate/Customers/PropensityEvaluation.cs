using Ecom.Algorithms.Classification;
using Ecom.Algorithms.Customers;
using Ecom.Algorithms.Trees;

namespace Ecom.Lab.Evaluate.Customers;

/// <summary>Trains on a shop's orders up to a date and compares the predictions with the later orders.</summary>
internal sealed class PropensityEvaluation(CustomerTrainingConfig config, Action<string> report)
{
    private const long Day = 86_400_000;
    private const string BestTenth = "spend of best tenth";
    private const string LeftForGood = "auc who left for good";

    /// <param name="shop">The complete history of the shop.</param>
    /// <param name="cut">The first held-out day; null for one prediction horizon before the last day.</param>
    /// <param name="cancellation">Stops it between the fits.</param>
    /// <exception cref="SetupException">There is too little data.</exception>
    public EvaluationResult Run(CustomerHistories shop, DateOnly? cut, CancellationToken cancellation)
    {
        if (shop.Customers.Count == 0)
        {
            throw new SetupException($"{shop.Name}: no order of a known customer in it.");
        }

        var lastDay = shop.Customers.Max(past => past.Orders[^1].AtMs) / Day;
        var nowMs = cut is { } day ? (day.DayNumber - DateOnly.FromDateTime(DateTime.UnixEpoch).DayNumber) * Day
            : (lastDay - config.Days) * Day;
        if (nowMs > (lastDay + 1 - config.Days) * Day)
        {
            throw new SetupException($"{shop.Name} ends {ToDate(lastDay * Day):yyyy-MM-dd}: {config.Days} days must "
                + $"follow the cut {ToDate(nowMs):yyyy-MM-dd}.");
        }

        var meter = new Meter();
        var model = Fit(shop, nowMs, cancellation);
        var (wall, cpu) = (meter.WallSeconds, meter.CpuSeconds);
        CustomerActivity[] known = [.. shop.Customers.Where(past => past.Orders[0].AtMs < nowMs)];
        var scoring = new Meter();
        var forecasts = Array.ConvertAll(known, past => model.Score(past.Orders, past.Visits, nowMs)!);
        var score = scoring.WallSeconds;
        report(FormattableString.Invariant($"{1e6 * scoring.CpuSeconds / known.Length:F1} µs of processor time a ")
            + FormattableString.Invariant($"customer; season {model.Season:F2} of that learnt from"));
        ReportExample(forecasts.MaxBy(forecast => forecast.Buys)!);
        ReportExample(forecasts.MinBy(forecast => forecast.Buys)!);
        var spent = Array.ConvertAll(known, past => past.Orders
            .Where(order => order.AtMs >= nowMs && order.AtMs < nowMs + (config.Days * Day)).Sum(order => order.Value));
        var last = Array.ConvertAll(known, past => (double)past.Orders.Last(order => order.AtMs < nowMs).AtMs);
        var (ofModel, ofLatest) = (ComputeMetrics(forecasts, spent), RankingMetrics(last, last, spent));
        if (shop.LeftAtMs is { } left)
        {
            bool[] gone = [.. shop.Customers.Zip(left)
                .Where(one => one.First.Orders[0].AtMs < nowMs).Select(one => one.Second < nowMs)];
            ofModel[LeftForGood] = BinaryMetrics.Auc(Array.ConvertAll(known, ChurnScore(known, nowMs)), gone);
            ofLatest[LeftForGood] = BinaryMetrics.Auc(Array.ConvertAll(last, at => -at), gone);
        }

        return new EvaluationResult(
            $"{shop.Name}: {known.Length:N0} customers, {config.Days} days from {ToDate(nowMs):yyyy-MM-dd}",
            "customer model",
            [
                new EvaluatedModel("customer model", ofModel, wall, cpu, score),
                new EvaluatedModel("latest order first", ofLatest, 0, 0, 0),
            ]);
    }

    private CustomerModel Fit(CustomerHistories shop, long nowMs, CancellationToken cancellation)
    {
        try
        {
            return config.Fit(shop.Customers, nowMs, cancellation);
        }
        catch (CustomerDataException tooFew)
        {
            throw new SetupException($"{shop.Name}: {tooFew.Message}", tooFew);
        }
    }

    private void ReportExample(CustomerForecast forecast) => report(
        FormattableString.Invariant($"buys with {forecast.Buys:P0}: ") + string.Join("; ", forecast.WhyBuys.Select(
            reason => FormattableString.Invariant($"{reason.Name} {reason.Value:0.#} ({reason.Weight:+0.00;-0.00})"))));

    // As with a customer's "active" value, this uses each customer's own purchase rhythm rather than the overall rate.
    private static Converter<CustomerActivity, double> ChurnScore(CustomerActivity[] known, long nowMs)
    {
        var model = BetaGeometricModel.Fit(Array.ConvertAll(known, ToHistory), leavesAfterFirst: true);
        return past => 1 - model.ProbabilityAlive(ToHistory(past));

        PurchaseHistory ToHistory(CustomerActivity past)
        {
            long[] days =
            [
                .. past.Orders.Where(order => order.AtMs < nowMs).Select(order => order.AtMs / Day).Distinct(),
            ];
            return new PurchaseHistory(days.Length - 1, (days[^1] - days[0]) / 7.0, ((nowMs / Day) - days[0]) / 7.0);
        }
    }

    private static Dictionary<string, double> ComputeMetrics(CustomerForecast[] forecasts, double[] spent)
    {
        var metrics = ProbabilityMetrics.Compute(
            Array.ConvertAll(forecasts, forecast => forecast.Buys), Array.ConvertAll(spent, money => money > 0));
        var means = Array.ConvertAll(forecasts, forecast => forecast.MeanSpend);
        metrics[BestTenth] = RankingMetrics(means, means, spent)[BestTenth];
        metrics["mae of median"] = forecasts.Zip(spent, (of, money) => Math.Abs(of.MedianSpend - money)).Average();
        metrics["spearman"] = RankCorrelation(means, spent);
        metrics["bias of mean"] = (means.Sum() / spent.Sum()) - 1;
        return metrics;
    }

    // The spend of the top-ranked tenth of customers, relative to a random tenth.
    private static Dictionary<string, double> RankingMetrics(double[] buys, double[] spends, double[] spent) => new()
    {
        ["auc"] = BinaryMetrics.Auc(buys, Array.ConvertAll(spent, money => money > 0)),
        [BestTenth] = spends.Zip(spent).OrderByDescending(one => one.First).Select(one => one.Second)
            .Take(Math.Max(1, spent.Length / 10)).Average() / spent.Average(),
    };

    private static double RankCorrelation(double[] one, double[] other)
    {
        var (ofOne, ofOther, middle) = (GetRanks(one), GetRanks(other), (one.Length - 1) / 2.0);
        double Product(double[] a, double[] b) => a.Zip(b, (x, y) => (x - middle) * (y - middle)).Sum();
        return Product(ofOne, ofOther) / Math.Sqrt(Product(ofOne, ofOne) * Product(ofOther, ofOther));
    }

    // Equal values share the mean of their ranks.
    private static double[] GetRanks(double[] values)
    {
        var ranks = new double[values.Length];
        var rank = 0;
        foreach (var equal in Enumerable.Range(0, values.Length).GroupBy(at => values[at]).OrderBy(group => group.Key))
        {
            var members = equal.ToArray();
            foreach (var at in members)
            {
                ranks[at] = rank + ((members.Length - 1) / 2.0);
            }

            rank += members.Length;
        }

        return ranks;
    }

    private static DateTime ToDate(long atMs) => DateTime.UnixEpoch.AddMilliseconds(atMs);
}
