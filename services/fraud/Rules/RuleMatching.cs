using System.Text.RegularExpressions;
using Ecom.Fraud.Features;
using Ecom.Fraud.Lists;
using Ecom.Rules.Checking;
using Ecom.Rules.Evaluation;
using Ecom.Rules.Syntax;

namespace Ecom.Fraud.Rules;

/// <summary>
/// Finds conditions in a valid rule that no payment can match, which its author would otherwise rely on.
/// </summary>
internal static partial class RuleMatching
{
    private const string Code = "never-matches";

    /// <summary>
    /// Returns diagnostics for values that no payment can have, and for lists that are missing or of the wrong kind.
    /// </summary>
    /// <param name="rule">The rule.</param>
    /// <param name="lists">The kind of value on each list, by list name.</param>
    /// <param name="events">The shop's counted events, or null if they are unknown.</param>
    public static IReadOnlyList<Diagnostic> Validate(
        CompiledRule rule, IReadOnlyDictionary<string, string> lists, IReadOnlyCollection<string>? events = null) =>
    [
        .. rule.Parts.SelectMany(part => CheckPart(part, lists))
            .Concat(NumberMatching.Validate(rule.Parts))
            .Concat(events is null ? [] : rule.Parts.OfType<Call>().SelectMany(call => CheckEvent(call, events)))
            .OrderBy(problem => problem.Offset),
    ];

    /// <summary>Returns an error for each unknown placeholder in a rule's reason text.</summary>
    public static IReadOnlyList<string> Validate(string text) =>
    [
        .. Braces().Matches(text).Select(match => match.Groups["name"].Value)
            .Where(name => name is not ("value" or "threshold" or "unusual" or "facts")
                && RuleSchema.Language.Schema.Find(name) is null)
            .Select(name => RuleSchema.Language.Schema.FindNearest(name) switch
            {
                null => $"There is no {{{name}}}.",
                var same when same == name => $"A reason cannot show {{{name}}}. Use the features in its formula.",
                var nearest => $"There is no {{{name}}}. Did you mean {{{nearest}}}?",
            }),
    ];

    private static IEnumerable<Diagnostic> CheckPart(Expression part, IReadOnlyDictionary<string, string> lists) =>
        part switch
        {
            Comparison { Left: FeatureReference feature, Right: TextLiteral text } => CheckText(feature, text),
            Comparison { Left: TextLiteral text, Right: FeatureReference feature } => CheckText(feature, text),
            Membership { Value: FeatureReference feature, List: { } list } =>
                CheckList(feature, list, part.Span, lists),
            Membership { Value: FeatureReference feature, Items: { } items } =>
                items.OfType<TextLiteral>().SelectMany(text => CheckText(feature, text)),
            Membership { List: { } list } when !lists.ContainsKey(list) => [NoList(list, part.Span)],
            Call { Function: "starts_with" or "ends_with" or "contains",
                Arguments: [FeatureReference feature, TextLiteral text] } => CheckSubstring(feature, text),
            _ => [],
        };

    private static IEnumerable<Diagnostic> CheckEvent(Call call, IReadOnlyCollection<string> events) =>
        call.Arguments is [TextLiteral name] && EventCounts.IsCount(new Measure(call.Function, name.Value))
        && EventCounts.FindProblem(name.Value, events) is { } problem
            ? [Diagnostic.At(name.Span, Code, problem)]
            : [];

    private static IEnumerable<Diagnostic> CheckText(FeatureReference feature, TextLiteral text)
    {
        if (ListedText.IsHashed(feature.Name))
        {
            return ListedText.IsHash(text.Value) ? [] : [Hashed(feature, text)];
        }

        var normalized = ListedText.Normalize(feature.Name, text.Value);
        return normalized == text.Value ? []
            : [Diagnostic.At(text.Span, Code, normalized is null
                ? $"No payment has this {DisplayName(feature)}: "
                    + ListedText.GetRequirement(feature.Name).Replace("Required: ", "")
                : $"Payments have \"{normalized}\" instead.")];
    }

    private static IEnumerable<Diagnostic> CheckSubstring(FeatureReference feature, TextLiteral text)
    {
        if (ListedText.IsHashed(feature.Name))
        {
            return [Hashed(feature, text)];
        }

        var normalized = feature.Name switch
        {
            "email_domain" or "card_scheme" => text.Value.ToLowerInvariant(),
            "currency" => text.Value.ToUpperInvariant(),
            _ when feature.Name.EndsWith("_country", StringComparison.Ordinal) => text.Value.ToUpperInvariant(),
            _ => text.Value,
        };
        return normalized == text.Value
            ? []
            : [Diagnostic.At(text.Span, Code, $"Payments have \"{normalized}\" instead.")];
    }

    private static IEnumerable<Diagnostic> CheckList(
        FeatureReference feature, string list, SourceSpan span, IReadOnlyDictionary<string, string> lists) =>
        !lists.TryGetValue(list, out var entity) && !DefaultRules.Lists.TryGetValue(list, out entity)
            ? [NoList(list, span)]
        : GetValueKind(entity) == GetValueKind(feature.Name) ? []
        : [Diagnostic.At(span, Code, $"The list {list} holds values of the kind {entity}, not {feature.Name}.")];

    private static Diagnostic NoList(string list, SourceSpan span) =>
        Diagnostic.At(span, Code, $"There is no list {list}: create it first.");

    private static Diagnostic Hashed(FeatureReference feature, TextLiteral text) => Diagnostic.At(
        text.Span,
        Code,
        $"Payments have a keyed hash as their {DisplayName(feature)}. Put the value on a list, which hashes "
            + $"it, and write {feature.Name} in list(\"…\")."
            + (feature.Name == "card" ? " The first digits of a card are card_bin." : ""));

    // Billing and shipping countries are interchangeable, and so are addresses.
    private static string GetValueKind(string entity) =>
        entity[(entity.LastIndexOf('_') + 1)..] is "country" or "address"
            ? entity[(entity.LastIndexOf('_') + 1)..]
            : entity == "mailbox" ? "email" : entity;

    private static string DisplayName(FeatureReference feature) => feature.Name.Replace('_', ' ');

    [GeneratedRegex(@"\{(?<name>[A-Za-z_][A-Za-z0-9_]*)\}")]
    private static partial Regex Braces();
}
