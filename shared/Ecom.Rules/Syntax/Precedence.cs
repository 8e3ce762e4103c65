namespace Ecom.Rules.Syntax;

/// <summary>How tightly each kind of expression binds: a higher level needs fewer parentheses.</summary>
internal static class Precedence
{
    public const int OrLevel = 1;
    public const int AndLevel = 2;
    public const int NotLevel = 3;
    public const int ComparisonLevel = 4;
    public const int SumLevel = 5;
    public const int ProductLevel = 6;
    public const int UnaryLevel = 7;
    public const int PrimaryLevel = 8;

    public static int GetLevel(Expression expression) => expression switch
    {
        Junction { Operator: LogicalOperator.Or } => OrLevel,
        Junction => AndLevel,
        Inversion => NotLevel,
        Comparison or Membership => ComparisonLevel,
        Arithmetic { Operator: ArithmeticOperator.Add or ArithmeticOperator.Subtract } => SumLevel,
        Arithmetic => ProductLevel,
        Negation => UnaryLevel,
        NumberLiteral number when double.IsNegative(number.Value) => UnaryLevel,
        _ => PrimaryLevel,
    };
}
