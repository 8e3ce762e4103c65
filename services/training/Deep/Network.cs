using Ecom.Algorithms.Recommendation;
using static TorchSharp.torch;

namespace Ecom.Training.Deep;

/// <summary>A network that is trained on one interaction matrix.</summary>
internal abstract class Network(Interactions data, NetworkOptions options) : IDisposable
{
    /// <summary>Users × items.</summary>
    protected Interactions Data => data;

    /// <summary>The source of all random choices outside libtorch.</summary>
    protected Random Random { get; } = new(options.Seed);

    /// <summary>Trains for one epoch, which is one or more passes over all histories.</summary>
    public abstract void RunEpoch(CancellationToken cancellation);

    /// <summary>Returns the users × items scores, which match the exported model's up to a constant per user.</summary>
    public abstract Tensor Scores(ReadOnlySpan<int> users);

    /// <summary>Returns the scores as an array.</summary>
    public float[] GetScores(ReadOnlySpan<int> users)
    {
        using var scope = NewDisposeScope();
        using var gradients = no_grad();
        return DenseRows.ToArray(Scores(users));
    }

    /// <summary>Exports the trained weights as a recommender that does not need libtorch.</summary>
    public abstract IRecommender Export(IReadOnlyList<string> itemIds);

    /// <inheritdoc/>
    public abstract void Dispose();

    /// <summary>Takes one step for each shuffled batch of the users that have a history.</summary>
    protected void RunPass(Adam optimiser, Func<int[], Tensor> loss, CancellationToken cancellation)
    {
        var users = Enumerable.Range(0, data.UserCount).Where(user => data.GetItems(user).Length > 0).ToArray();
        Random.Shuffle(users);
        foreach (var batch in users.Chunk(options.BatchSize))
        {
            cancellation.ThrowIfCancellationRequested();
            using var scope = NewDisposeScope();
            optimiser.ZeroGradients();
            loss(batch).backward();
            optimiser.Step();
        }
    }
}

/// <summary>Decides how long a network is trained.</summary>
internal static class TrainingSchedule
{
    // libtorch's random generator is process-wide, so concurrent fits would interfere.
    private static readonly Lock _gate = new();

    /// <summary>
    /// Finds the best number of epochs by early stopping, then retrains on all data for that many epochs.
    /// </summary>
    /// <param name="options">The network and its settings.</param>
    /// <param name="interactions">Users × items.</param>
    /// <param name="itemIds">Id of each item.</param>
    /// <param name="progress">Called with the stage.</param>
    /// <param name="cancellation">Cancels training between steps.</param>
    /// <exception cref="TorchUnavailableException">libtorch cannot be loaded.</exception>
    public static IRecommender Fit(
        this NetworkOptions options,
        Interactions interactions,
        IReadOnlyList<string> itemIds,
        Action<string>? progress = null,
        CancellationToken cancellation = default)
    {
        options.Validate();
        TorchRuntime.Load(options.TorchDirectory);
        lock (_gate)
        {
            var validates = options.ValidationShare > 0 && interactions.ItemCount > 1;
            var epochs = validates ? BestEpoch(options, interactions, progress, cancellation) : options.Epochs;
            random.manual_seed(options.Seed);
            using var network = options.CreateNetwork(interactions);
            for (var epoch = 1; epoch <= epochs; epoch++)
            {
                progress?.Invoke($"epoch {epoch} of {epochs} on everything");
                network.RunEpoch(cancellation);
            }

            return network.Export(itemIds);
        }
    }

    private static int BestEpoch(
        NetworkOptions options,
        Interactions interactions,
        Action<string>? progress,
        CancellationToken cancellation)
    {
        var held = HeldOut.Split(interactions, options.ValidationShare, options.Seed);
        if (held.Users.Length == 0)
        {
            return options.Epochs;
        }

        random.manual_seed(options.Seed);
        using var network = options.CreateNetwork(held.Training);
        var (best, bestEpoch) = (-1.0, 1);
        for (var epoch = 1; epoch <= options.Epochs && epoch - bestEpoch < options.Patience; epoch++)
        {
            network.RunEpoch(cancellation);
            var ndcg = held.Ndcg(network, cancellation);
            if (ndcg > best)
            {
                (best, bestEpoch) = (ndcg, epoch);
            }

            progress?.Invoke(FormattableString.Invariant(
                $"epoch {epoch}: validation ndcg@{HeldOut.Cutoff} {ndcg:F4}, best {best:F4} at {bestEpoch}"));
        }

        return bestEpoch;
    }
}
