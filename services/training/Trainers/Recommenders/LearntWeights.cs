using System.Globalization;
using Ecom.Algorithms.Recommendation.Tuning;
using Ecom.Training.Data;
using Ecom.Training.Tasks;

namespace Ecom.Training.Trainers.Recommenders;

/// <summary>Learns the weight of a view, favourite, cart addition or review relative to a purchase.</summary>
/// <remarks>As in serving, no kind of event counts less than a view.</remarks>
internal static class LearntWeights
{
    private const string View = "view";
    private const double BudgetSeconds = 12;

    // Even views that predict little are all that is known about most visitors.
    private const double MinWeight = 0.03;

    // The proportions of the feature store.
    private static readonly Dictionary<string, double> _defaults = new()
    {
        [View] = 0.2, ["favourite"] = 0.4, ["cart"] = 0.6, [EventKind.Review] = 1, [EventKind.Purchase] = 1,
    };

    /// <summary>Returns the weights that apply until some are learnt, or null if there are no purchases.</summary>
    public static IReadOnlyDictionary<string, double>? GetDefaults(RecommenderData data) =>
        data.Kinds.Contains(EventKind.Purchase)
            ? data.Kinds.Union(_defaults.Keys)
                .ToDictionary(kind => kind, kind => _defaults.GetValueOrDefault(kind, _defaults[View]))
            : null;

    /// <summary>Learns the weights within a budget of predicted work.</summary>
    /// <returns>Null if there are no purchases, no other kinds or too few visitors to evaluate on.</returns>
    public static IReadOnlyDictionary<string, double>? Learn(
        ValidationSplit split, int threads, Action<string> report, CancellationToken cancellation)
    {
        if (split.IsTooSmall || split.Known.Kinds.Count == 1 || GetDefaults(split.Known) is not { } defaults)
        {
            return null;
        }

        var (weights, value) = EventWeights.Learn(
            split.Known.Kinds.ToDictionary(kind => kind, kind => defaults[kind]),
            EventKind.Purchase,
            trial => split.RunTrial(new TunedConfig { EventWeights = Constrain(trial) }, threads, cancellation),
            (int)Math.Clamp(BudgetSeconds / split.EstimateTrial().TotalSeconds, 10, 200));
        weights = Constrain(weights);
        report("learnt what events count: " + string.Join(", ", weights.Select(pair => string.Create(
            CultureInfo.InvariantCulture, $"{pair.Key} {pair.Value:G3}"))) + string.Create(
            CultureInfo.InvariantCulture, $"; NDCG@20 {value:F4} on validation"));
        return weights;
    }

    private static Dictionary<string, double> Constrain(IReadOnlyDictionary<string, double> weights)
    {
        var view = Math.Clamp(weights.GetValueOrDefault(View), MinWeight, 1);
        return weights.ToDictionary(kind => kind.Key, kind => kind.Key == View ? view : Math.Max(kind.Value, view));
    }
}
