using Ecom.Algorithms.Evaluation;
using Ecom.Algorithms.Recommendation;
using Ecom.Algorithms.Recommendation.Tuning;
using Ecom.Training.Data;

namespace Ecom.Training.Trainers.Recommenders;

/// <summary>The data that a recommender is fitted on.</summary>
internal sealed record RecommenderData
{
    // Old events keep some weight, because they may be all that is known about a product.
    private const double MinDecay = 0.05;

    /// <summary>The interactions, oldest first.</summary>
    public required IReadOnlyList<TimedInteraction> Events { get; init; }

    /// <summary>Number of customers.</summary>
    public required int Customers { get; init; }

    /// <summary>Id of each product.</summary>
    public required IReadOnlyList<string> Products { get; init; }

    /// <summary>The products × attributes matrix, or null if no attributes are known.</summary>
    public Interactions? Attributes { get; init; }

    /// <summary>The event kinds, indexed by the kinds of <see cref="Events"/>.</summary>
    public required IReadOnlyList<string> Kinds { get; init; }

    /// <summary>An optional callback for the progress of a long fit.</summary>
    public Action<string>? OnStage { get; init; }

    public static RecommenderData From(InteractionHistory history) => new()
    {
        Events = history.Events,
        Customers = history.Customers,
        Products = history.Products,
        Attributes = history.Attributes,
        Kinds = history.Kinds,
    };

    /// <summary>
    /// Returns the data without the products that a customer disliked in their newest review. A disappointing purchase
    /// should not promote that product or similar ones.
    /// </summary>
    public RecommenderData Liked()
    {
        var review = Kinds.ToList().IndexOf(EventKind.Review);
        var disliked = new HashSet<(int, int)>();
        foreach (var one in Events.Where(one => one.Kind == review))
        {
            _ = one.Weight > 0 ? disliked.Remove((one.User, one.Item)) : disliked.Add((one.User, one.Item));
        }

        return this with
        {
            Events = [.. Events.Where(one => one.Weight > 0 && !disliked.Contains((one.User, one.Item)))],
        };
    }

    public RecommenderData Before(DateTimeOffset cut) =>
        this with { Events = [.. Events.TakeWhile(one => one.At < cut)] };

    /// <summary>Returns the time at which the newest share of the events begins.</summary>
    public DateTimeOffset FindCut(double share) => Events[(int)(Events.Count * (1 - share))].At;

    /// <summary>Returns the data reweighted by event kind. Null retains the feature store's weights.</summary>
    /// <remarks>
    /// Events of one kind keep their proportions. A three-star review has three fifths of the weight of a five-star
    /// review.
    /// </remarks>
    public RecommenderData With(IReadOnlyDictionary<string, double>? weights)
    {
        if (weights is null)
        {
            return this;
        }

        var most = Events.GroupBy(one => one.Kind)
            .ToDictionary(kind => kind.Key, kind => Math.Max(float.Epsilon, kind.Max(one => one.Weight)));
        var factors = Kinds.Select((kind, at) =>
            (float)weights.GetValueOrDefault(kind) / most.GetValueOrDefault(at, 1)).ToArray();
        TimedInteraction[] events =
        [
            .. Events.Select(one => one with { Weight = one.Weight * factors[one.Kind] }).Where(one => one.Weight > 0),
        ];
        return this with { Events = events };
    }

    /// <summary>Returns the data with less weight on older events. The mean factor is 1.</summary>
    public RecommenderData Decay(double? halfLifeDays)
    {
        if (halfLifeDays is not { } halfLife || Events.Count == 0)
        {
            return this;
        }

        double GetFactor(TimedInteraction one) =>
            Math.Max(MinDecay, Math.Pow(2, -(Events[^1].At - one.At).TotalDays / halfLife));
        var mean = Events.Average(GetFactor);
        return this with
        {
            Events = [.. Events.Select(one => one with { Weight = (float)(one.Weight * GetFactor(one) / mean) })],
        };
    }

    /// <summary>Sums the events into a customers × products matrix, using the given weight function.</summary>
    public Interactions Weigh(Func<TimedInteraction, float> weight) => Interactions.Create(
        Customers,
        Products.Count,
        Events.Select(one => one.User).ToArray(),
        Events.Select(one => one.Item).ToArray(),
        Events.Select(weight).ToArray());

    public DataShape MeasureShape() => DataShape.Measure(Weigh(one => one.Weight));

    /// <summary>Returns a training set with the histories in time order.</summary>
    /// <remarks>
    /// As in serving, a product has the time of a visitor's newest event with it and the weight of the strongest, so
    /// repeating an event adds nothing. Simultaneous events are shuffled, or models would learn the order of their ids.
    /// </remarks>
    public TrainingSet ToTrainingSet()
    {
        var strongest = Events.AggregateBy(
            one => (one.User, one.Item),
            default(TimedInteraction),
            (earlier, one) => one with { Weight = Math.Max(earlier.Weight, one.Weight) });
        var random = new Random(0);
        var distinct = this with
        {
            Events = [.. strongest.Select(pair => pair.Value).OrderBy(one => (one.At.UtcTicks, random.Next()))],
        };
        return new TrainingSet(
            distinct.Weigh(one => one.Weight),
            HistorySet.InOrder(Customers, [.. distinct.Events.Select(one => (one.User, one.Item, one.Weight))]),
            Products)
        {
            Attributes = Attributes,
            Networks = Libtorch.CreateTrainer(OnStage, isOptional: true),
        };
    }
}
