namespace Ecom.Rules.Syntax;

/// <summary>What is wrong with a rule, and where: for the person who wrote it.</summary>
public sealed record Diagnostic
{
    private const int MaxTextLength = 1_000;

    /// <summary>
    /// One of <c>syntax</c>, <c>json</c>, <c>unknown-feature</c>, <c>unknown-function</c>, <c>arguments</c>,
    /// <c>type</c>, <c>division-by-zero</c>, <c>too-expensive</c>; hosts have others.
    /// </summary>
    public required string Code { get; init; }

    /// <summary>One or two sentences: what is wrong and, where it can be said, what would be right.</summary>
    public required string Message { get; init => field = Shorten(value); }

    /// <summary>Characters before the place, from 0.</summary>
    public required int Offset { get; init; }

    /// <summary>Characters that it concerns; 0 at the end of the text.</summary>
    public required int Length { get; init; }

    /// <summary>Line, from 1.</summary>
    public required int Line { get; init; }

    /// <summary>Column, from 1.</summary>
    public required int Column { get; init; }

    /// <summary>The place in the JSON form, as <c>$.of[1].left</c>; null where the text form is meant.</summary>
    public string? Path { get; init => field = value is null ? null : Shorten(value); }

    /// <inheritdoc />
    public override string ToString() => Path is null ? $"{Line}:{Column}: {Message}" : $"{Path}: {Message}";

    /// <summary>Something that is wrong at a place of the text form.</summary>
    public static Diagnostic At(SourceSpan span, string code, string message) => new()
    {
        Code = code,
        Message = message,
        Offset = span.Offset,
        Length = span.Length,
        Line = span.Line,
        Column = span.Column,
    };

    // Messages and paths quote names from the rule, which can be of any length.
    private static string Shorten(string text) => text.Length <= MaxTextLength ? text : $"{text[..MaxTextLength]}…";
}
