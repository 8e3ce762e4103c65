using Ecom.Rules.Syntax;

namespace Ecom.Rules.Checking;

/// <summary>
/// Infers the type of each node, and reports type errors, unknown names and divisions by a constant zero.
/// </summary>
internal sealed class TypeChecker(FeatureSchema schema)
{
    private readonly List<Diagnostic> _errors = [];

    /// <summary>The type of each valid node.</summary>
    public Dictionary<Expression, RuleType> Types { get; } = [];

    /// <summary>The errors, in source order.</summary>
    public IReadOnlyList<Diagnostic> Errors => [.. _errors.OrderBy(error => error.Offset)];

    /// <summary>
    /// Returns the type of a node, or null if it is invalid. Each error is reported once, at its position.
    /// </summary>
    public RuleType? Check(Expression expression)
    {
        var type = expression switch
        {
            NumberLiteral => RuleType.Number,
            TextLiteral => RuleType.Text,
            BooleanLiteral => RuleType.Boolean,
            FeatureReference feature => CheckFeature(feature),
            Negation negation => All([negation.Operand], RuleType.Number, "'-'"),
            Arithmetic arithmetic => CheckArithmetic(arithmetic),
            Comparison comparison => CheckComparison(comparison),
            Membership membership => CheckMembership(membership),
            Inversion inversion => All([inversion.Operand], RuleType.Boolean, "'not'"),
            Junction junction => All(
                junction.Operands, RuleType.Boolean, junction.Operator == LogicalOperator.And ? "'and'" : "'or'"),
            Call call => CheckCall(call),
            _ => throw new ArgumentException($"Unknown part {expression.GetType().Name}.", nameof(expression)),
        };
        if (type is { } known)
        {
            Types[expression] = known;
        }

        return type;
    }

    /// <summary>Checks an entire expression, which must be a condition or a number.</summary>
    public void CheckRule(Expression rule, RuleType expected)
    {
        if (Check(rule) is { } type && type != expected)
        {
            Fail(rule, "type", expected == RuleType.Boolean
                ? $"A rule must be a condition, this is a {TypeName(type)}: compare it with something."
                : $"A number is required, this is a {TypeName(type)}.");
        }
    }

    private RuleType? CheckFeature(FeatureReference feature)
    {
        if (schema.FindType(feature.Name) is { } type)
        {
            return type;
        }

        var nearest = schema.FindNearest(feature.Name) is { } name ? $" Did you mean '{name}'?" : "";
        return Fail(feature, "unknown-feature", $"There is no feature '{feature.Name}'.{nearest}");
    }

    private RuleType? CheckArithmetic(Arithmetic arithmetic)
    {
        var symbol = $"'{ExpressionText.GetSymbol(arithmetic.Operator)}'";
        var isLeftValid = Expect(arithmetic.Left, RuleType.Number, symbol);
        var isRight = Expect(arithmetic.Right, RuleType.Number, symbol);
        if (isLeftValid && isRight
            && arithmetic.Operator == ArithmeticOperator.Divide && ConstantValue.CanBeZero(arithmetic.Right))
        {
            return Fail(
                arithmetic.Right, "division-by-zero",
                $"'{ExpressionText.Write(arithmetic.Right)}' can be the constant zero, which nothing can be "
                + "divided by.");
        }

        return isLeftValid && isRight ? RuleType.Number : null;
    }

    private RuleType? CheckComparison(Comparison comparison)
    {
        var left = Check(comparison.Left);
        var right = Check(comparison.Right);
        if (left is null || right is null)
        {
            return null;
        }

        if (left != right)
        {
            return Fail(
                comparison, "type",
                $"A {TypeName(left.Value)} cannot be compared with a {TypeName(right.Value)}: "
                + $"'{ExpressionText.Write(comparison.Left)}' is a {TypeName(left.Value)}, "
                + $"'{ExpressionText.Write(comparison.Right)}' is a {TypeName(right.Value)}.");
        }

        if (left != RuleType.Number
            && comparison.Operator is not (ComparisonOperator.Equal or ComparisonOperator.NotEqual))
        {
            return Fail(
                comparison, "type",
                $"'{ExpressionText.GetSymbol(comparison.Operator)}' compares numbers, "
                + $"these are {TypeName(left.Value)}s: they have == and != only.");
        }

        return RuleType.Boolean;
    }

