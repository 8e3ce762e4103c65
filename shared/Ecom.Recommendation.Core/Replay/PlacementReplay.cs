using System.Runtime.InteropServices;
using Ecom.Algorithms.Recommendation;
using Ecom.Recommendation.Lists;
using Ecom.Recommendation.Placements;
using Ecom.Recommendation.Visitors;

namespace Ecom.Recommendation.Replay;

/// <summary>Runs held-back views and orders through the serving code of each placement.</summary>
/// <remarks>
/// A visitor's history runs up to each request, and popularity moves on with the replay. The model and all counts of
/// pairs know only the events before the cut. An instance is not thread-safe.
/// </remarks>
internal sealed class PlacementReplay
{
    public const int ListLength = 10;

    private const int MaxViews = 4_000;
    private const int MaxOrders = 2_000;
    private const int PopularityUpdates = 24;

    private readonly ReplayShop _shop;
    private readonly DateTimeOffset _cut;
    private readonly ReplayService _service;
    private readonly List<(SharedLists Lists, ReplayOutcome[] Outcomes)> _periods = [];

    public PlacementReplay(ReplayShop shop, DateTimeOffset cut, int seed)
    {
        (_shop, _cut, _service) = (shop, cut, new ReplayService(shop, cut));
        var placements = shop.Placements.Select(one => one.Value.ToPlacement(one.Key, version: 1))
            .Where(IsPrediction).ToArray();
        var random = new Random(seed);
        var views = ReplayStep.Sample(shop.Events, cut, MaxViews, seed, one => shop.GetInterest(one) == Interest.Seen)
            .SelectMany(step => ReplayCase.FromView(step, placements));
        var orders = ReplayStep.Sample(shop.Events, cut, MaxOrders, seed, shop.IsPurchase)
            .SelectMany(step => ReplayCase.FromOrder(step, placements, shop, random));
        var moments = views.Concat(orders).Where(one => one.Targets.Length > 0)
            .GroupBy(one => one.Step.At).OrderBy(moment => moment.Key).ToArray();

        var (demand, baselines) = (new ReplayDemand(shop), new ReplayBaselines(shop, cut));
        foreach (var period in moments.Chunk(1 + (moments.Length / PopularityUpdates)))
        {
            baselines.MoveTo(period[0].Key);
            var outcomes = period.SelectMany(cases => cases)
                .Select(one => new ReplayOutcome(one, baselines.Recommend(one, _service.GetFilter(one))));
            _periods.Add((demand.Read(period[0].Key), [.. outcomes]));
        }
    }

    /// <summary>Replays all cases. Every run has the same ones, so that models can be compared in pairs.</summary>
    /// <param name="model">A model that was fitted before the cut, or null to serve without one.</param>
    /// <param name="eventWeights">The weights of the kinds of events that the model has learnt, or null.</param>
    /// <param name="learnsMix">
    /// Whether the default placements get plain counts and learn their weights. The model must have the shop's items.
    /// </param>
    /// <param name="cancellation">Cancels the replay.</param>
    public ReplayResult Run(
        IRecommender? model,
        IReadOnlyDictionary<string, double>? eventWeights,
        bool learnsMix,
        CancellationToken cancellation)
    {
        var (outcomes, learners) = (new List<ReplayOutcome>(), new Dictionary<MixSituation, MixLearner>());
        _service.Promote(model is null ? null : new(model, eventWeights) { Mix = learnsMix ? Counts : null });
        foreach (var period in _periods)
        {
            _service.Apply(period.Lists);
            foreach (var outcome in period.Outcomes)
            {
                cancellation.ThrowIfCancellationRequested();
                var one = outcome.Case;
                var served = _service.Recommend(one, FindLearner(one)?.Weights);
                var anonymous = one with { History = [] };
                var signedOut = !one.IsOrder ? null
                    : one.History is [] ? served
                    : _service.Recommend(anonymous, FindLearner(anonymous)?.Weights);
                FindLearner(one)?.Add(one, served, weights => _service.Recommend(one, weights));
                outcomes.Add(outcome with { Served = served, SignedOut = signedOut });
            }

            foreach (var learner in learners.Values)
            {
                learner.Update();
            }
        }

        var learnt = learners.Select(one => new LearntMix(one.Key, one.Value.Weights))
            .Where(one => one.Weights != MixWeights.Default);
        return new ReplayResult(_shop, _cut, outcomes) { Learnt = [.. learnt] };

        MixLearner? FindLearner(ReplayCase one) =>
            learnsMix && one is not { History: [], Anchors: [] } && DefaultPlacements.HasDefaultMix(one.Placement)
                ? CollectionsMarshal.GetValueRefOrAddDefault(learners, _service.GetSituation(one), out _) ??= new()
                : null;
    }

    private ShopMix Counts => field ??= _shop.CountMix(_cut);

    // Lists such as new arrivals and trends state a fact. They don't try to predict the visitor's next product.
    public static bool IsPrediction(Placement placement) =>
        placement is { IsClosed: false, Chain: [not ListSource.Trending, ..] };
}

/// <summary>The lists for one case.</summary>
internal sealed record ReplayOutcome(ReplayCase Case, Dictionary<string, int[]> Baselines)
{
    public int[] Served { get; init; } = [];

    /// <summary>The list without the visitor's history. It is null for a view.</summary>
    public int[]? SignedOut { get; init; }
}
