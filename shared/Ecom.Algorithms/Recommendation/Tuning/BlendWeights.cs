namespace Ecom.Algorithms.Recommendation.Tuning;

/// <summary>Learns the weights of a blend on held-out users.</summary>
/// <remarks>
/// A user's candidates are each member's top 40 to 100 items, about 1,000 in total for many members, with every
/// member's standardised score. The weights are found by coordinate ascent with shrinking steps on mean NDCG@20; a
/// member that does not help ends at 0. Deterministic. Memory: users × 1,000 × members × 4 bytes for up to 25 members.
/// </remarks>
internal sealed class BlendWeights
{
    /// <summary>The maximum number of candidates per member and user.</summary>
    public const int MaxCandidatesPerMember = 100;
    private const int MinCandidatesPerMember = 40;
    private const int TotalCandidates = 1_000;
    private const double MinGain = 1e-6;

    // Steps up and down can leave a rounding residue in a weight that should be 0.
    private const float MinWeight = 1e-3f;

    private readonly int _members;
    private readonly UserCandidates[] _users;
    private readonly int _threads;

    private BlendWeights(int members, UserCandidates[] users, int threads)
    {
        _members = members;
        _users = users;
        _threads = threads;
    }

    /// <summary>Collects the candidates of all users.</summary>
    public static BlendWeights Collect(
        IReadOnlyList<IRecommender> members,
        HeldOut heldOut,
        int threads,
        CancellationToken cancellation)
    {
        const int BatchSize = 16;
        var each = Math.Clamp(
            TotalCandidates / Math.Max(1, members.Count), MinCandidatesPerMember, MaxCandidatesPerMember);
        var users = new UserCandidates[heldOut.Users.Count];
        var parallel = new ParallelOptions { MaxDegreeOfParallelism = threads, CancellationToken = cancellation };

        // Score buffers can be megabytes, so each thread reuses its own to limit garbage.
        float[][] Buffers() => [.. members.Select(_ => new float[BatchSize * members[0].ItemIds.Count])];
        Parallel.For(0, (users.Length + BatchSize - 1) / BatchSize, parallel, Buffers, (batch, _, buffers) =>
        {
            int[] some = [.. heldOut.Users.Skip(batch * BatchSize).Take(BatchSize)];
            UserCandidates.Create(members, heldOut, some, each, buffers).CopyTo(users, batch * BatchSize);
            return buffers;
        }, _ => { });
        return new BlendWeights(members.Count, users, threads);
    }

    /// <summary>Optimises the weights from a starting point.</summary>
    /// <returns>The weights and the NDCG@20 that they reach.</returns>
    public (float[] Weights, double Ndcg) Learn(float[] start, CancellationToken cancellation)
    {
        var weights = (float[])start.Clone();
        var sums = Sums(weights);
        var best = Ndcg(weights);
        foreach (var step in new[] { 0.5f, 0.25f, 0.1f, 0.05f })
        {
            for (var improved = true; improved;)
            {
                improved = false;
                for (var member = 0; member < _members; member++)
                {
                    cancellation.ThrowIfCancellationRequested();
                    foreach (var move in new[] { step, -step })
                    {
                        // Only one member's part changes: the other members' sum is kept.
                        var (moved, by) = (member, move);
                        var value = Mean(at => _users[at].Ndcg(sums[at], moved, by));
                        if (value > best + MinGain)
                        {
                            weights[member] += move;
                            sums = Sums(weights);
                            best = value;
                            improved = true;
                            break;
                        }
                    }
                }
            }
        }

        return (Array.ConvertAll(weights, weight => Math.Abs(weight) < MinWeight ? 0 : weight), best);
    }

    /// <summary>Mean NDCG@20 with given weights.</summary>
    public double Ndcg(float[] weights)
    {
        var sums = Sums(weights);
        return Mean(at => _users[at].Ndcg(sums[at], 0, 0));
    }

    private float[][] Sums(float[] weights)
    {
        var sums = new float[_users.Length][];
        Parallel.For(0, sums.Length, new ParallelOptions { MaxDegreeOfParallelism = _threads }, at =>
            sums[at] = _users[at].Sums(weights));
        return sums;
    }

    private double Mean(Func<int, double> of)
    {
        var gains = new double[_users.Length];
        Parallel.For(0, gains.Length, new ParallelOptions { MaxDegreeOfParallelism = _threads }, at =>
            gains[at] = of(at));
        return gains.Length == 0 ? 0 : gains.Average();
    }
}
