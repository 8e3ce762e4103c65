using Ecom.Algorithms.Evaluation;
using Ecom.Algorithms.Recommendation;
using Ecom.Algorithms.Recommendation.Tuning;
using Ecom.Training.Data;

namespace Ecom.Training.Trainers.Recommenders;

/// <summary>The data that a recommender is fitted on.</summary>
internal sealed record RecommenderData
{
    /// <summary>Customers × products.</summary>
    public required Interactions Matrix { get; init; }

    /// <summary>The same interactions with their times, in ascending order.</summary>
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
        Matrix = ToMatrix(history.Events, history.Customers, history.Products.Count, one => one.Weight),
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

        return Events.All(one => one.Weight > 0) ? this : WithEvents(
            [.. Events.Where(one => one.Weight > 0 && !disliked.Contains((one.User, one.Item)))]);
    }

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
        return WithEvents(events);
    }

    /// <summary>The same customers and products with other events.</summary>
    public RecommenderData WithEvents(TimedInteraction[] events) => this with
    {
        Events = events,
        Matrix = ToMatrix(events, Customers, Products.Count, one => one.Weight),
    };

    /// <summary>Sums the events into a matrix, using the given weight function.</summary>
    public Interactions Weigh(Func<TimedInteraction, float> weight) =>
        ToMatrix(Events, Customers, Products.Count, weight);

    /// <summary>Returns a training set with the histories in time order.</summary>
    public TrainingSet ToTrainingSet() => new(
        Matrix,
        HistorySet.InOrder(Customers, [.. Events.Select(one => (one.User, one.Item, one.Weight))]),
        Products)
    {
        Attributes = Attributes,
        Networks = Libtorch.CreateTrainer(OnStage, isOptional: true),
    };

    /// <summary>Sums events into a customers × products matrix.</summary>
    public static Interactions ToMatrix(
        IReadOnlyList<TimedInteraction> events, int customers, int products, Func<TimedInteraction, float> weight) =>
        Interactions.Create(
            customers,
            products,
            events.Select(one => one.User).ToArray(),
            events.Select(one => one.Item).ToArray(),
            events.Select(weight).ToArray());
}
