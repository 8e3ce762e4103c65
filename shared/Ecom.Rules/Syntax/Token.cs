namespace Ecom.Rules.Syntax;

internal enum TokenKind
{
    End,
    Number,
    Text,
    Name,
    Symbol,
}

/// <summary>A token of a rule.</summary>
/// <param name="Kind">The kind of token.</param>
/// <param name="Value">The name, symbol or text content. For a number, its currency if it has one.</param>
/// <param name="Number">The value of a number token.</param>
/// <param name="Span">The position in the text.</param>
internal readonly record struct Token(TokenKind Kind, string Value, double Number, SourceSpan Span)
{
    /// <summary>The description of the token in error messages.</summary>
    public string Description => Kind switch
    {
        TokenKind.End => "the end of the rule",
        TokenKind.Number => $"the number {ExpressionText.FormatNumber(Number)}",
        TokenKind.Text => "a text",
        _ => $"'{Value}'",
    };

    public bool Is(string word) => Kind is TokenKind.Name or TokenKind.Symbol && Value == word;
}
