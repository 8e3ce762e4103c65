using System.Globalization;
using Ecom.Profiling.Audiences.References;
using Ecom.Rules.Checking;
using Ecom.Rules.Syntax;
using Npgsql;

namespace Ecom.Profiling.Audiences;

/// <summary>
/// Translates a condition into a SQL pre-filter, so that the database does not have to return all customers. The filter
/// never excludes a matching customer, and the compiled condition evaluates the rest. Parts that SQL cannot express
/// exactly are omitted.
/// </summary>
internal sealed class ConditionQuery
{
    private readonly CustomerValueReader _values;
    private readonly List<string> _texts = [];

    /// <param name="values">The fields that the condition uses.</param>
    /// <param name="condition">The condition.</param>
    public ConditionQuery(CustomerValueReader values, Expression condition)
    {
        _values = values;
        IEnumerable<Expression> parts =
            condition is Junction { Operator: LogicalOperator.And } all ? all.Operands : [condition];
        string?[] translated = [.. parts.Select(part => Translate(part))];
        Sql = string.Join(" and ", translated.OfType<string>().DefaultIfEmpty("true"));
        IsComplete = !translated.Contains(null);
    }

    /// <summary>
    /// The SQL predicate over the tables of <see cref="CustomerValueReader"/>. It is false or null for excluded
    /// customers.
    /// </summary>
    public string Sql { get; }

    /// <summary>
    /// Whether <see cref="Sql"/> expresses the entire condition, so that no further evaluation is needed.
    /// </summary>
    public bool IsComplete { get; }

    /// <summary>Adds the parameters that <see cref="Sql"/> uses.</summary>
    public void AddParameters(NpgsqlCommand command)
    {
        foreach (var (at, text) in _texts.Index())
        {
            command.Parameters.Add(new NpgsqlParameter<string>($"text{at}", text));
        }
    }

    // A missing value matches nothing. SQL null behaves the same way and lets the planner use statistics, except under
    // "not", where coalesce is needed. Returns null if SQL cannot express the part.
    private string? Translate(Expression part, bool isNegated = false) => part switch
    {
        BooleanLiteral known => known.Value ? "true" : "false",
        Comparison comparison => Join(
            [Value(comparison.Left), Value(comparison.Right)],
            $" {ToSqlOperator(comparison.Operator)} ",
            isNegated ? "coalesce({0}, false)" : "{0}"),
        Membership { Items: { } items } membership => Join(
            [Value(membership.Value), Join(items.Select(Value), ", ", "({0})")],
            membership.IsNegated ? " not in " : " in ",
            isNegated ? "coalesce({0}, false)" : "{0}"),
        Inversion inversion => Join([Translate(inversion.Operand, isNegated: true)], "", "not ({0})"),
        Junction junction => Join(
            junction.Operands.Select(operand => Translate(operand, isNegated)),
            junction.Operator == LogicalOperator.And ? " and " : " or ",
            "({0})"),
        Call { Function: "is_missing", Arguments: [var argument] } => Join([Value(argument)], "", "{0} is null"),
        Call { Function: AudienceReference.Function } => Join([Value(part)], "", "{0} = 1"),
        _ => null,
    };

    private string? Value(Expression part) => part switch
    {
        NumberLiteral number => $"'{number.Value.ToString("R", CultureInfo.InvariantCulture)}'::float8",
        TextLiteral text => Text(text.Value),
        FeatureReference feature => _values.GetSql(feature.Name),
        Call { Function: "coalesce" } call => Join(call.Arguments.Select(Value), ", ", "coalesce({0})"),
        Call call when HostCalls.GetFeature(call) is { } name => _values.GetSql(name),
        _ => null,
    };

    private string Text(string value)
    {
        _texts.Add(value);
        return $"@text{_texts.Count - 1}";
    }

    private static string? Join(IEnumerable<string?> parts, string separator, string format)
    {
        string?[] all = [.. parts];
        return all.Contains(null) ? null : format.Replace("{0}", string.Join(separator, all), StringComparison.Ordinal);
    }

    public static string ToSqlOperator(ComparisonOperator operation) => operation switch
    {
        ComparisonOperator.Equal => "=",
        ComparisonOperator.NotEqual => "<>",
        ComparisonOperator.Less => "<",
        ComparisonOperator.AtMost => "<=",
        ComparisonOperator.Greater => ">",
        _ => ">=",
    };
}
