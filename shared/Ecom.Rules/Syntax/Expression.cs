namespace Ecom.Rules.Syntax;

/// <summary>An immutable node of a rule's expression tree. Text and JSON are two forms of the same tree.</summary>
public abstract class Expression
{
    private protected Expression()
    {
    }

    /// <summary>The position in the text. Empty if the node was not parsed from text.</summary>
    public SourceSpan Span { get; init; }
}

/// <summary>A number, such as <c>4</c>, <c>-0.5</c> or <c>1e6</c>.</summary>
/// <param name="value">The finite number.</param>
public sealed class NumberLiteral(double value) : Expression
{
    /// <summary>The number, which is always finite.</summary>
    public double Value => value;
}

/// <summary>A text in double quotes.</summary>
/// <param name="value">The text without quotes and escapes.</param>
public sealed class TextLiteral(string value) : Expression
{
    /// <summary>The text, without quotes and escapes.</summary>
    public string Value => value;
}

/// <summary><c>true</c> or <c>false</c>.</summary>
/// <param name="value">The boolean value.</param>
public sealed class BooleanLiteral(bool value) : Expression
{
    /// <summary>The boolean value.</summary>
    public bool Value => value;
}

/// <summary>The value of a feature.</summary>
/// <param name="name">The feature name in the schema.</param>
public sealed class FeatureReference(string name) : Expression
{
    /// <summary>The feature name: letters, digits and underscores, not starting with a digit.</summary>
    public string Name => name;
}

/// <summary>A unary minus.</summary>
/// <param name="operand">The number.</param>
public sealed class Negation(Expression operand) : Expression
{
    /// <summary>The number whose sign changes.</summary>
    public Expression Operand => operand;
}

/// <summary>The arithmetic operators.</summary>
public enum ArithmeticOperator
{
    /// <summary><c>+</c>.</summary>
    Add,

    /// <summary><c>-</c>.</summary>
    Subtract,

    /// <summary><c>*</c>.</summary>
    Multiply,

    /// <summary><c>/</c>. The result is missing if the divisor is zero.</summary>
    Divide,
}

/// <summary>A sum, difference, product or quotient.</summary>
/// <param name="operation">The operator.</param>
/// <param name="left">The first number.</param>
/// <param name="right">The second number.</param>
public sealed class Arithmetic(ArithmeticOperator operation, Expression left, Expression right) : Expression
{
    /// <summary>The operator.</summary>
    public ArithmeticOperator Operator => operation;

    /// <summary>The first number.</summary>
    public Expression Left => left;

    /// <summary>The second number.</summary>
    public Expression Right => right;
}

/// <summary>
/// A comparison of two values of the same type. It is false for every operator if either value is missing.
/// </summary>
/// <param name="operation">The operator.</param>
/// <param name="left">The first value.</param>
/// <param name="right">The second value.</param>
public sealed class Comparison(ComparisonOperator operation, Expression left, Expression right) : Expression
{
    /// <summary>The operator.</summary>
    public ComparisonOperator Operator => operation;

    /// <summary>The first value.</summary>
    public Expression Left => left;

    /// <summary>The second value.</summary>
    public Expression Right => right;
}

/// <summary>The operators that combine conditions.</summary>
public enum LogicalOperator
{
    /// <summary>All conditions are true.</summary>
    And,

    /// <summary>At least one condition is true.</summary>
    Or,
}

/// <summary>Conditions joined by <c>and</c> or <c>or</c>.</summary>
/// <param name="operation">The operator.</param>
/// <param name="operands">The conditions.</param>
public sealed class Junction(LogicalOperator operation, IReadOnlyList<Expression> operands) : Expression
{
    /// <summary>The operator.</summary>
    public LogicalOperator Operator => operation;

    /// <summary>At least two conditions.</summary>
    public IReadOnlyList<Expression> Operands => operands;
}

/// <summary>The <c>not</c> operator. It is true if its condition is false or missing.</summary>
/// <param name="operand">The condition.</param>
public sealed class Inversion(Expression operand) : Expression
{
    /// <summary>The condition.</summary>
    public Expression Operand => operand;
}

/// <summary>A call to one of the functions listed in docs/reference/rules.md.</summary>
/// <param name="function">The function name.</param>
/// <param name="arguments">The arguments.</param>
public sealed class Call(string function, IReadOnlyList<Expression> arguments) : Expression
{
    /// <summary>The function's name.</summary>
    public string Function => function;

    /// <summary>The arguments.</summary>
    public IReadOnlyList<Expression> Arguments => arguments;
}
