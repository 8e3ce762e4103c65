namespace Ecom.Algorithms.Recommendation;

/// <summary>Sums of one source item; all zero between two sources.</summary>
internal sealed class SimilaritySums(int items)
{
    private readonly float[] _sums = new float[items];
    private readonly int[] _touched = new int[items];
    private readonly bool[] _isTouched = new bool[items];
    private readonly float[] _scores = new float[items];
    private int _count;

    public void Add(int item, Interactions left, Interactions right)
    {
        var users = left.ItemsOf(item);
        var weights = left.WeightsOf(item);
        for (var u = 0; u < users.Length; u++)
        {
            var targets = right.ItemsOf(users[u]);
            var values = right.WeightsOf(users[u]);
            for (var at = 0; at < targets.Length; at++)
            {
                // A sum stays 0 as long as its users weigh nothing.
                ref var sum = ref _sums[targets[at]];
                if (sum == 0 && !_isTouched[targets[at]])
                {
                    _isTouched[targets[at]] = true;
                    _touched[_count++] = targets[at];
                }

                sum += weights[u] * values[at];
            }
        }
    }

    public ScoredItem[] Take(int item, Func<int, int, float, float> scale, int neighbours)
    {
        _sums[item] = 0;
        var touched = _touched.AsSpan(0, _count);
        touched.Sort();
        for (var at = 0; at < touched.Length; at++)
        {
            ref var sum = ref _sums[touched[at]];
            _scores[at] = sum > 0 ? scale(item, touched[at], sum) : 0;
            sum = 0;
            _isTouched[touched[at]] = false;
        }

        var best = TopItems.Select(_scores.AsSpan(0, _count), neighbours, floor: 0, exclude: []);
        for (var place = 0; place < best.Length; place++)
        {
            best[place] = best[place] with { Item = touched[best[place].Item] };
        }

        _count = 0;
        return best;
    }
}
