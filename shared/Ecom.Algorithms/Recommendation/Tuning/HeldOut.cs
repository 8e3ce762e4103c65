using Ecom.Algorithms.Evaluation;

namespace Ecom.Algorithms.Recommendation.Tuning;

/// <summary>A sample of validation users, with their histories and held-out items.</summary>
public sealed class HeldOut
{
    /// <summary>The rank cutoff used for tuning.</summary>
    public const int Cutoff = 20;

    private readonly HistorySet _histories;
    private readonly Interactions _known;
    private readonly Interactions _targets;

    /// <summary>Samples the users.</summary>
    /// <param name="cases">The held-out cases.</param>
    /// <param name="maxUsers">Maximum number of users to draw.</param>
    /// <param name="seed">Seed of the draw.</param>
    public HeldOut(ValidationSet cases, int maxUsers, int seed)
    {
        (_histories, _targets, _known) = cases;
        var users = Enumerable.Range(0, _targets.UserCount).Where(user => GetTargets(user).Length > 0).ToArray();
        new Random(seed).Shuffle(users);
        Users = [.. users.Take(maxUsers).Order()];
    }

    /// <summary>The users, ascending.</summary>
    public IReadOnlyList<int> Users { get; }

    /// <summary>How much an item of a history counts compared with the next newer one.</summary>
    internal float Recency { get; private set; } = 1;

    /// <summary>Items that are never recommended to a user.</summary>
    internal ReadOnlySpan<int> GetExcluded(int user) => _known.GetItems(user);

    internal ReadOnlySpan<int> GetTargets(int user) => _targets.GetItems(user);

    /// <summary>Returns a copy whose histories decay with the given recency.</summary>
    internal HeldOut WithRecency(float recency)
    {
        var other = (HeldOut)MemberwiseClone();
        other.Recency = recency;
        return other;
    }

    /// <summary>The users' histories as a blend passes them to a member.</summary>
    internal HistorySet GetHistories(IRecommender model) => model.UsesOrder ? _histories : _histories.Decay(Recency);

    /// <summary>Mean NDCG@20 of a model over the users.</summary>
    public double Ndcg(IRecommender model, int threads, CancellationToken cancellation = default)
    {
        var gains = new double[Users.Count];
        void Measure(int at, ReadOnlySpan<float> scores)
        {
            var best = TopItems.Select(scores, Cutoff, GetExcluded(Users[at]));
            gains[at] = RankingMetrics.Ndcg(
                Array.ConvertAll(best, one => one.Item), new HashSet<int>([.. GetTargets(Users[at])]), Cutoff);
        }

        Ranking.ForBatches(model, GetHistories(model), Users, threads, Measure, cancellation);
        return gains.Length == 0 ? 0 : gains.Average();
    }
}
