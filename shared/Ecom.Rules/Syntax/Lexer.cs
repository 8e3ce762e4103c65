using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace Ecom.Rules.Syntax;

/// <summary>Splits the text of a rule into tokens.</summary>
internal sealed class Lexer(string text)
{
    private static readonly string[] _symbols =
        ["==", "!=", "<=", ">=", "<", ">", "=", "+", "-", "*", "/", "(", ")", ","];

    private static readonly SearchValues<char> _nameCharacters = SearchValues.Create(
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_");

    private readonly List<Token> _tokens = [];
    private int _position;
    private int _line = 1;
    private int _lineStart;

    /// <summary>Returns all tokens followed by an end token, or the first error.</summary>
    public (IReadOnlyList<Token> Tokens, Diagnostic? Error) Read()
    {
        while (true)
        {
            SkipSpace();
            if (_position == text.Length)
            {
                _tokens.Add(new Token(TokenKind.End, "", 0, Here(0)));
                return (_tokens, null);
            }

            if (ReadOne() is { } error)
            {
                return (_tokens, error);
            }
        }
    }

    public static bool IsName(string name) =>
        name.Length > 0 && IsNameStart(name[0]) && name.All(IsNamePart);

    private static bool IsNameStart(char character) => char.IsAsciiLetter(character) || character == '_';

    private static bool IsNamePart(char character) => char.IsAsciiLetterOrDigit(character) || character == '_';

    private void SkipSpace()
    {
        while (_position < text.Length && char.IsWhiteSpace(text[_position]))
        {
            if (text[_position++] == '\n')
            {
                _line++;
                _lineStart = _position;
            }
        }
    }

    private Diagnostic? ReadOne()
    {
        var first = text[_position];
        if (IsNameStart(first))
        {
            var length = text.AsSpan(_position).IndexOfAnyExcept(_nameCharacters);
            Add(TokenKind.Name, length < 0 ? text.Length - _position : length);
            return null;
        }

        if (char.IsAsciiDigit(first) || first == '.')
        {
            return MoneyLiterals.Pattern().Match(text, _position) is { Success: true } money
                ? ReadMoney(money)
                : ReadNumber();
        }

        if (first == '"')
        {
            return ReadText();
        }

        if (Array.Find(_symbols, symbol => string.CompareOrdinal(text, _position, symbol, 0, symbol.Length) == 0)
            is { } found)
        {
            Add(TokenKind.Symbol, found.Length);
            return null;
        }

        return Diagnostic.At(Here(1), "syntax", $"The character '{first}' cannot be used here.{GetHint(first)}");
    }

    private static string GetHint(char character) => character switch
    {
        // Word processors and web pages substitute these characters for the intended ones.
        '\'' or '‘' or '’' or '“' or '”' or '„' or '«' or '»' => " Put texts in double quotes: \".",
        '&' or '∧' => " Write 'and'.",
        '|' or '∨' => " Write 'or'.",
        '!' or '¬' => " Write 'not', or '!=' for unequal.",
        '≥' => " Write '>='.",
        '≤' => " Write '<='.",
        '≠' => " Write '!='.",
        '–' or '—' or '−' => " Write '-'.",
        '×' or '·' => " Write '*'.",
        '÷' or ':' => " Write '/'.",
        '%' => " Write a share as a number: 0.2 for 20 %.",
        '$' or '£' or '€' or '¥' or '₹' => " Write the currency's code after the amount, as in 19.99 EUR.",
        ';' => " A rule is one condition: join several by 'and' or 'or'.",
        _ => "",
    };

    private Diagnostic? ReadNumber()
    {
        var end = _position;
        SkipDigits(ref end);
        if (end < text.Length && text[end] == '.')
        {
            end++;
            SkipDigits(ref end);
        }

        if (end < text.Length && text[end] is 'e' or 'E')
        {
            end++;
            end += end < text.Length && text[end] is '+' or '-' ? 1 : 0;
            SkipDigits(ref end);
        }

        var length = end - _position;
        var isNumber = double.TryParse(
            text.AsSpan(_position, length), NumberStyles.Float, CultureInfo.InvariantCulture, out var number);
        if (!isNumber || (end < text.Length && IsNamePart(text[end])))
        {
            return Diagnostic.At(Here(length), "syntax", "This is not a number. Write numbers like 4, 0.5 or 1e6.");
        }

        if (!double.IsFinite(number))
        {
            return Diagnostic.At(Here(length), "syntax", "The number is too large.");
        }

        _tokens.Add(new Token(TokenKind.Number, "", number, Here(length)));
        _position = end;
        return null;
    }

    private Diagnostic? ReadMoney(Match money)
    {
        var (currency, span) = (money.Groups["code"].Value.ToUpperInvariant(), Here(money.Length));
        var digits = MoneyLiterals.GetDigits(currency);
        var major = decimal.Parse(money.Groups["amount"].ValueSpan, CultureInfo.InvariantCulture);

        // Even zeros are refused, because 1.000 EUR is a thousand in much of Europe.
        if (major.Scale > digits)
        {
            return Diagnostic.At(
                span, "syntax", $"{currency} has {digits} decimal places. Write amounts without thousands separators.");
        }

        // In a list, 1,000 EUR would otherwise be read as two values.
        if (text.AsSpan(0, _position) is [.., >= '0' and <= '9', ','])
        {
            return Diagnostic.At(span, "syntax", $"Write amounts without commas, as in 1299.50 {currency}.");
        }

        _tokens.Add(new Token(TokenKind.Number, currency, (double)(major * (decimal)Math.Pow(10, digits)), span));
        _position += money.Length;
        return null;
    }

    private void SkipDigits(ref int at)
    {
        while (at < text.Length && char.IsAsciiDigit(text[at]))
        {
            at++;
        }
    }

    private Diagnostic? ReadText()
    {
        var content = new StringBuilder();
        for (var at = _position + 1; at < text.Length; at++)
        {
            switch (text[at])
            {
                case '"':
                    return AddText(content.ToString(), at + 1 - _position);
                case '\\' when at + 1 < text.Length && Unescape(text[at + 1]) is { } character:
                    content.Append(character);
                    at++;
                    break;
                case '\\' when HexAt(at + 1) is { } unit:
                    content.Append(unit);
                    at += 5;
                    break;
                case '\\':
                    return ErrorAt(at, "The escapes are \\\" \\\\ \\n \\r \\t and \\u with four hexadecimal digits.");
                case < ' ':
                    return ErrorAt(at, "A text must end on its line: write \\n for a new line within it.");
                default:
                    content.Append(text[at]);
                    break;
            }
        }

        return Diagnostic.At(Here(text.Length - _position), "syntax", "The text has no closing quote.");
    }

    private Diagnostic? AddText(string content, int length)
    {
        // An unpaired surrogate could be neither stored nor sent.
        for (var at = 0; at < content.Length; at++)
        {
            if (at + 1 < content.Length && char.IsSurrogatePair(content[at], content[at + 1]))
            {
                at++;
            }
            else if (char.IsSurrogate(content[at]))
            {
                return Diagnostic.At(Here(length), "syntax", "The text holds half of a surrogate pair.");
            }
        }

        _tokens.Add(new Token(TokenKind.Text, content, 0, Here(length)));
        _position += length;
        return null;
    }

    private static char? Unescape(char character) => character switch
    {
        '"' => '"',
        '\\' => '\\',
        'n' => '\n',
        'r' => '\r',
        't' => '\t',
        _ => null,
    };

    private char? HexAt(int at) =>
        at + 4 < text.Length && text[at] == 'u' && ushort.TryParse(
            text.AsSpan(at + 1, 4), NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var unit)
            ? (char)unit
            : null;

    private Diagnostic ErrorAt(int at, string message) => Diagnostic.At(
        new SourceSpan(at, 1, _line, at - _lineStart + 1), "syntax", message);

    private void Add(TokenKind kind, int length)
    {
        _tokens.Add(new Token(kind, text.Substring(_position, length), 0, Here(length)));
        _position += length;
    }

    private SourceSpan Here(int length) => new(_position, length, _line, _position - _lineStart + 1);
}
