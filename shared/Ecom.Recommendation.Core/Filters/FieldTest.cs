using Ecom.Recommendation.Products;
using Ecom.Rules.Syntax;
using Ecom.Shops.Cleaning;

namespace Ecom.Recommendation.Filters;

/// <summary>
/// Compares a field in the way that the filter parameters do: any of its values may match, case is ignored, and a
/// category includes its subcategories.
/// </summary>
internal sealed class FieldTest
{
    private const string Equal = "==";
    private const StringComparison IgnoreCase = StringComparison.OrdinalIgnoreCase;

    private readonly FilterField _field;
    private readonly string _operation;
    private readonly bool _isNegated;
    private readonly FilterField? _other;
    private readonly string[] _texts;
    private readonly double[] _numbers;

    private FieldTest(FilterField field, string operation, bool isNegated, IReadOnlyList<Expression> operands)
    {
        (_field, _operation, _isNegated, _other) = (field, operation, isNegated, FilterField.From(operands[0]));
        _texts = [.. operands.OfType<TextLiteral>()
            .Select(text => CleanText.Clean(text.Value) ?? text.Value)
            .Select(text => field.Kind == FieldKind.Category ? CategoryPath.CleanFilter(text) : text)];
        _numbers =
        [
            .. operands.OfType<NumberLiteral>().Select(number => number.Value),
            .. operands.OfType<BooleanLiteral>().Select(flag => flag.Value ? 1 : 0),
        ];
    }

    /// <summary>Returns the test that a part of an expression describes, or null.</summary>
    public static FieldTest? From(Expression part) => part switch
    {
        Comparison { Operator: ComparisonOperator.Equal or ComparisonOperator.NotEqual } sides =>
            FilterField.From(sides.Right) is { } right && (!right.IsOfPage || FilterField.From(sides.Left) is null)
                ? Create(sides.Right, Equal, sides.Operator == ComparisonOperator.NotEqual, [sides.Left])
                : Create(sides.Left, Equal, sides.Operator == ComparisonOperator.NotEqual, [sides.Right]),
        Membership { Items: { } items } member => Create(member.Value, Equal, member.IsNegated, items),
        Call { Function: "contains" or "starts_with" or "ends_with", Arguments: [var text, var search] } call =>
            Create(text, call.Function, isNegated: false, [search]),
        _ => null,
    };

    /// <summary>Returns the <see cref="TermBits"/> of which a match has one, or none if that is not known.</summary>
    public UInt128[] GetTerms(CatalogueProduct? page) =>
        _operation != Equal || _isNegated
        || _field is not { IsOfPage: false, Kind: FieldKind.Brand or FieldKind.Category or FieldKind.Attribute } ? []
        : _other is { IsOfPage: true } ? [TermBits.From(_other.GetText(new(null, page)))]
        : [.. _texts.Select(text => TermBits.From(text))];

    public bool Holds(in FilterSubject subject)
    {
        var other = _other is null ? default : _other.GetText(subject);
        var position = 0;
        while (_field.GetNext(subject, ref position) is { IsEmpty: false } value)
        {
            var isMet = (!other.IsEmpty && Matches(value, other))
                || (_numbers.Length > 0 && _numbers.Contains(FilterField.ParseNumber(value)));
            for (var at = 0; at < _texts.Length && !isMet; at++)
            {
                isMet = Matches(value, _texts[at]);
            }

            if (isMet)
            {
                return !_isNegated;
            }
        }

        return _isNegated;
    }

    private static FieldTest? Create(
        Expression value, string operation, bool isNegated, IReadOnlyList<Expression> operands) =>
        FilterField.From(value) is { IsNumber: false } field
        && (operands[0] is TextLiteral or NumberLiteral or BooleanLiteral
            || FilterField.From(operands[0]) is { IsNumber: false })
            ? new FieldTest(field, operation, isNegated, operands)
            : null;

    private bool Matches(ReadOnlySpan<char> value, ReadOnlySpan<char> wanted) => (_operation, _field.Kind) switch
    {
        (Equal, FieldKind.Id or FieldKind.Group) => value.SequenceEqual(wanted),
        (Equal, FieldKind.Category) =>
            value.StartsWith(wanted, IgnoreCase) && value[wanted.Length..].TrimStart() is [] or ['/', ..],
        (Equal, _) => value.Equals(wanted, IgnoreCase),
        ("starts_with", _) => value.StartsWith(wanted, IgnoreCase),
        ("ends_with", _) => value.EndsWith(wanted, IgnoreCase),
        _ => value.Contains(wanted, IgnoreCase),
    };
}