    private RuleType? CheckMembership(Membership membership)
    {
        var type = Check(membership.Value);
        if (type is null)
        {
            return null;
        }

        if (membership.List is { } list)
        {
            return type == RuleType.Text && list.Length > 0
                ? RuleType.Boolean
                : Fail(
                    membership, "type",
                    list.Length == 0
                        ? "The list has no name."
                        : $"Lists hold texts, this is a {TypeName(type.Value)}.");
        }

        foreach (var item in membership.Items!)
        {
            if (Check(item) is { } other && other != type)
            {
                return Fail(
                    item, "type",
                    $"A {TypeName(type.Value)} cannot be a {TypeName(other)}: "
                    + $"'{ExpressionText.Write(membership.Value)}' is a {TypeName(type.Value)}.");
            }
        }

        return RuleType.Boolean;
    }

    private RuleType? CheckCall(Call call)
    {
        if (schema.Find(call) is { } slot)
        {
            return slot.Type;
        }

        if (Function.Find(call.Function) is not { } function)
        {
            return Fail(
                call, "unknown-function",
                $"There is no function '{call.Function}'. There are: {string.Join(", ", Function.Names)}.");
        }

        var (min, max) = function.Signature switch
        {
            Signature.Number or Signature.TextToNumber or Signature.Anything => (1, 1),
            Signature.Texts => (2, 2),
            Signature.Choice => (3, 3),
            _ => (2, int.MaxValue),
        };
        if (call.Arguments.Count < min || call.Arguments.Count > max)
        {
            return Fail(
                call, "arguments",
                $"'{call.Function}' takes {min}{(max > min ? " or more" : "")} arguments, "
                + $"but has {call.Arguments.Count}.");
        }

        var name = $"'{call.Function}'";
        return function.Signature switch
        {
            Signature.Number or Signature.Numbers => All(call.Arguments, RuleType.Number, name),
            Signature.TextToNumber => All(call.Arguments, RuleType.Text, name, RuleType.Number),
            Signature.Texts => All(call.Arguments, RuleType.Text, name, RuleType.Boolean),
            Signature.Anything => Check(call.Arguments[0]) is null ? null : RuleType.Boolean,
            Signature.Alike => CheckSameType([.. call.Arguments], name),
            _ => Expect(call.Arguments[0], RuleType.Boolean, name)
                ? CheckSameType([.. call.Arguments.Skip(1)], name)
                : null,
        };
    }

    // Unless another result is given, it has the type of the arguments.
    private RuleType? All(IReadOnlyList<Expression> arguments, RuleType expected, string name, RuleType? result = null)
    {
        var isRight = true;
        foreach (var argument in arguments)
        {
            isRight &= Expect(argument, expected, name);
        }

        return isRight ? result ?? expected : null;
    }

    private RuleType? CheckSameType(Expression[] arguments, string name) =>
        Check(arguments[0]) is { } first ? All(arguments[1..], first, name) : null;

    private bool Expect(Expression expression, RuleType expected, string by)
    {
        var type = Check(expression);
        if (type is not null && type != expected)
        {
            Fail(
                expression, "type",
                $"{by} wants a {TypeName(expected)} here, "
                + $"'{ExpressionText.Write(expression)}' is a {TypeName(type.Value)}.");
        }

        return type == expected;
    }

    private RuleType? Fail(Expression where, string code, string message)
    {
        _errors.Add(Diagnostic.At(where.Span, code, message));
        return null;
    }

    private static string TypeName(RuleType type) => type.ToString().ToLowerInvariant();
}
