using Ecom.Rules;
using Ecom.Rules.Evaluation;
using Ecom.Rules.Syntax;

namespace Ecom.UnitTests.Rules;

/// <summary>Checks properties of all rules on thousands of randomly generated ones.</summary>
public sealed class PropertyTests
{
    private const int Rules = 2_000;
    private const int VectorsPerRule = 12;
    private static readonly RuleLimits _wide = new() { Nodes = 20_000, Cost = 100_000, Characters = 200_000 };

    [Fact]
    [Trait("Category", "Slow")]
    public void The_evaluator_agrees_with_the_reference_evaluator()
    {
        var language = new RuleLanguage(Vector.Schema, _wide);
        var (evaluated, held) = (0, 0);
        for (var seed = 0; seed < Rules; seed++)
        {
            var random = new RandomRules(seed);
            var tree = random.Condition(depth: 1 + (seed % 4));
            if (!language.TryCompile(ExpressionText.Write(tree), out var rule, out var diagnostics))
            {
                Assert.All(diagnostics, diagnostic => Assert.Equal("division-by-zero", diagnostic.Code));
                continue;
            }

            for (var i = 0; i < VectorsPerRule; i++)
            {
                var vector = random.Vector();
                var holds = rule.Matches(vector.ToFeatures());
                Assert.True(
                    ReferenceEvaluator.Holds(tree, vector) == holds,
                    $"Seed {seed}: {ExpressionText.Write(tree)} should not be {holds}.");
                Assert.Equal(holds, rule.Explain(vector.ToFeatures()).Holds);
                evaluated++;
                held += holds ? 1 : 0;
            }
        }

        // Both results must be common, or the agreement would prove little.
        Assert.True(evaluated > Rules * VectorsPerRule / 2, $"Only {evaluated} were judged.");
        Assert.InRange((double)held / evaluated, 0.2, 0.8);
    }

    [Fact]
    public void A_written_tree_is_read_back_as_the_same_text()
    {
        for (var seed = 0; seed < Rules; seed++)
        {
            var tree = new RandomRules(seed).Condition(depth: 1 + (seed % 4));
            var text = ExpressionText.Write(tree);

            Assert.True(Parser.TryParse(text, _wide, out var fromText, out var error), $"{text}: {error}");
            Assert.Equal(text, ExpressionText.Write(fromText));
        }
    }

    [Fact]
    public void No_input_text_throws()
    {
        string[] words =
        [
            "amount", "country", "and", "or", "not", "in", "list", "(", ")", ",", "==", "<", "-", "+", "/", "*", "4",
            "0", "\"NG\"", "\"", "\\", "if", "min", "coalesce", "true", "'", "!", "1e999", "é", "\n", ".", "\ud800",
        ];
        var random = new Random(7);
        for (var i = 0; i < 20_000; i++)
        {
            var text = string.Join(
                random.Next(2) == 0 ? " " : "",
                Enumerable.Range(0, random.Next(12)).Select(_ => words[random.Next(words.Length)]));
            var isRule = Vector.Language.TryCompile(text, out _, out var diagnostics);
            Assert.Equal(isRule, diagnostics.Count == 0);
            Assert.All(diagnostics, diagnostic =>
            {
                Assert.InRange(diagnostic.Offset, 0, text.Length);
                Assert.InRange(diagnostic.Offset + diagnostic.Length, 0, text.Length);
                var before = text[..diagnostic.Offset];
                Assert.Equal(before.Count(character => character == '\n') + 1, diagnostic.Line);
                Assert.Equal(diagnostic.Offset - before.LastIndexOf('\n'), diagnostic.Column);
            });
        }
    }

    [Fact]
    public void Fifty_rules_of_three_conditions_are_evaluated_without_allocating()
    {
        var rules = Enumerable.Range(0, 50)
            .Select(i => Vector.Compile(
                $"amount / mean > {i} and country not in (\"NG\", \"RO\") and count <= {i + 9}"))
            .ToArray();
        var features = new Vector().With("amount", 500).With("mean", 7).With("count", 3).With("country", "GB")
            .ToFeatures();
        Evaluate(rules, features, 2_000);

        var before = GC.GetAllocatedBytesForCurrentThread();
        Evaluate(rules, features, 2_000);

        Assert.Equal(before, GC.GetAllocatedBytesForCurrentThread());
    }

    private static int Evaluate(CompiledRule[] rules, in FeatureVector features, int times)
    {
        var held = 0;
        for (var i = 0; i < times; i++)
        {
            foreach (var rule in rules)
            {
                held += rule.Matches(features) ? 1 : 0;
            }
        }

        return held;
    }
}
