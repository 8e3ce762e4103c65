using Ecom.Rules.Syntax;

namespace Ecom.Rules.Checking;

/// <summary>
/// Infers the types of measures from their use: in <c>field("items") &gt; 3</c>, the field is a number. A stored rule
/// can therefore be compiled without the definitions of its time.
/// </summary>
public sealed class TypeInference
{
    private readonly FeatureSchema _schema;
    private readonly Dictionary<Measure, RuleType> _types;

    private TypeInference(FeatureSchema schema, Dictionary<Measure, RuleType> types) =>
        (_schema, _types) = (schema, types);

    /// <summary>Adds the type of each measure that an expression determines. It reports no errors.</summary>
    /// <param name="expression">The expression.</param>
    /// <param name="result">The type of the whole expression.</param>
    /// <param name="schema">The features that it can use.</param>
    /// <param name="types">The types of measures that are already known.</param>
    public static void Infer(
        Expression expression, RuleType result, FeatureSchema schema, Dictionary<Measure, RuleType> types)
    {
        var inference = new TypeInference(schema, types);
        int before;
        do
        {
            before = types.Count;
            inference.Visit(expression, result);
        }
        while (types.Count > before);
    }

    private void Visit(Expression part, RuleType? expected)
    {
        if (Measure.Read(part) is { } measure && expected is { } type)
        {
            _types.TryAdd(measure, type);
        }

        Expression[] operands = part is Membership member
            ? [member.Value, .. member.Items ?? []]
            : [.. RuleCost.GetChildren(part)];
        var signature = GetSignature(part);
        var wanted = (part, signature) switch
        {
            (Junction or Inversion, _) => RuleType.Boolean,
            (Membership { List: not null }, _) or (_, Signature.Texts or Signature.TextToNumber) => RuleType.Text,
            (Membership or Comparison { Operator: ComparisonOperator.Equal or ComparisonOperator.NotEqual }, _)
                or (_, Signature.Anything) => FindType(operands),
            (_, Signature.Alike or Signature.Choice) => expected ?? FindType(part),
            _ => RuleType.Number,
        };
        foreach (var (index, operand) in operands.Index())
        {
            Visit(operand, signature == Signature.Choice && index == 0 ? RuleType.Boolean : wanted);
        }
    }

    private RuleType? FindType(IEnumerable<Expression> alike) =>
        alike.Select(FindType).FirstOrDefault(type => type is not null);

    private RuleType? FindType(Expression part) => (part, GetSignature(part)) switch
    {
        _ when Measure.Read(part) is { } measure => _types.TryGetValue(measure, out var type) ? type : null,
        (FeatureReference feature, _) => _schema.FindType(feature.Name),
        (Call call, Signature.Alike) => FindType(call.Arguments),
        (Call call, Signature.Choice) => FindType(call.Arguments.Skip(1)),
        (TextLiteral, _) => RuleType.Text,
        (NumberLiteral or Negation or Arithmetic or Call, not (Signature.Texts or Signature.Anything)) =>
            RuleType.Number,
        _ => RuleType.Boolean,
    };

    private static Signature? GetSignature(Expression part) =>
        part is Call call ? Function.Find(call.Function)?.Signature : null;
}
