using System.Globalization;
using Ecom.Rules.Checking;
using Ecom.Rules.Syntax;
using Ecom.Shops.Cleaning;

namespace Ecom.Profiling.Conditions;

/// <summary>Checks the filter of an event function and translates it into SQL.</summary>
/// <param name="events">The events to filter.</param>
/// <param name="addText">Adds a parameter and returns its SQL. All text from users goes through it.</param>
internal sealed class EventFilterQuery(EventSelection events, Func<string, string> addText)
{
    // The lengths are limited so that the conversion cannot overflow.
    private const string NumberPattern = "^[+-]?[0-9]{1,40}([.][0-9]{1,40})?([eE][+-]?[0-9]{1,2})?$";

    private readonly Dictionary<string, EventField> _fields = EventField.List(events.Kind);

    /// <summary>Returns a predicate over <c>e</c>, <c>c</c> and the followers <c>f0</c> and <c>f1</c>.</summary>
    public string Translate(Expression part) => part switch
    {
        Junction junction => "(" + string.Join(
            junction.Operator == LogicalOperator.And ? " and " : " or ", junction.Operands.Select(Translate)) + ")",
        Inversion inversion => $"({Translate(inversion.Operand)}) is not true",
        Comparison { Operator: ComparisonOperator.Equal or ComparisonOperator.NotEqual } one =>
            IsAmong(one.Left, [one.Right], one.Operator == ComparisonOperator.NotEqual),
        Membership { Items: { } items } many => IsAmong(many.Value, items, many.IsNegated),
        Comparison { Right: NumberLiteral limit } one => Test(
            Find(one.Left, RuleType.Number),
            RuleType.Number,
            value => $"{value} {ExpressionText.GetSymbol(one.Operator)} {Format(limit)}"),
        Call { Function: "is_missing", Arguments: [var field] } => $"{Find(field, type: null).Sql} is null",
        Call { Function: "contains" or "starts_with" or "ends_with", Arguments: [var field, TextLiteral text] } call =>
            Search(call.Function, Find(field, RuleType.Text), text.Value),
        Call call when events.Followers.Any(one => one.Call == call) => IsFollowed(call),
        _ => throw Unsupported(part),
    };

    /// <summary>Returns the field that a node refers to.</summary>
    public EventField Find(Expression part, RuleType? type)
    {
        var field = part switch
        {
            Call { Function: "property", Arguments: [TextLiteral name] } =>
                new EventField($"(e.properties ->> {addText(name.Value)})", EventFieldForm.Text, null),
            Call { Function: "attribute", Arguments: [TextLiteral name] } => new EventField(
                $"(c.attributes -> {addText(name.Value.ToLowerInvariant())})", EventFieldForm.List, null),
            FeatureReference named => _fields.GetValueOrDefault(named.Name) ?? throw new InvalidConditionException(
                part,
                $"There is no field '{named.Name}' for {events.Name}. There are: {string.Join(", ", _fields.Keys)}, "
                + "attribute(\"name\") of the product, and property(\"name\") of a custom event."),
            _ => throw Unsupported(part),
        };
        return field.Type is null || type is null || field.Type == type ? field : throw new InvalidConditionException(
            part,
            $"Compare '{ExpressionText.Write(part)}' with a {(field.Type == RuleType.Text ? "text" : "number")}.");
    }

    // Imports often give a day's events the same time, so a different event at the same time counts as later.
    private string IsFollowed(Call call)
    {
        var (index, (_, follower)) = events.Followers.Index().First(one => one.Item.Call == call);
        var earliest = events.GetEarliest(call, follower, "e.at");
        return $"f{index}.at {(follower.Name == events.Name ? ">" : ">=")} {earliest}";
    }

    private string IsAmong(Expression subject, IReadOnlyList<Expression> items, bool isNegated)
    {
        var type = items[0] is NumberLiteral ? RuleType.Number : RuleType.Text;
        var field = Find(subject, type);
        var values = string.Join(", ", items.Select(item => (item, type) switch
        {
            (NumberLiteral number, RuleType.Number) => Format(number),
            (TextLiteral text, RuleType.Text) => Fold(field, addText(field.Form == EventFieldForm.Categories
                ? $"% / {Escape(CategoryPath.CleanFilter(text.Value))} / %" : text.Value)),
            (BooleanLiteral flag, RuleType.Text) when field.Type is null => flag.Value ? "'true'" : "'false'",
            _ => throw Unsupported(item),
        }));
        var matches = field.Form == EventFieldForm.Categories
            ? $"lower(' / ' || array_to_string({field.Sql}, ' / / ') || ' / ') like any(array[{values}])"
            : Test(field, type, value => $"{value} in ({values})");
        return isNegated ? $"({field.Sql} is not null and not ({matches}))" : matches;
    }

    private string Search(string function, EventField field, string text)
    {
        var pattern = (function == "starts_with" ? "" : "%") + Escape(text) + (function == "ends_with" ? "" : "%");
        return Test(field, RuleType.Text, value => $"{value} like {Fold(field, addText(pattern))}");
    }

    private static string Test(EventField field, RuleType type, Func<string, string> test)
    {
        string Read(string text) => type == RuleType.Number
            ? $"case when {text} ~ '{NumberPattern}' then {text}::float8 end" : Fold(field, text);
        string Any(string function) =>
            $"({field.Sql} is not null and exists (select from {function}({field.Sql}) v where {test(Read("v"))}))";

        return field.Form switch
        {
            EventFieldForm.Number => test(field.Sql),
            EventFieldForm.List => Any("jsonb_array_elements_text"),
            EventFieldForm.Categories => Any("unnest"),
            _ => test(Read(field.Sql)),
        };
    }

    private static string Fold(EventField field, string sql) => field.Form == EventFieldForm.Id ? sql : $"lower({sql})";

    private static string Escape(string text) =>
        string.Concat(text.Select(one => one is '\\' or '%' or '_' ? $"\\{one}" : $"{one}"));

    private static string Format(NumberLiteral number) =>
        string.Create(CultureInfo.InvariantCulture, $"'{number.Value:R}'::float8");

    private static InvalidConditionException Unsupported(Expression part) => new(
        part,
        $"A filter cannot use '{ExpressionText.Write(part)}' here. Write a field and then fixed values of one type, as "
        + "in price > 1000, brand in (\"Acme\", \"Oak\") or contains(query, \"lamp\").");
}
