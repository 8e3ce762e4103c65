using System.Collections.Concurrent;
using Ecom.Recommendation.Products;
using Ecom.Rules;
using Ecom.Rules.Checking;
using Ecom.Rules.Evaluation;
using Ecom.Rules.Syntax;

namespace Ecom.Recommendation.Filters;

/// <summary>A compiled filter expression. An invalid one matches no product.</summary>
/// <remarks>
/// The rule language has single, case-sensitive values. Each <see cref="FieldTest"/> is therefore evaluated here, and
/// enters the rule as a Boolean feature.
/// </remarks>
internal sealed class FilterExpression
{
    private const int MaxCached = 1_000;

    private static readonly ConcurrentDictionary<string, FilterExpression> _cache = new(StringComparer.Ordinal);
    private static readonly RuleLimits _unlimitedText = new() { Characters = int.MaxValue };

    private readonly List<(FieldTest? Test, FilterField? Field, RuleType Type)> _inputs = [];
    private readonly CompiledRule? _rule;
    private readonly HashSet<string> _currencies;

    private FilterExpression(string text)
    {
        Text = text;
        _currencies = [.. MoneyLiterals.FindAll(text).Select(amount => amount.Currency)];
        if (FilterChecker.Check(text, out var source) is { } error)
        {
            Error = FilterError.From(error);
            return;
        }

        Fields = [.. source!.Parts.Select(FilterField.From).OfType<FilterField>().Distinct()];
        UsesPage = Fields.Any(field => field.IsOfPage);
        Required = [.. GetConjuncts(source.Expression).Select(FieldTest.From).OfType<FieldTest>()];
        var rewritten = ExpressionText.Write(Rewrite(source.Expression, source.Schema));
        var schema = new FeatureSchema(_inputs.Select((input, at) => KeyValuePair.Create($"input{at}", input.Type)));
        if (!new RuleLanguage(schema, _unlimitedText).TryCompile(rewritten, out _rule, out var errors))
        {
            Error = FilterError.From(errors[0]);
        }
    }

    public string Text { get; }

    /// <summary>Why the expression is invalid, or null.</summary>
    public FilterError? Error { get; }

    public IReadOnlyList<FilterField> Fields { get; } = [];

    /// <summary>The tests that every match passes.</summary>
    public IReadOnlyList<FieldTest> Required { get; } = [];

    /// <summary>Whether it refers to the product on the page.</summary>
    public bool UsesPage { get; }

    /// <summary>Returns the compiled expression, or null for blank text.</summary>
    public static FilterExpression? Get(string? text)
    {
        if (string.IsNullOrWhiteSpace(text))
        {
            return null;
        }

        if (_cache.TryGetValue(text, out var known))
        {
            return known;
        }

        if (_cache.Count >= MaxCached)
        {
            _cache.Clear();
        }

        var compiled = new FilterExpression(text);
        return text.Length > FilterChecker.Limits.Characters ? compiled : _cache.GetOrAdd(text, compiled);
    }

    /// <summary>Returns why the expression is invalid for prices in a currency, or null if it is valid.</summary>
    public FilterError? FindError(string? currency) =>
        Error ?? (currency is not null && _currencies.Count > (_currencies.Contains(currency) ? 1 : 0)
            ? FilterError.From(MoneyLiterals.CheckCurrency(Text, currency)!)
            : null);

    public IEnumerable<string> GetWarnings(CatalogueTerms terms) => Fields
        .Where(one => one.Kind == FieldKind.Attribute && !terms.Attributes.Contains(one.Attribute))
        .Select(one => $"No product has the attribute {one.Attribute}.")
        .Distinct();

    /// <summary>Returns the text, followed by the values that it reads from the page's product.</summary>
    public List<string> GetKey(CatalogueProduct? page)
    {
        List<string> key = [Text];
        foreach (var field in Fields.Where(one => one.IsOfPage))
        {
            key.Add(field.IsNumber ? $"{field.GetNumber(new(null, page))}" : "");
            for (var position = 0; field.GetNext(new(null, page), ref position) is { IsEmpty: false } value;)
            {
                key.Add(value.ToString());
            }
        }

        return key;
    }

    public bool Matches(in FilterSubject subject)
    {
        if (_rule is null)
        {
            return false;
        }

        Span<double> numbers = stackalloc double[_rule.Schema.NumberCount];
        var texts = _rule.Schema.TextCount == 0 ? [] : new string?[_rule.Schema.TextCount];
        var (number, text) = (0, 0);
        foreach (var (test, field, type) in _inputs)
        {
            if (type == RuleType.Text)
            {
                texts[text++] = field!.GetText(subject) is { IsEmpty: false } value ? value.ToString() : null;
            }
            else
            {
                numbers[number++] = test is null ? field!.GetNumber(subject) : test.Holds(subject) ? 1 : 0;
            }
        }

        return _rule.Matches(new FeatureVector(numbers, texts));
    }

    private static IEnumerable<Expression> GetConjuncts(Expression part) =>
        part is Junction { Operator: LogicalOperator.And } all ? all.Operands.SelectMany(GetConjuncts) : [part];

    private Expression Rewrite(Expression part, FeatureSchema schema)
    {
        var (test, field) = (FieldTest.From(part), FilterField.From(part));
        if (test is not null || field is not null)
        {
            _inputs.Add((test, field, schema.Find(ExpressionText.Write(part))?.Type ?? RuleType.Boolean));
            return new FeatureReference($"input{_inputs.Count - 1}");
        }

        return part switch
        {
            Junction junction => new Junction(junction.Operator, [.. junction.Operands.Select(Visit)]),
            Inversion inversion => new Inversion(Visit(inversion.Operand)),
            Negation negation => new Negation(Visit(negation.Operand)),
            Arithmetic terms => new Arithmetic(terms.Operator, Visit(terms.Left), Visit(terms.Right)),
            Comparison sides => new Comparison(sides.Operator, Visit(sides.Left), Visit(sides.Right)),
            Membership member => new Membership(Visit(member.Value), member.Items, null, member.IsNegated),
            Call call => new Call(call.Function, [.. call.Arguments.Select(Visit)]),
            _ => part,
        };

        Expression Visit(Expression child) => Rewrite(child, schema);
    }
}
