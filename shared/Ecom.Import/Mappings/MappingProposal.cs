namespace Ecom.Import.Mappings;

/// <summary>How a table will be read, for the user to check and correct.</summary>
/// <param name="Table">The name of the table.</param>
/// <param name="Mapping">The mapping, which is incomplete while questions are open.</param>
/// <param name="IsRecognised">Whether it is a preset or a user's mapping, rather than inferred from the table.</param>
/// <param name="Columns">The columns, in the order of the file.</param>
public sealed record MappingProposal(
    string Table, Mapping Mapping, bool IsRecognised, IReadOnlyList<ProposedColumn> Columns)
{
    /// <summary>The answer which says that no column holds a field.</summary>
    public const string NoColumn = "none";

    /// <summary>The fields that the user can assign columns to, the most important first.</summary>
    public IReadOnlyList<ProposedField> Fields { get; init; } = [];

    /// <summary>What the user confirms. It is empty for a known export and for a mapping that the user wrote.</summary>
    public IReadOnlyList<StepField> Step { get; init; } = [];

    /// <summary>Returns the id of the question which column holds a field.</summary>
    public static string GetQuestionId(string target) => $"column.{target}";
}

/// <summary>A column of a table.</summary>
/// <param name="Name">Its name, or "Column 1" and so on in a file without a header.</param>
/// <param name="Examples">Up to three values, which may be personal data.</param>
/// <param name="Fields">The fields that are read from it; empty if it is not imported.</param>
public sealed record ProposedColumn(string Name, IReadOnlyList<string> Examples, IReadOnlyList<string> Fields);

/// <summary>One of the few choices that decide how a table is read.</summary>
/// <param name="Label">The display name, such as "Amount".</param>
/// <param name="AnswerId">The key in <see cref="ReadOptions.Answers"/> that changes it.</param>
/// <param name="Value">The choice with which the preview was read.</param>
/// <param name="Choices">The names of columns, or the keys of <see cref="Labels"/>.</param>
public sealed record StepField(string Label, string AnswerId, string Value, IReadOnlyList<string> Choices)
{
    /// <summary>Whether most files can do without it.</summary>
    public bool IsOptional { get; init; }

    /// <summary>The display texts of the choices that are not columns.</summary>
    public IReadOnlyDictionary<string, string> Labels { get; init; } = new Dictionary<string, string>();

    /// <summary>Returns the display text of a choice, which has example values if it is a column.</summary>
    public string Describe(string choice, IEnumerable<ProposedColumn> columns) => Labels.GetValueOrDefault(choice)
        ?? (columns.FirstOrDefault(column => column.Name == choice) is { Examples: [_, ..] examples }
            ? $"{choice} ({string.Join(", ", examples)})" : choice);
}

/// <summary>A field and the column that it is read from.</summary>
/// <param name="Field">The name in a mapping, such as "linePrice".</param>
/// <param name="Label">The display name, such as "Line total".</param>
/// <param name="Column">The column; null if there is none.</param>
/// <param name="AnswerId">The key in <see cref="ReadOptions.Answers"/> that selects another column, or "none".</param>
public sealed record ProposedField(string Field, string Label, string? Column, string AnswerId)
{
    /// <summary>The columns whose values fit the field. Null if they are unknown.</summary>
    public IReadOnlyList<string>? Choices { get; init; }
}
