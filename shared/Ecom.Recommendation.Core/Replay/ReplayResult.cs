using Ecom.Api.Training;
using Ecom.Recommendation.Lists;

namespace Ecom.Recommendation.Replay;

/// <summary>Scores the lists of a replay.</summary>
internal sealed class ReplayResult(ReplayShop shop, DateTimeOffset cut, IReadOnlyList<ReplayOutcome> outcomes)
{
    // The half-width of a 95 % interval, in standard errors.
    private const double Z = 1.96;

    // A model has no say without a history or a product on the page.
    private readonly ReplayOutcome[] _personal =
        [.. outcomes.Where(one => one.Case is not { History: [], Anchors: [] })];

    public IReadOnlyList<ReplayOutcome> Outcomes => outcomes;

    /// <summary>The weights that differ from the defaults at the end of the replay.</summary>
    public IReadOnlyList<LearntMix> Learnt { get; init; } = [];

    /// <summary>Each visitor's mean NDCG over the cases that a model can influence, ordered by visitor.</summary>
    public double[] NdcgByVisitor => field ??=
    [
        .. _personal.GroupBy(one => one.Case.Step.Visitor).OrderBy(visitor => visitor.Key)
            .Select(visitor => visitor.Average(GetNdcg)),
    ];

    public double HitRate => Measure(_personal, one => one.Served).HitRate;

    public double Coverage => Measure(_personal, one => one.Served).Coverage;

    public double Recall => _personal
        .Select(one => (double)one.Served.Intersect(one.Case.Targets).Count() / one.Case.Targets.Length)
        .DefaultIfEmpty().Average();

    public ReplayReport Report => field ??= new ReplayReport
    {
        From = cut,
        To = shop.Events[^1].At,
        Rows =
        [
            .. outcomes.GroupBy(one => (one.Case.Placement.Name, one.Case.Task))
                .OrderBy(task => $"{task.Key.Name} {task.Key.Task}", StringComparer.Ordinal)
                .SelectMany(task => ToRows([.. task])),
        ],
    };

    private IEnumerable<ReplayRow> ToRows(ReplayOutcome[] all)
    {
        var repeats = all[0].Case.IsOrder ? Narrow(all, Enumerable.Intersect) : [];
        (string Targets, ReplayOutcome[] Cases)[] parts =
            [("all", all), ("first", repeats is [] ? [] : Narrow(all, Enumerable.Except)), ("repeat", repeats)];
        return parts.Where(part => part.Cases.Length > 0).Select(part => ToRow(part.Targets, part.Cases));
    }

    // Keeps the targets that the visitor had bought before, or the others.
    private ReplayOutcome[] Narrow(ReplayOutcome[] all, Func<int[], IEnumerable<int>, IEnumerable<int>> keep) =>
    [
        .. from one in all
           let targets = keep(one.Case.Targets, one.Case.History.Where(shop.IsPurchase).Select(past => past.Item))
           select one with { Case = one.Case with { Targets = [.. targets] } } into narrowed
           where narrowed.Case.Targets.Length > 0
           select narrowed,
    ];

    private ReplayRow ToRow(string targets, ReplayOutcome[] cases)
    {
        var served = Measure(cases, one => one.Served);
        var baselines = cases[0].Baselines.Keys
            .ToDictionary(name => name, name => Measure(cases, one => one.Baselines[name]));
        var hits = Compare(cases, baselines.MaxBy(baseline => baseline.Value.HitRate).Key, GetHit);
        return new ReplayRow
        {
            Placement = cases[0].Case.Placement.Name,
            Task = cases[0].Case.Task,
            Targets = targets,
            Cases = cases.Length,
            Visitors = cases.DistinctBy(one => one.Case.Step.Visitor).Count(),
            Served = served,
            SignedOut = cases[0].SignedOut is null ? null : Measure(cases, one => one.SignedOut!),
            Baselines = baselines,
            BestBaseline = hits.BestBaseline,
            GainLow = hits.GainLow,
            GainHigh = hits.GainHigh,
            Verdict = hits.Verdict,
            Mrr = Compare(cases, baselines.MaxBy(baseline => baseline.Value.Mrr).Key, GetReciprocalRank),
        };
    }

    private static ReplayComparison Compare(
        ReplayOutcome[] cases, string baseline, Func<ReplayCase, int[], double> measure)
    {
        var gain = cases.Average(GetGain);

        // The cases of a visitor are not independent, so the error comes from each visitor's sum.
        var residuals = cases.GroupBy(one => one.Case.Step.Visitor)
            .Select(visitor => visitor.Sum(one => GetGain(one) - gain)).ToArray();
        var margin = Z * Math.Sqrt(residuals.Sum(residual => residual * residual)) / cases.Length;
        var verdict = residuals.Length < ReplayRow.MinVisitors ? "too-few"
            : gain > margin ? "ahead"
            : gain < -margin ? "behind"
            : "level";
        return new(baseline, gain - margin, gain + margin, verdict);

        double GetGain(ReplayOutcome one) => measure(one.Case, one.Served) - measure(one.Case, one.Baselines[baseline]);
    }

    private ReplayFigures Measure(ReplayOutcome[] cases, Func<ReplayOutcome, int[]> list)
    {
        var ranks = cases.Select(one => one.Case.GetRank(list(one))).DefaultIfEmpty().ToArray();
        return new ReplayFigures(
            ranks.Average(Math.Sign),
            ranks.Average(rank => rank == 0 ? 0 : 1.0 / rank),
            (double)cases.SelectMany(list).Distinct().Count() / shop.ProductIds.Count);
    }

    private static double GetHit(ReplayCase one, int[] list) => Math.Sign(one.GetRank(list));

    private static double GetReciprocalRank(ReplayCase one, int[] list) =>
        one.GetRank(list) is > 0 and var rank ? 1.0 / rank : 0;

    private static double GetNdcg(ReplayOutcome one)
    {
        var ideal = Enumerable.Range(0, Math.Min(one.Case.Targets.Length, PlacementReplay.ListLength)).Sum(Discount);
        return one.Served.Select((item, at) => one.Case.Targets.Contains(item) ? Discount(at) : 0).Sum() / ideal;

        static double Discount(int at) => 1 / Math.Log2(at + 2);
    }
}
