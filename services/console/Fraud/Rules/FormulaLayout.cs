using System.Text.RegularExpressions;

namespace Ecom.Console.Fraud.Rules;

/// <summary>Lays out a long expression of the rule language over indented lines. Only white space changes.</summary>
internal static partial class FormulaLayout
{
    private const int MaxWidth = 72;

    // The weakest operators come first, so that a line holds what binds most tightly.
    private static readonly string[][] _separators =
        [[","], ["or"], ["and"], ["==", "!=", "<=", ">=", "<", ">"], ["+", "-"], ["*", "/"]];

    /// <summary>Returns the expression with line breaks, unless it is short or has its author's own.</summary>
    public static string Indent(string text) => text.Contains('\n') ? text : Indent(text.Trim(), "");

    private static string Indent(string text, string indent)
    {
        if (indent.Length + text.Length <= MaxWidth)
        {
            return indent + text;
        }

        var (depth, inner) = (0, $"{indent}    ");
        Match[] outer =
        [
            .. Token().Matches(text).Where(token => token.Value switch
            {
                "(" => depth++ == 0,
                ")" => --depth == 0,
                _ => depth == 0,
            }),
        ];
        foreach (var separators in _separators)
        {
            int[] cuts =
            [
                .. outer.Where(token => separators.Contains(token.Value))
                    .Select(token => token.Value == "," ? token.Index + 1 : token.Index)
                    .Where(cut => cut > 0 && cut < text.Length),
            ];
            if (cuts.Length > 0)
            {
                // The parts of an operand stand further in than the operator before it.
                var further = outer[0] is { Index: 0, Value: [not ('(' or '"'), ..] } ? inner : indent;
                return string.Join('\n', cuts.Prepend(0).Zip(
                    cuts.Append(text.Length),
                    (from, to) => Indent(text[from..to].Trim(), from > 0 ? further : indent)));
            }
        }

        return Array.FindAll(outer, token => token.Value is "(" or ")") is [.., var open, { Value: ")" } close]
            ? $"{indent}{text[..(open.Index + 1)]}\n"
                + $"{Indent(text[(open.Index + 1)..close.Index].Trim(), inner)}\n{indent}{text[close.Index..]}"
            : indent + text;
    }

    // An operator needs a space after it, which leaves signs and exponents alone.
    [GeneratedRegex("""(?:"(?:\\.|[^"\\])*")|[(),]|\b(?:and|or)\b|(?<![^ ])(?:[-+*/<>]|[=!<>]=)(?= )""")]
    private static partial Regex Token();
}
