namespace Ecom.Rules.Syntax;

/// <summary>A range in the text of a rule.</summary>
/// <param name="Offset">The zero-based offset, in UTF-16 code units.</param>
/// <param name="Length">The length in characters. It is 0 at the end of the text.</param>
/// <param name="Line">The line number, starting at 1.</param>
/// <param name="Column">The column of the first character, starting at 1.</param>
public readonly record struct SourceSpan(int Offset, int Length, int Line, int Column)
{
    /// <summary>Returns the span from the start of this one to the end of a later one.</summary>
    public SourceSpan To(SourceSpan end) => this with { Length = end.Offset + end.Length - Offset };
}
