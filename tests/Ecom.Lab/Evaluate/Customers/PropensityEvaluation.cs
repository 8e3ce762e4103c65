using Ecom.Algorithms.Classification;
using Ecom.Algorithms.Customers;
using Ecom.Algorithms.Trees;

namespace Ecom.Lab.Evaluate.Customers;

/// <summary>Trains on a shop's orders up to a date and compares the predictions with the later orders.</summary>
internal sealed class PropensityEvaluation(CustomerRecipe recipe, Action<string> report)
{
    private const long Day = 86_400_000;
    private const string BestTenth = "spend of best tenth";
    private const string LeftForGood = "auc who left for good";

    /// <param name="shop">The complete history of the shop.</param>
    /// <param name="cut">The first held-out day; null for one prediction horizon before the last day.</param>
    /// <param name="cancellation">Stops it between the fits.</param>
    /// <exception cref="SetupException">There is too little data.</exception>
    public EvaluationResult Run(CustomerPasts shop, DateOnly? cut, CancellationToken cancellation)
    {
        if (shop.Customers.Count == 0)
        {
            throw new SetupException($"{shop.Name}: no order of a known customer in it.");
        }

        var lastDay = shop.Customers.Max(past => past.Orders[^1].AtMs) / Day;
        var nowMs = cut is { } day ? (day.DayNumber - DateOnly.FromDateTime(DateTime.UnixEpoch).DayNumber) * Day
            : (lastDay - recipe.Days) * Day;
        if (nowMs > (lastDay + 1 - recipe.Days) * Day)
        {
            throw new SetupException($"{shop.Name} ends {DayOf(lastDay * Day):yyyy-MM-dd}: {recipe.Days} days must "
                + $"follow the cut {DayOf(nowMs):yyyy-MM-dd}.");
        }

        var meter = new Meter();
        var model = Fit(shop, nowMs, cancellation);
        var (wall, cpu) = (meter.WallSeconds, meter.CpuSeconds);
        CustomerPast[] known = [.. shop.Customers.Where(past => past.Orders[0].AtMs < nowMs)];
        var scoring = new Meter();
        var forecasts = Array.ConvertAll(known, past => model.Score(past.Orders, past.Visits, nowMs)!);
        var score = scoring.WallSeconds;
        report(FormattableString.Invariant($"{1e6 * scoring.CpuSeconds / known.Length:F1} µs of processor time a ")
            + FormattableString.Invariant($"customer; season {model.Season:F2} of that learnt from"));
        Tell(forecasts.MaxBy(forecast => forecast.Buys)!);
        Tell(forecasts.MinBy(forecast => forecast.Buys)!);
        var spent = Array.ConvertAll(known, past => past.Orders
            .Where(order => order.AtMs >= nowMs && order.AtMs < nowMs + (recipe.Days * Day)).Sum(order => order.Value));
        var last = Array.ConvertAll(known, past => (double)past.Orders.Last(order => order.AtMs < nowMs).AtMs);
        var (ofModel, ofLatest) = (MetricsOf(forecasts, spent), RankingOf(last, last, spent));
        if (shop.LeftAtMs is { } left)
        {
            bool[] gone = [.. shop.Customers.Zip(left)
                .Where(one => one.First.Orders[0].AtMs < nowMs).Select(one => one.Second < nowMs)];
            ofModel[LeftForGood] = BinaryMetrics.Auc(Array.ConvertAll(known, StaysAway(known, nowMs)), gone);
            ofLatest[LeftForGood] = BinaryMetrics.Auc(Array.ConvertAll(last, at => -at), gone);
        }

        return new EvaluationResult(
            $"{shop.Name}: {known.Length:N0} customers, {recipe.Days} days from {DayOf(nowMs):yyyy-MM-dd}",
            "customer model",
            [
                new EvaluatedModel("customer model", ofModel, wall, cpu, score),
                new EvaluatedModel("latest order first", ofLatest, 0, 0, 0),
            ]);
    }

    private CustomerModel Fit(CustomerPasts shop, long nowMs, CancellationToken cancellation)
    {
        try
        {
            return recipe.Fit(shop.Customers, nowMs, cancellation);
        }
        catch (CustomerDataException tooFew)
        {
            throw new SetupException($"{shop.Name}: {tooFew.Message}", tooFew);
        }
    }

    private void Tell(CustomerForecast forecast) => report(
        FormattableString.Invariant($"buys with {forecast.Buys:P0}: ") + string.Join("; ", forecast.WhyBuys.Select(
            reason => FormattableString.Invariant($"{reason.Name} {reason.Value:0.#} ({reason.Weight:+0.00;-0.00})"))));

    // As with a customer's "active" value, this uses each customer's own purchase rhythm rather than the overall rate.
    private static Converter<CustomerPast, double> StaysAway(CustomerPast[] known, long nowMs)
    {
        var model = BetaGeometricModel.Fit(Array.ConvertAll(known, HistoryOf), leavesAfterFirst: true);
        return past => 1 - model.ProbabilityAlive(HistoryOf(past));

        PurchaseHistory HistoryOf(CustomerPast past)
        {
            long[] days =
            [
                .. past.Orders.Where(order => order.AtMs < nowMs).Select(order => order.AtMs / Day).Distinct(),
            ];
            return new PurchaseHistory(days.Length - 1, (days[^1] - days[0]) / 7.0, ((nowMs / Day) - days[0]) / 7.0);
        }
    }

    private static Dictionary<string, double> MetricsOf(CustomerForecast[] forecasts, double[] spent)
    {
        var metrics = ProbabilityMetrics.Of(
            Array.ConvertAll(forecasts, forecast => forecast.Buys), Array.ConvertAll(spent, money => money > 0));
        var means = Array.ConvertAll(forecasts, forecast => forecast.MeanSpend);
        metrics[BestTenth] = RankingOf(means, means, spent)[BestTenth];
        metrics["mae of median"] = forecasts.Zip(spent, (of, money) => Math.Abs(of.MedianSpend - money)).Average();
        metrics["spearman"] = RankCorrelation(means, spent);
        metrics["bias of mean"] = (means.Sum() / spent.Sum()) - 1;
        return metrics;
    }

    // The spend of the top-ranked tenth of customers, relative to a random tenth.
    private static Dictionary<string, double> RankingOf(double[] buys, double[] spends, double[] spent) => new()
    {
        ["auc"] = BinaryMetrics.Auc(buys, Array.ConvertAll(spent, money => money > 0)),
        [BestTenth] = spends.Zip(spent).OrderByDescending(one => one.First).Select(one => one.Second)
            .Take(Math.Max(1, spent.Length / 10)).Average() / spent.Average(),
    };

    private static double RankCorrelation(double[] one, double[] other)
    {
        var (ofOne, ofOther, middle) = (RanksOf(one), RanksOf(other), (one.Length - 1) / 2.0);
        double Product(double[] a, double[] b) => a.Zip(b, (x, y) => (x - middle) * (y - middle)).Sum();
        return Product(ofOne, ofOther) / Math.Sqrt(Product(ofOne, ofOne) * Product(ofOther, ofOther));
    }

    // Equal values share the mean of their ranks.
    private static double[] RanksOf(double[] values)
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

    private static DateTime DayOf(long atMs) => DateTime.UnixEpoch.AddMilliseconds(atMs);
}
