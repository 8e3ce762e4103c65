using Ecom.Api.Training;
using Ecom.Recommendation.Lists;

namespace Ecom.Recommendation.Replay;

/// <summary>Moves the weights of one situation towards those that would have served its past cases better.</summary>
/// <remarks>
/// Each case is also served with the alternatives, which differ in one weight. An alternative takes over once its lead
/// exceeds chance. Cases are reported with the weights that earlier cases chose, so the report does not flatter them.
/// </remarks>
internal sealed class MixLearner
{
    private const double MinStandardErrors = 2;

    // The last value of each lets that list decide almost alone.
    private static readonly float[] _popular = [0.15f, 0.3f, 0.6f, 1.2f, 4];
    private static readonly float[] _counts = [0, 0.5f, 1.5f, 5];
    private static readonly float[] _repeats = [0.4f, 1, 2, 4];
    private static readonly float[] _viewed = [0.2f, 0.7f, 1.5f];

    private readonly Dictionary<int, double[]> _gainsByVisitor = [];
    private MixWeights[] _alternatives = Vary(MixWeights.Default);

    public MixWeights Weights { get; private set; } = MixWeights.Default;

    /// <summary>Compares the list that was served for a case with those of the alternatives.</summary>
    public void Add(ReplayCase one, int[] served, Func<MixWeights, int[]> serve)
    {
        if (!_gainsByVisitor.TryGetValue(one.Step.Visitor, out var gains))
        {
            _gainsByVisitor[one.Step.Visitor] = gains = new double[_alternatives.Length];
        }

        for (var at = 0; at < gains.Length; at++)
        {
            gains[at] += Score(one, serve(_alternatives[at])) - Score(one, served);
        }
    }

    /// <summary>Switches to the best alternative that is clearly ahead, if there is one.</summary>
    public void Update()
    {
        var better =
            from at in Enumerable.Range(0, _alternatives.Length)
            let gain = _gainsByVisitor.Values.Sum(gains => gains[at])
            let standardError = Math.Sqrt(_gainsByVisitor.Values.Sum(gains => gains[at] * gains[at]))
            where gain > MinStandardErrors * standardError
            orderby gain descending
            select _alternatives[at];
        if (_gainsByVisitor.Count >= ReplayRow.MinVisitors && better.FirstOrDefault() is { } best)
        {
            (Weights, _alternatives) = (best, Vary(best));
            _gainsByVisitor.Clear();
        }
    }

    // The hit and its reciprocal rank count alike.
    private static double Score(ReplayCase one, int[] list) =>
        one.GetRank(list) is > 0 and var rank ? 1 + (1.0 / rank) : 0;

    private static MixWeights[] Vary(MixWeights weights) =>
    [
        .. new[]
        {
            _popular.Select(value => weights with { Popular = value }),
            _counts.Select(value => weights with { NextViews = value }),
            _counts.Select(value => weights with { CoPurchases = value }),
            _repeats.Select(value => weights with { Repeats = value }),
            _viewed.Select(value => weights with { Viewed = value }),
        }.SelectMany(some => some).Except([weights]),
    ];
}
