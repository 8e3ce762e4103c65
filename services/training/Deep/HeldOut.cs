using Ecom.Algorithms.Evaluation;
using Ecom.Algorithms.Recommendation;
using static TorchSharp.torch;

namespace Ecom.Training.Deep;

/// <summary>A validation split for early stopping, which holds out part of each history.</summary>
internal sealed class HeldOut
{
    /// <summary>The rank cutoff of NDCG.</summary>
    public const int Cutoff = 20;

    /// <summary>No items are held out from shorter histories.</summary>
    private const int MinHistoryLength = 5;

    // A field, since a temporary scalar may be freed while libtorch reads it.
    private static readonly TorchSharp.Scalar _maskPenalty = 1e9f;

    private HeldOut(Interactions known, int[][] wanted)
    {
        Training = known;
        Targets = wanted;
        Users = [.. Enumerable.Range(0, wanted.Length).Where(user => wanted[user].Length > 0)];
    }

    /// <summary>The remaining training data, with unchanged user and item indices.</summary>
    public Interactions Training { get; }

    /// <summary>The held-out items of each user.</summary>
    public int[][] Targets { get; }

    /// <summary>The users with held-out items, in ascending order.</summary>
    public int[] Users { get; }

    /// <param name="interactions">Users × items.</param>
    /// <param name="share">The fraction of each history to hold out, in (0, 1). At least one item is held out.</param>
    /// <param name="seed">The seed for selecting the items.</param>
    public static HeldOut Split(Interactions interactions, double share, int seed)
    {
        var random = new Random(seed);
        var wanted = new int[interactions.UserCount][];
        var (users, items, weights) = (new List<int>(), new List<int>(), new List<float>());
        for (var user = 0; user < interactions.UserCount; user++)
        {
            var history = interactions.GetItems(user).ToArray();
            var values = interactions.GetWeights(user);
            var hidden = history.Length < MinHistoryLength ? 0 : Math.Max(1, (int)(history.Length * share));
            var order = Enumerable.Range(0, history.Length).ToArray();
            random.Shuffle(order);
            wanted[user] = [.. order.Take(hidden).Select(at => history[at])];
            foreach (var at in order.Skip(hidden))
            {
                users.Add(user);
                items.Add(history[at]);
                weights.Add(values[at]);
            }
        }

        var known = Interactions.Create(
            interactions.UserCount, interactions.ItemCount, users.ToArray(), items.ToArray(), weights.ToArray());
        return new HeldOut(known, wanted);
    }

    /// <summary>Returns the mean NDCG@20 of the held-out items, excluding training items from the ranking.</summary>
    /// <param name="network">Scores the histories of <see cref="Training"/>.</param>
    /// <param name="cancellation">Cancels the evaluation.</param>
    public double Ndcg(Network network, CancellationToken cancellation)
    {
        const int Batch = 256;
        var places = Math.Min(Cutoff, Training.ItemCount);
        var sum = 0.0;
        for (var from = 0; from < Users.Length; from += Batch)
        {
            cancellation.ThrowIfCancellationRequested();
            using var scope = NewDisposeScope();
            using var gradients = no_grad();
            var users = Users.AsSpan(from, Math.Min(Batch, Users.Length - from));
            var seen = DenseRows.ToTensor(Training, users, binary: true);
            var (_, best) = (network.Scores(users) - (seen * _maskPenalty)).topk(places, 1);
            var lists = Array.ConvertAll(best.data<long>().ToArray(), item => (int)item);
            for (var row = 0; row < users.Length; row++)
            {
                sum += RankingMetrics.Ndcg(lists.AsSpan(row * places, places), Targets[users[row]].ToHashSet(), places);
            }
        }

        return sum / Math.Max(1, Users.Length);
    }
}
