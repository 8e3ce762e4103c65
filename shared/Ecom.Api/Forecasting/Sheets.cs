namespace Ecom.Api.Forecasting;

/// <summary>The result of importing a file.</summary>
/// <param name="Lines">The number of non-empty lines below the header.</param>
/// <param name="Taken">The number of lines that were saved or already existed.</param>
/// <param name="Encoding">The encoding that the file was read with, or its format, such as "workbook".</param>
/// <param name="Wrong">The rejected lines.</param>
/// <param name="Added">The entries that are new.</param>
/// <param name="Replaced">The entries that existed with other values.</param>
/// <param name="Unchanged">The number of entries that existed with the same values.</param>
/// <param name="Columns">The heading from which each column was read.</param>
/// <param name="IgnoredColumns">The headings of the columns that were not read.</param>
/// <param name="Warnings">What was accepted or skipped, but may be a mistake.</param>
public sealed record FileResponse(
    int Lines,
    int Taken,
    string Encoding,
    IReadOnlyList<WrongLine> Wrong,
    IReadOnlyList<string> Added,
    IReadOnlyList<string> Replaced,
    int Unchanged,
    IReadOnlyDictionary<string, string> Columns,
    IReadOnlyList<string> IgnoredColumns,
    IReadOnlyList<string> Warnings);

/// <summary>A rejected line with its line number, the column and the reason.</summary>
/// <param name="Line">The line number in the file.</param>
/// <param name="Field">The name of the column.</param>
/// <param name="Reason">Why the line was rejected. It begins with the sheet's name if several were read.</param>
public sealed record WrongLine(int Line, string Field, string Reason);
