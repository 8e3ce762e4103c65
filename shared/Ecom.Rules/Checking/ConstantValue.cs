using Ecom.Rules.Syntax;

namespace Ecom.Rules.Checking;

/// <summary>Analyses numeric expressions without evaluating any feature.</summary>
internal static class ConstantValue
{
    /// <summary>
    /// Returns whether an expression is always zero or yields the constant zero on some path, such as <c>2 - 2</c>,
    /// <c>amount * 0</c>, <c>amount - amount</c>, <c>coalesce(amount, 0)</c> or <c>max(amount, 0)</c>.
    /// </summary>
    public static bool CanBeZero(Expression number) => Fold(number) == 0 || number switch
    {
        Negation negation => CanBeZero(negation.Operand),
        Arithmetic { Operator: ArithmeticOperator.Multiply } product =>
            CanBeZero(product.Left) || CanBeZero(product.Right),
        Arithmetic { Operator: ArithmeticOperator.Divide } quotient => CanBeZero(quotient.Left),
        Arithmetic { Operator: ArithmeticOperator.Subtract } difference =>
            ExpressionText.Write(difference.Left) == ExpressionText.Write(difference.Right),
        Call { Function: "if" } choice => choice.Arguments.Skip(1).Any(CanBeZero),
        Call { Function: "length" } => false,
        Call call => call.Arguments.Any(argument => IsNumber(argument) && CanBeZero(argument)),
        _ => false,
    };

    /// <summary>Returns the constant value of an expression, or null if it depends on features or is missing.</summary>
    public static double? Fold(Expression number) => number switch
    {
        NumberLiteral literal => literal.Value,
        Negation negation => -Fold(negation.Operand),
        Arithmetic arithmetic => Finite(arithmetic.Operator switch
        {
            ArithmeticOperator.Add => Fold(arithmetic.Left) + Fold(arithmetic.Right),
            ArithmeticOperator.Subtract => Fold(arithmetic.Left) - Fold(arithmetic.Right),
            ArithmeticOperator.Multiply => Fold(arithmetic.Left) * Fold(arithmetic.Right),
            _ => Fold(arithmetic.Left) / Fold(arithmetic.Right),
        }),
        Call call => FoldCall(call),
        _ => null,
    };

    private static double? FoldCall(Call call)
    {
        if (call is { Function: "length", Arguments: [TextLiteral text] })
        {
            return text.Value.Length;
        }

        if (call.Arguments.Count == 0 || !call.Arguments.All(IsNumber))
        {
            return null;
        }

        var arguments = call.Arguments.Select(Fold).ToArray();
        if (arguments.Contains(null))
        {
            return null;
        }

        return Finite(call.Function switch
        {
            "min" => arguments.Min(),
            "max" => arguments.Max(),
            "coalesce" => arguments[0],
            _ => Function.Find(call.Function)?.Compute?.Invoke(arguments[0]!.Value),
        });
    }

    private static bool IsNumber(Expression argument) =>
        argument is NumberLiteral or Negation or Arithmetic or FeatureReference or Call;

    private static double? Finite(double? value) => value is { } number && double.IsFinite(number) ? number : null;
}
