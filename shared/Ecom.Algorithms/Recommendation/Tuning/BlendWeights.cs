namespace Ecom.Algorithms.Recommendation.Tuning;

/// <summary>Learns the weights of a blend on held-out users.</summary>
/// <remarks>
/// A user's candidates are each member's top items, with every member's standardised score. The search starts from
/// <see cref="SoftmaxRegression"/> or from the best member, whichever ranks better, and continues by coordinate ascent
/// on NDCG@20. It takes only steps whose gain stands out from the noise. Deterministic.
/// </remarks>
internal sealed class BlendWeights
{
    /// <summary>The number of candidates per member and user.</summary>
    public const int CandidatesPerMember = 30;

    // Every member adds to the time of scoring a visitor and to the size of the artefact.
    private const int MaxMembers = 8;
    private const double MinStandardErrors = 2;

    // Steps up and down can leave a rounding residue in a weight that should be 0.
    private const float MinWeight = 1e-4f;

    private static readonly float[] _steps = [1, 0.5f, 0.25f, 0.1f, 0.05f];

    private readonly int _members;
    private readonly int _count;
    private readonly UserCandidates[] _users;

    private BlendWeights(int members, int count, UserCandidates[] users) =>
        (_members, _count, _users) = (members, count, users);

    /// <summary>Collects the candidates of all users.</summary>
    public static BlendWeights Collect(
        IReadOnlyList<IRecommender> members,
        HeldOut heldOut,
        int threads,
        CancellationToken cancellation)
    {
        const int BatchSize = 16;
        var users = new UserCandidates?[heldOut.Users.Count];
        var parallel = new ParallelOptions { MaxDegreeOfParallelism = threads, CancellationToken = cancellation };

        // Score buffers can be megabytes, so each thread reuses its own to limit garbage.
        float[][] Buffers() => [.. members.Select(_ => new float[BatchSize * members[0].ItemIds.Count])];
        Parallel.For(0, (users.Length + BatchSize - 1) / BatchSize, parallel, Buffers, (batch, _, buffers) =>
        {
            int[] some = [.. heldOut.Users.Skip(batch * BatchSize).Take(BatchSize)];
            var found = UserCandidates.Create(members, heldOut, some, CandidatesPerMember, buffers);
            foreach (var (at, user) in found.Index())
            {
                users[(batch * BatchSize) + at] = user.HasTarget ? user : null;
            }

            return buffers;
        }, _ => { });
        return new BlendWeights(members.Count, users.Length, [.. users.OfType<UserCandidates>()]);
    }

    /// <summary>Returns the weights, of which the largest is 1 or -1.</summary>
    public float[] Learn(CancellationToken cancellation)
    {
        var weights = Ascend(FindStart(cancellation), cancellation);
        var max = weights.Max(Math.Abs);
        return Array.ConvertAll(weights, weight => weight / max);
    }

    /// <summary>Mean NDCG@20 with given weights.</summary>
    public double Ndcg(float[] weights) => _users.Sum(user => user.Ndcg(user.Sums(weights), 0, 0)) / _count;

    // The regression leaves two places for members that the ascent adds.
    private float[] FindStart(CancellationToken cancellation)
    {
        var single = new float[_members];
        single[0] = 1;
        var joint = new SoftmaxRegression(_users, cancellation).Fit(_members, MaxMembers - 2);
        return IsValid(joint) && Ndcg(joint) > Ndcg(single) ? joint : single;
    }

    private float[] Ascend(float[] weights, CancellationToken cancellation)
    {
        // Sparse members have far larger top scores than dense ones, so steps are relative to each member's spread.
        float[] spreads = [.. weights.Select((_, member) => _users.Sum(user => user.Spread(member)))];
        var unit = weights.Zip(spreads, (weight, spread) => Math.Abs(weight) * spread).Max();
        foreach (var step in _steps)
        {
            var moves = Array.ConvertAll(spreads, spread => spread > 0 ? step * unit / spread : 0);
            while (FindSteps(weights, moves).OrderByDescending(one => one.Gain).Select(one => one.Weights)
                .FirstOrDefault(trial => Count(trial) <= MaxMembers) is { } better)
            {
                cancellation.ThrowIfCancellationRequested();
                weights = better;
            }
        }

        return weights;
    }

    // Returns the changes of one weight that improve NDCG by more than noise would.
    private IEnumerable<(float[] Weights, double Gain)> FindSteps(float[] weights, float[] moves)
    {
        var sums = Array.ConvertAll(_users, user => user.Sums(weights));
        double[] before = [.. _users.Select((user, at) => user.Ndcg(sums[at], 0, 0))];
        foreach (var (member, move) in moves.Index().Concat(moves.Select(move => -move).Index()))
        {
            var trial = weights.ToArray();
            trial[member] = Math.Abs(trial[member] + move) < MinWeight ? 0 : trial[member] + move;
            if (trial[member] == weights[member] || !IsValid(trial))
            {
                continue;
            }

            var (gain, squares) = (0.0, 0.0);
            for (var at = 0; at < _users.Length; at++)
            {
                var change = _users[at].Ndcg(sums[at], member, move) - before[at];
                (gain, squares) = (gain + change, squares + (change * change));
            }

            // The second test uses fresh sums, so that rounding between tied scores cannot cause a cycle.
            if (gain > MinStandardErrors * Math.Sqrt(squares) && Ndcg(trial) > before.Sum() / _count)
            {
                yield return (trial, gain);
            }
        }
    }

    // Only items with a positive score are recommended, so the positive weights must dominate.
    private static bool IsValid(float[] weights) => weights.Sum() > 0;

    private static int Count(float[] weights) => weights.Count(weight => weight != 0);
}
