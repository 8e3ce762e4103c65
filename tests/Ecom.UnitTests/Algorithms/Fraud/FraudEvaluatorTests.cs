using Ecom.Algorithms.Fraud;

namespace Ecom.UnitTests.Algorithms.Fraud;

public sealed class FraudEvaluatorTests
{
    private const int Payments = 20_000;
    private static readonly int[] _cards = [.. Enumerable.Range(0, Payments).Select(at => at % 2_000)];
    private static readonly bool[] _labels = [.. Enumerable.Range(0, Payments).Select(at => at % 2_000 % 50 == 0)];
    private static readonly FraudEvaluator _evaluator = new(new int[Payments], _cards, _labels);

    [Fact]
    public void A_real_gain_is_above_zero_and_a_model_has_no_gain_over_itself()
    {
        var (good, bad) = (Scores(seed: 1, signal: 2), Scores(seed: 2, signal: 0.5));

        var gain = _evaluator.Gain(good, bad, seed: 1);

        Assert.InRange(gain.Mean, gain.Low, gain.High);
        Assert.True(gain.Low > 0, $"{gain}");
        var none = _evaluator.Gain(good, good, seed: 1);
        Assert.Equal((0, 0, 0), (none.Mean, none.Low, none.High));
    }

    [Fact]
    public void Two_equally_good_models_differ_only_by_chance()
    {
        var gain = _evaluator.Gain(Scores(seed: 1, signal: 1), Scores(seed: 2, signal: 1), seed: 1);

        Assert.InRange(0, gain.Low, gain.High);
    }

    // The frauds of a card are correlated, so the noise is drawn once per card.
    private static double[] Scores(int seed, double signal)
    {
        var random = new Random(seed);
        var ofCards = Enumerable.Range(0, 2_000).Select(_ => random.NextDouble()).ToArray();
        return [.. Enumerable.Range(0, Payments).Select(at => ofCards[_cards[at]] + (_labels[at] ? signal * 0.5 : 0))];
    }
}
