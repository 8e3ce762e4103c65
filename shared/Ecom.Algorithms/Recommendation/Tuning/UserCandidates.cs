using System.Numerics;
using System.Numerics.Tensors;

namespace Ecom.Algorithms.Recommendation.Tuning;

/// <summary>A user's candidates with every member's standardised score: one row per member.</summary>
internal sealed class UserCandidates
{
    private readonly float[] _scores;
    private readonly int[] _targets;
    private readonly int _count;
    private readonly double _ideal;

    private UserCandidates(float[] scores, int[] targets, int count, int targetCount)
    {
        _scores = scores;
        _targets = targets;
        _count = count;
        for (var place = 0; place < Math.Min(HeldOut.Cutoff, targetCount); place++)
        {
            _ideal += 1 / Math.Log2(place + 2);
        }
    }

    /// <summary>Whether a held-out item is among the candidates. If not, no weights can rank it.</summary>
    public bool HasTarget => _targets.Length > 0;

    /// <summary>The candidates of some users.</summary>
    public static UserCandidates[] Create(
        IReadOnlyList<IRecommender> members, HeldOut heldOut, int[] users, int each, float[][] scores)
    {
        var items = members[0].ItemIds.Count;
        var unions = Array.ConvertAll(users, _ => new HashSet<int>());
        for (var member = 0; member < members.Count; member++)
        {
            var own = scores[member].AsSpan(0, users.Length * items);
            members[member].ScoreMany(heldOut.GetHistories(members[member]), users, own);
            for (var at = 0; at < users.Length; at++)
            {
                var part = own.Slice(at * items, items);
                unions[at].UnionWith(TopItems.Select(part, each, heldOut.GetExcluded(users[at]))
                    .Select(one => one.Item));
                TensorPrimitives.Multiply(part, Blend.InverseDeviation(part), part);
            }
        }

        var found = new UserCandidates[users.Length];
        for (var at = 0; at < users.Length; at++)
        {
            var from = at * items;
            found[at] = Create([.. unions[at].Order()], member => scores[member].AsSpan(from, items),
                members.Count, heldOut.GetTargets(users[at]));
        }

        return found;
    }

    private static UserCandidates Create(
        int[] candidates, Func<int, ReadOnlySpan<float>> scoresOf, int members, ReadOnlySpan<int> targets)
    {
        var kept = new float[members * candidates.Length];
        for (var member = 0; member < members; member++)
        {
            var scores = scoresOf(member);
            for (var at = 0; at < candidates.Length; at++)
            {
                kept[(member * candidates.Length) + at] = scores[candidates[at]];
            }
        }

        var places = new List<int>();
        for (var at = 0; at < candidates.Length; at++)
        {
            if (targets.Contains(candidates[at]))
            {
                places.Add(at);
            }
        }

        return new UserCandidates(kept, [.. places], candidates.Length, targets.Length);
    }

    /// <summary>The weighted scores of all candidates.</summary>
    public float[] Sums(ReadOnlySpan<float> weights)
    {
        var sums = new float[_count];
        for (var member = 0; member < weights.Length; member++)
        {
            if (weights[member] != 0)
            {
                TensorPrimitives.MultiplyAdd(Row(member), weights[member], sums, sums);
            }
        }

        return sums;
    }

    /// <summary>NDCG@20 when one member's weight moves.</summary>
    public double Ndcg(ReadOnlySpan<float> sums, int member, float move)
    {
        Span<float> moved = _count <= 2_048 ? stackalloc float[_count] : new float[_count];
        TensorPrimitives.MultiplyAdd(Row(member), move, sums, moved);
        var gain = 0.0;
        foreach (var at in _targets)
        {
            // Negative weights can push a score to 0 or below, and such an item is never recommended.
            var place = moved[at] > 0 ? Rank(moved, at) : int.MaxValue;
            gain += place < HeldOut.Cutoff ? 1 / Math.Log2(place + 2) : 0;
        }

        return gain / _ideal;
    }

    /// <summary>The standard deviation of a member's scores among the candidates.</summary>
    public float Spread(int member) => TensorPrimitives.StdDev(Row(member));

    /// <summary>Returns the targets' cross-entropy, and adds its derivatives by the active members' weights.</summary>
    public double AddSoftmaxLoss(float[] weights, List<int> active, double[] gradient, double[,] hessian)
    {
        var (logits, shares) = (Sums(weights), new float[_count]);
        TensorPrimitives.Subtract(logits, TensorPrimitives.Max(logits), logits);
        TensorPrimitives.Exp(logits, shares);
        var total = TensorPrimitives.Sum(shares);
        TensorPrimitives.Divide(shares, total, shares);
        var loss = _targets.Sum(at => Math.Log(total) - logits[at]) / _ideal;
        var centred = logits.AsSpan();
        for (var one = 0; one < active.Count; one++)
        {
            TensorPrimitives.Subtract(Row(active[one]), TensorPrimitives.Dot(Row(active[one]), shares), centred);
            foreach (var at in _targets)
            {
                gradient[one] -= centred[at] / _ideal;
            }

            TensorPrimitives.Multiply(centred, shares, centred);
            for (var other = 0; other <= one; other++)
            {
                hessian[one, other] += TensorPrimitives.Dot(centred, Row(active[other])) * _targets.Length / _ideal;
                hessian[other, one] = hessian[one, other];
            }
        }

        return loss;
    }

    private ReadOnlySpan<float> Row(int member) => _scores.AsSpan(member * _count, _count);

    // A candidate's rank is the number of higher scores, so no sorting is needed. Ties are broken by index.
    private static int Rank(ReadOnlySpan<float> sums, int at)
    {
        var (own, before, other) = (sums[at], 0, 0);
        var all = new Vector<float>(own);
        for (; other + Vector<float>.Count <= sums.Length; other += Vector<float>.Count)
        {
            var some = new Vector<float>(sums[other..]);
            before -= Vector.Sum(Vector.GreaterThan(some, all));
            if (other < at && Vector.EqualsAny(some, all))
            {
                for (var equal = other; equal < Math.Min(at, other + Vector<float>.Count); equal++)
                {
                    before += sums[equal] == own ? 1 : 0;
                }
            }
        }

        for (; other < sums.Length; other++)
        {
            before += sums[other] > own || (sums[other] == own && other < at) ? 1 : 0;
        }

        return before;
    }
}
