using Ecom.Algorithms.Recommendation.Tuning;
using Ecom.Lab.Evaluate;

namespace Ecom.UnitTests.Lab.Evaluate;

public sealed class SessionsEvaluationTests
{
    [Fact]
    [Trait("Category", "Slow")]
    public void On_a_planted_order_the_blend_is_far_above_popularity()
    {
        var (train, test) = (Path.GetTempFileName(), Path.GetTempFileName());
        try
        {
            File.WriteAllLines(train, Sessions(300, seed: 1));
            File.WriteAllLines(test, [.. Sessions(50, seed: 2), "i1 never-seen"]);

            var result = RecommendEvaluation.Run(
                new RecommendFiles { AreSessions = true, Train = train, Test = test },
                new TuningOptions { Threads = 1, Budget = TimeSpan.FromSeconds(0.1) },
                _ => { },
                default);

            var ranks = result.Rows.ToDictionary(row => row.Model, row => row.Metrics["mrr@20"]);
            var (popular, blend) = (ranks["popularity"], ranks[result.Default]);
            Assert.Contains("at least 20000", result.Skipped!["vae"], StringComparison.Ordinal);
            Assert.InRange(blend, Math.Max(0.8, 2 * popular), 0.99);
        }
        finally
        {
            File.Delete(train);
            File.Delete(test);
        }
    }

    [Fact]
    public void A_session_of_one_item_is_rejected_with_its_line()
    {
        var path = Path.GetTempFileName();
        try
        {
            File.WriteAllText(path, "a b\nc\n");

            var rejected = Assert.Throws<SetupException>(() => SessionFile.Read(path, new()));

            Assert.Contains("line 2", rejected.Message, StringComparison.Ordinal);
        }
        finally
        {
            File.Delete(path);
        }
    }

    private static IEnumerable<string> Sessions(int count, int seed)
    {
        var random = new Random(seed);
        for (var at = 0; at < count; at++)
        {
            var start = random.Next(30);
            yield return string.Join(' ', Enumerable.Range(start, 4).Select(item => $"i{item % 30}"));
        }
    }
}
