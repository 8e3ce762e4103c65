using Ecom.Fraud.Scoring;
using Ecom.Rules.Syntax;

namespace Ecom.Fraud.Rules;

/// <summary>Finds numeric comparisons that no payment can satisfy, alone or in combination.</summary>
internal static class NumberMatching
{
    private const string Code = "never-matches";

    /// <summary>Returns a diagnostic for each part of a rule that requires an impossible value.</summary>
    public static IEnumerable<Diagnostic> Problems(IEnumerable<Expression> parts)
    {
        foreach (var part in parts)
        {
            if (Bound.Of(part) is { } bound && !Range.Of(bound.Feature).Meets(bound))
            {
                yield return Diagnostic.At(
                    bound.Place, Code, $"This never holds: {bound.Feature} is {Range.Of(bound.Feature).Words}.");
            }
            else if (part is Junction { Operator: LogicalOperator.And } all && Contradiction(all) is { } contradiction)
            {
                yield return contradiction;
            }
        }
    }

    // Finds the first comparison that contradicts the ones before it.
    private static Diagnostic? Contradiction(Junction all)
    {
        var ranges = new Dictionary<string, Range>();
        foreach (var bound in all.Operands.Select(Bound.Of).OfType<Bound>())
        {
            var range = ranges.GetValueOrDefault(bound.Feature, Range.Any);
            if (Range.Of(bound.Feature).Meets(bound) && !range.Meets(bound))
            {
                return Diagnostic.At(
                    bound.Place, Code, $"This never holds together with what the rule asks of {bound.Feature} before.");
            }

            ranges[bound.Feature] = range.Within(bound);
        }

        return null;
    }

    /// <summary>A comparison of a feature with a constant.</summary>
    private sealed record Bound(string Feature, ComparisonOperator Operator, double Number, SourceSpan Place)
    {
        public static Bound? Of(Expression part) => part switch
        {
            Comparison { Left: FeatureReference feature, Right: var number } comparison
                when NumberIn(number) is { } value => new(feature.Name, comparison.Operator, value, number.Span),
            Comparison { Left: var number, Right: FeatureReference feature } comparison
                when NumberIn(number) is { } value =>
                new(feature.Name, Turned(comparison.Operator), value, number.Span),
            _ => null,
        };

        private static double? NumberIn(Expression part) => part switch
        {
            NumberLiteral number => number.Value,
            Negation { Operand: NumberLiteral number } => -number.Value,
            _ => null,
        };

        private static ComparisonOperator Turned(ComparisonOperator operation) => operation switch
        {
            ComparisonOperator.Less => ComparisonOperator.Greater,
            ComparisonOperator.AtMost => ComparisonOperator.AtLeast,
            ComparisonOperator.Greater => ComparisonOperator.Less,
            ComparisonOperator.AtLeast => ComparisonOperator.AtMost,
            _ => operation,
        };
    }

    /// <summary>An interval of possible values.</summary>
    private sealed record Range(double Least, double Most, string Words = "")
    {
        // Whether the bounds are inclusive.
        private bool HasLeast { get; init; } = true;

        private bool HasMost { get; init; } = true;

        public static Range Any { get; } = new(double.NegativeInfinity, double.PositiveInfinity);

        /// <summary>Returns the possible range of a feature, based on its unit.</summary>
        public static Range Of(string feature) => FeatureWords.Meaning(feature, "").Unit switch
        {
            "0 or 1" => new(0, 1, "0 or 1"),
            "from 0 to 1" => new(0, 1, "from 0 to 1"),
            null or "standard deviations" => Any,
            _ when feature == FeatureWords.Signed => Any,
            _ => new(0, double.PositiveInfinity, "never below 0"),
        };

        public bool Meets(Bound bound) => bound.Operator switch
        {
            ComparisonOperator.Less => Least < bound.Number,
            ComparisonOperator.AtMost => Least < bound.Number || (HasLeast && Least == bound.Number),
            ComparisonOperator.Greater => Most > bound.Number,
            ComparisonOperator.AtLeast => Most > bound.Number || (HasMost && Most == bound.Number),
            ComparisonOperator.Equal => (Least < bound.Number || (HasLeast && Least == bound.Number))
                && (Most > bound.Number || (HasMost && Most == bound.Number)),
            _ => true,
        };

        /// <summary>Returns the intersection of the range with a comparison.</summary>
        public Range Within(Bound bound)
        {
            var (isLower, isUpper) = (
                bound.Operator is ComparisonOperator.Greater or ComparisonOperator.AtLeast or ComparisonOperator.Equal,
                bound.Operator is ComparisonOperator.Less or ComparisonOperator.AtMost or ComparisonOperator.Equal);
            var range = this;
            if (isLower && bound.Number >= Least)
            {
                var isOpen = bound.Operator == ComparisonOperator.Greater || (bound.Number == Least && !HasLeast);
                range = range with { Least = bound.Number, HasLeast = !isOpen };
            }

            if (isUpper && bound.Number <= Most)
            {
                var isOpen = bound.Operator == ComparisonOperator.Less || (bound.Number == Most && !HasMost);
                range = range with { Most = bound.Number, HasMost = !isOpen };
            }

            return range;
        }
    }
}
