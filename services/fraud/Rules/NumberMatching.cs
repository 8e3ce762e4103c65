using Ecom.Fraud.Features;
using Ecom.Rules.Syntax;

namespace Ecom.Fraud.Rules;

/// <summary>Finds numeric comparisons that no payment can satisfy, alone or in combination.</summary>
internal static class NumberMatching
{
    private const string Code = "never-matches";

    /// <summary>Returns a diagnostic for each part of a rule that requires an impossible value.</summary>
    public static IEnumerable<Diagnostic> Validate(IEnumerable<Expression> parts)
    {
        foreach (var part in parts)
        {
            if (Bound.From(part) is { } bound && !Range.ForFeature(bound.Feature).Allows(bound))
            {
                yield return Diagnostic.At(
                    bound.Span,
                    Code,
                    $"This never holds: {bound.Feature} is {Range.ForFeature(bound.Feature).Description}.");
            }
            else if (part is Junction { Operator: LogicalOperator.And } all
                && FindContradiction(all) is { } contradiction)
            {
                yield return contradiction;
            }
        }
    }

    private static string? FindUnit(string feature) =>
        RuleSchema.Language.Schema.Find(feature) is null ? null : FeatureDescriptions.Describe(feature, "").Unit;

    // Finds the first comparison that contradicts the ones before it.
    private static Diagnostic? FindContradiction(Junction all)
    {
        var ranges = new Dictionary<string, Range>();
        foreach (var bound in all.Operands.Select(Bound.From).OfType<Bound>())
        {
            var range = ranges.GetValueOrDefault(bound.Feature, Range.Any);
            if (Range.ForFeature(bound.Feature).Allows(bound) && !range.Allows(bound))
            {
                return Diagnostic.At(
                    bound.Span, Code, $"This never holds together with the earlier conditions on {bound.Feature}.");
            }

            ranges[bound.Feature] = range.Intersect(bound);
        }

        return null;
    }

    /// <summary>A comparison of a feature with a constant.</summary>
    private sealed record Bound(string Feature, ComparisonOperator Operator, double Number, SourceSpan Span)
    {
        public static Bound? From(Expression part) => part switch
        {
            Comparison { Left: FeatureReference feature, Right: var number } comparison
                when GetNumber(number) is { } value => new(feature.Name, comparison.Operator, value, number.Span),
            Comparison { Left: var number, Right: FeatureReference feature } comparison
                when GetNumber(number) is { } value =>
                new(feature.Name, Mirror(comparison.Operator), value, number.Span),
            _ => null,
        };

        private static double? GetNumber(Expression part) => part switch
        {
            NumberLiteral number => number.Value,
            Negation { Operand: NumberLiteral number } => -number.Value,
            _ => null,
        };

        private static ComparisonOperator Mirror(ComparisonOperator operation) => operation switch
        {
            ComparisonOperator.Less => ComparisonOperator.Greater,
            ComparisonOperator.AtMost => ComparisonOperator.AtLeast,
            ComparisonOperator.Greater => ComparisonOperator.Less,
            ComparisonOperator.AtLeast => ComparisonOperator.AtMost,
            _ => operation,
        };
    }

    /// <summary>An interval of possible values.</summary>
    private sealed record Range(double Min, double Max, string Description = "")
    {
        // Whether the bounds are inclusive.
        private bool IncludesMin { get; init; } = true;

        private bool IncludesMax { get; init; } = true;

        public static Range Any { get; } = new(double.NegativeInfinity, double.PositiveInfinity);

        /// <summary>Returns the possible range of a feature, based on its unit.</summary>
        public static Range ForFeature(string feature) => FindUnit(feature) switch
        {
            "0 or 1" => new(0, 1, "0 or 1"),
            "from 0 to 1" => new(0, 1, "from 0 to 1"),
            null or "standard deviations" => Any,
            _ when feature == FeatureDescriptions.Signed => Any,
            _ => new(0, double.PositiveInfinity, "never below 0"),
        };

        public bool Allows(Bound bound) => bound.Operator switch
        {
            ComparisonOperator.Less => Min < bound.Number,
            ComparisonOperator.AtMost => ReachesDownTo(bound.Number),
            ComparisonOperator.Greater => Max > bound.Number,
            ComparisonOperator.AtLeast => ReachesUpTo(bound.Number),
            ComparisonOperator.Equal => ReachesDownTo(bound.Number) && ReachesUpTo(bound.Number),
            _ => true,
        };

        private bool ReachesDownTo(double number) => Min < number || (IncludesMin && Min == number);

        private bool ReachesUpTo(double number) => Max > number || (IncludesMax && Max == number);

        /// <summary>Returns the intersection of the range with a comparison.</summary>
        public Range Intersect(Bound bound)
        {
            var (isLower, isUpper) = (
                bound.Operator is ComparisonOperator.Greater or ComparisonOperator.AtLeast or ComparisonOperator.Equal,
                bound.Operator is ComparisonOperator.Less or ComparisonOperator.AtMost or ComparisonOperator.Equal);
            var range = this;
            if (isLower && bound.Number >= Min)
            {
                var isOpen = bound.Operator == ComparisonOperator.Greater || (bound.Number == Min && !IncludesMin);
                range = range with { Min = bound.Number, IncludesMin = !isOpen };
            }

            if (isUpper && bound.Number <= Max)
            {
                var isOpen = bound.Operator == ComparisonOperator.Less || (bound.Number == Max && !IncludesMax);
                range = range with { Max = bound.Number, IncludesMax = !isOpen };
            }

            return range;
        }
    }
}
