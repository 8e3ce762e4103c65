namespace Ecom.Rules.Syntax;

/// <summary>An error in a rule and its position, for the rule's author.</summary>
public sealed record Diagnostic
{
    private const int MaxTextLength = 1_000;

    /// <summary>
    /// One of <c>syntax</c>, <c>unknown-feature</c>, <c>unknown-function</c>, <c>arguments</c>,
    /// <c>type</c>, <c>division-by-zero</c> or <c>too-expensive</c>. Services may add other codes.
    /// </summary>
    public required string Code { get; init; }

    /// <summary>One or two sentences that describe the error and, where possible, how to fix it.</summary>
    public required string Message { get; init => field = Shorten(value); }

    /// <summary>The zero-based character offset of the error.</summary>
    public required int Offset { get; init; }

    /// <summary>The length of the error in characters. It is 0 at the end of the text.</summary>
    public required int Length { get; init; }

    /// <summary>The line number, starting at 1.</summary>
    public required int Line { get; init; }

    /// <summary>The column number, starting at 1.</summary>
    public required int Column { get; init; }

    /// <inheritdoc />
    public override string ToString() => $"{Line}:{Column}: {Message}";

    /// <summary>Creates a diagnostic at a position in the text.</summary>
    public static Diagnostic At(SourceSpan span, string code, string message) => new()
    {
        Code = code,
        Message = message,
        Offset = span.Offset,
        Length = span.Length,
        Line = span.Line,
        Column = span.Column,
    };

    // Messages quote names from the rule, which can be of any length.
    private static string Shorten(string text) => text.Length <= MaxTextLength ? text : $"{text[..MaxTextLength]}…";
}
