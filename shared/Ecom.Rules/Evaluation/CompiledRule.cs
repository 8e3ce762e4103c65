using Ecom.Rules.Checking;
using Ecom.Rules.Syntax;

namespace Ecom.Rules.Evaluation;

/// <summary>A rule that is ready to evaluate vectors of its schema. It is thread-safe.</summary>
public sealed class CompiledRule
{
    private readonly NumberNode _root;
    private readonly Condition[] _conditions;
    private readonly FeatureSchema _schema;

    internal CompiledRule(
        Expression expression, FeatureSchema schema, IReadOnlyDictionary<Expression, RuleType> types, RuleCost cost)
    {
        var compiler = new Compiler(schema, types);
        Expression = expression;
        Cost = cost;
        _schema = schema;
        Features = [.. GetNames(Expand(expression))];
        Lists = [.. Expand(expression).OfType<Membership>().Select(part => part.List).OfType<string>().Distinct()];
        _root = compiler.Number(expression);
        _conditions = [.. GetConditions(expression).Select(part => CreateCondition(part, compiler, types))];
    }

    /// <summary>The schema that the rule was compiled for.</summary>
    public FeatureSchema Schema => _schema;

    /// <summary>The rule's expression tree.</summary>
    public Expression Expression { get; }

    /// <summary>The nodes of the tree in pre-order, without the arguments of the host's functions.</summary>
    public IEnumerable<Expression> Parts => HostCalls.Flatten(Expression);

    /// <summary>The maximum cost of an evaluation.</summary>
    public RuleCost Cost { get; }

    /// <summary>The distinct supplied features that the rule uses, directly or through computed ones.</summary>
    public IReadOnlyList<string> Features { get; }

    /// <summary>The distinct lists that the rule uses.</summary>
    public IReadOnlyList<string> Lists { get; }

    /// <summary>
    /// Returns whether the rule matches. A missing result counts as false. It neither throws nor allocates.
    /// </summary>
    /// <param name="vector">The values, in the slots of the schema that the rule was compiled for.</param>
    public bool Matches(in FeatureVector vector) => _root.Evaluate(vector) == 1;

    /// <summary>Returns the value of a numeric expression, or NaN if it is missing.</summary>
    /// <param name="vector">The values, in the slots of the schema.</param>
    public double Compute(in FeatureVector vector) => _root.Evaluate(vector);

    /// <summary>
    /// Returns whether the rule matches although some features are unknown. A condition that uses one is neither true
    /// nor false, and neither is its negation.
    /// </summary>
    /// <param name="vector">The values, in the slots of the schema.</param>
    /// <param name="isKnown">Returns whether a feature is known. A known feature may still be missing.</param>
    /// <returns>Null if the result depends on an unknown feature.</returns>
    public bool? Matches(in FeatureVector vector, Func<string, bool> isKnown)
    {
        var results = new Dictionary<Expression, bool?>(ReferenceEqualityComparer.Instance);
        foreach (var condition in _conditions)
        {
            results[condition.Source] = condition.Named is { } named ? named.Matches(vector, isKnown)
                : GetNames(Expand(condition.Source)).All(isKnown) ? condition.Node.Evaluate(vector) == 1
                : null;
        }

        return Combine(Expression);

        bool? Combine(Expression expression) => expression switch
        {
            Junction junction => junction.Operands.Select(Combine)
                .Aggregate((one, other) => junction.Operator == LogicalOperator.And ? one & other : one | other),
            Inversion inversion => !Combine(inversion.Operand),
            _ => results[expression],
        };
    }

    /// <summary>
    /// Returns both sides of the rule's first true numeric comparison, for use in a reason text. It does not allocate.
    /// </summary>
    /// <param name="vector">The values, in the slots of the schema.</param>
    /// <returns>Null if there is no such comparison.</returns>
    public (double Value, double Threshold)? Measure(in FeatureVector vector)
    {
        foreach (var condition in _conditions)
        {
            if (condition.Named?.Measure(vector) is { } inner)
            {
                return inner;
            }

            if (condition.Left is { } left && condition.Right is { } right && condition.Node.Evaluate(vector) == 1)
            {
                return (left.Evaluate(vector), right.Evaluate(vector));
            }
        }

        return null;
    }

    /// <summary>Evaluates each condition of the rule separately.</summary>
    /// <param name="vector">The values, in the slots of the schema.</param>
    public Explanation Explain(in FeatureVector vector)
    {
        var conditions = new List<ExplainedCondition>();
        foreach (var condition in _conditions)
        {
            var features = new List<ExplainedFeature>();
            foreach (var name in GetNames(HostCalls.Flatten(condition.Source).Concat(Expand(condition.Source))))
            {
                features.Add(_schema.Find(name) is { } slot
                    ? ExplainFeature(slot, vector)
                    : ExplainFormula(name, vector));
            }

            conditions.Add(new ExplainedCondition
            {
                Text = ExpressionText.Write(condition.Source),
                Span = condition.Source.Span,
                Holds = condition.Node.Evaluate(vector) == 1,
                Value = condition.Left is { } left ? FiniteOrNull(left.Evaluate(vector)) : null,
                Threshold = condition.Right is { } right ? FiniteOrNull(right.Evaluate(vector)) : null,
                Features = features,
            });
        }

        return new Explanation { Holds = Matches(vector), Conditions = conditions };
    }

    private static ExplainedFeature ExplainFeature(FeatureSlot feature, in FeatureVector vector) => new()
    {
        Name = feature.Name,
        Number = feature.Type == RuleType.Text ? null : FiniteOrNull(vector.Numbers[feature.Slot]),
        Text = feature.Type == RuleType.Text ? vector.Texts[feature.Slot] : null,
    };

    private static double? FiniteOrNull(double value) => double.IsFinite(value) ? value : null;

    private static IEnumerable<Expression> GetConditions(Expression expression) => expression switch
    {
        Junction junction => junction.Operands.SelectMany(GetConditions),
        Inversion inversion => GetConditions(inversion.Operand),
        _ => [expression],
    };

    private static IEnumerable<string> GetNames(IEnumerable<Expression> parts) =>
        parts.Select(HostCalls.GetFeature).OfType<string>().Distinct(StringComparer.Ordinal);

    // Returns the nodes in pre-order, with those of its formula in place of each computed feature.
    private IEnumerable<Expression> Expand(Expression expression) => HostCalls.Flatten(expression)
        .SelectMany(part => _schema.FindFormula(part) is { } formula ? Expand(formula.Expression) : [part]);

    private CompiledRule Compile(Formula formula) => new(formula.Expression, _schema, formula.Types, default);

    private ExplainedFeature ExplainFormula(string name, in FeatureVector vector) =>
        new() { Name = name, Number = FiniteOrNull(Compile(_schema.FindFormula(name)!).Compute(vector)), Text = null };

    private Condition CreateCondition(
        Expression source, Compiler compiler, IReadOnlyDictionary<Expression, RuleType> types) =>
        source is Comparison sides && types[sides.Left] == RuleType.Number
            ? new(source, compiler.Number(source), compiler.Number(sides.Left), compiler.Number(sides.Right))
            : new(source, compiler.Number(source), Named: _schema.FindFormula(source) is { } one ? Compile(one) : null);

    private sealed record Condition(
        Expression Source,
        NumberNode Node,
        NumberNode? Left = null,
        NumberNode? Right = null,
        CompiledRule? Named = null);
}
