namespace Ecom.Rules.Syntax;

/// <summary>The operators that compare two values.</summary>
public enum ComparisonOperator
{
    /// <summary><c>==</c>, also written <c>=</c>.</summary>
    Equal,

    /// <summary><c>!=</c>.</summary>
    NotEqual,

    /// <summary><c>&lt;</c>.</summary>
    Less,

    /// <summary><c>&lt;=</c>.</summary>
    AtMost,

    /// <summary><c>&gt;</c>.</summary>
    Greater,

    /// <summary><c>&gt;=</c>.</summary>
    AtLeast,
}
