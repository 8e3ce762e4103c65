using Ecom.Algorithms.Recommendation.Methods;

namespace Ecom.Algorithms.Recommendation.Tuning;

/// <summary>Decides which of the registered methods a search tries, and records why it skips the others.</summary>
internal sealed class SearchPlan
{
    // With less data, the optional methods cost time and add little to the standard ones.
    private const int MinOptionalEntries = 1_000;
    private const int MinExtendedEntries = 20_000;
    private const int MinExtendedSeconds = 300;
    private const double MaxOptionalShare = 0.5;

    private readonly DataShape _shape;
    private readonly TuningOptions _options;

    /// <param name="shape">The shape of the training data.</param>
    /// <param name="options">Settings.</param>
    /// <param name="data">The training data; null to assume that it meets every method's needs.</param>
    public SearchPlan(DataShape shape, TuningOptions options, TrainingSet? data)
    {
        (_shape, _options) = (shape, options);
        foreach (var method in RecommenderMethods.All.Select(Reduce))
        {
            if (FindObstacle(method, data) is { } reason)
            {
                Skipped.Add(method.Name, reason);
            }
            else
            {
                (method.Role == BlendRole.Untuned ? Untuned : Tuned).Add(method);
            }
        }
    }

    public List<RecommenderMethod> Tuned { get; } = [];

    public List<RecommenderMethod> Untuned { get; } = [];

    public Dictionary<string, string> Skipped { get; } = [];

    // The operations that are set aside for the first fit of an optional method.
    private double GetReserve(RecommenderMethod method) =>
        method.Role is BlendRole.Optional or BlendRole.Extended ? method.Space.Start.EstimateFit(_shape).Operations : 0;

    private RecommenderMethod Reduce(RecommenderMethod method) => method.Reductions.Aggregate(
        method, (sized, next) => FindObstacle(sized, null) is null ? sized : sized.WithFixed(next.Name, next.Value));

    private string? FindObstacle(RecommenderMethod method, TrainingSet? data)
    {
        var cost = method.Space.Start.EstimateFit(_shape);
        var budget = (Tuned.Sum(GetReserve) + cost.Operations) / MaxOptionalShare / TrainingCost.ReferenceSpeed;
        var (minEntries, minSeconds) = method.Role switch
        {
            BlendRole.Optional => (MinOptionalEntries, budget),
            BlendRole.Extended => (MinExtendedEntries, Math.Max(budget, MinExtendedSeconds)),
            _ => (0, 0),
        };
        return method switch
        {
            { Needs: Requirement.Order } when data is { Histories.IsOrdered: false } => "the data has no order",
            { Needs: Requirement.Attributes } when data is { Attributes: null } => "the items have no attributes",
            { Role: BlendRole.Untuned } => null,
            _ when _shape.Items > method.MaxItems => $"it supports at most {method.MaxItems} items",
            _ when cost.Bytes > _options.MaxBytes =>
                $"it needs {cost.Bytes >> 20} MiB, and the limit is {_options.MaxBytes >> 20} MiB",
            _ when _shape.Entries < minEntries => $"it needs at least {minEntries} pairs of a visitor and an item",
            _ when minSeconds > _options.Budget.TotalSeconds =>
                $"it needs a work budget of {Math.Ceiling(minSeconds)} s, not {_options.Budget.TotalSeconds:F0} s",

            // This comes last, because loading libtorch takes time and memory.
            { Needs: Requirement.Libtorch } when data is not null =>
                data.Networks is null ? "libtorch is not available" : data.Networks.TryLoad(),
            _ => null,
        };
    }
}
