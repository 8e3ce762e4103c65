using Ecom.Rules.Checking;

namespace Ecom.Profiling.Conditions;

/// <summary>How the value of a field is read.</summary>
internal enum FieldForm
{
    Number,

    /// <summary>A timestamp, read as the number of full days since then.</summary>
    DaysSince,

    Text,

    /// <summary>A string, read as a number if it is numeric.</summary>
    NumberInText,
}

/// <summary>A customer attribute that audience conditions can use.</summary>
internal sealed record CustomerField
{
    public required string Name { get; init; }

    /// <summary>A readable description of the field.</summary>
    public required string Text { get; init; }

    public required FieldForm Form { get; init; }

    /// <summary>
    /// The SQL expression over <c>p</c> (profiles), <c>g</c> (customer_segments) and <c>s</c> (predictions). <c>{0}</c>
    /// is replaced with <see cref="Argument"/>.
    /// </summary>
    public required string Sql { get; init; }

    /// <summary>The name of the interest, event or trait that the field reads, or null if it has no argument.</summary>
    public string? Argument { get; init; }

    /// <summary>The values of further parameters, which the SQL calls <c>{0}_0</c>, <c>{0}_1</c> and so on.</summary>
    public IReadOnlyList<string> Texts { get; init; } = [];

    /// <summary>
    /// A query for <c>customer_id</c> and <c>value</c> that replaces <see cref="Sql"/> when all customers are read.
    /// Without a row, the value is 0 if <see cref="IsAlwaysKnown"/>, and otherwise missing.
    /// </summary>
    public string? SetSql { get; init; }

    /// <summary>The events that the field reads, if it is an event function or describes the cart.</summary>
    public EventSelection? Events { get; init; }

    /// <summary>The events that the field counts by calendar day, as <c>events_7d</c> does.</summary>
    public EventSelection? DailyEvents { get; init; }

    /// <summary>The possible values, if there are only a few.</summary>
    public IReadOnlyList<string> Values { get; init; } = [];

    /// <summary>Returns whether a string is a possible value of the field.</summary>
    public Func<string, bool> Allows { get; init; } = _ => true;

    /// <summary>The minimum value of a numeric field.</summary>
    public double Min { get; init; }

    /// <summary>The maximum value of a numeric field.</summary>
    public double Max { get; init; } = double.PositiveInfinity;

    /// <summary>Whether all values are integers.</summary>
    public bool IsInteger { get; init; } = true;

    /// <summary>Whether the numbers 1 and 0 stand for true and false.</summary>
    public bool IsBoolean { get; init; }

    /// <summary>Whether every customer has a value.</summary>
    public bool IsAlwaysKnown { get; init; }

    /// <summary>Whether the value is a prediction, which changes with the model.</summary>
    public bool IsPredicted => Sql.StartsWith("s.", StringComparison.Ordinal)
        || Sql.Contains(" s.", StringComparison.Ordinal);

    public RuleType Type => Form == FieldForm.Text ? RuleType.Text : IsBoolean ? RuleType.Boolean : RuleType.Number;
}
