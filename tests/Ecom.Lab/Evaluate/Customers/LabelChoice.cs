namespace Ecom.Lab.Evaluate.Customers;

/// <summary>What to read of a table.</summary>
/// <param name="Label">The column that is to be learnt.</param>
/// <param name="Positive">Its value that counts as yes; null where that is clear.</param>
/// <param name="Drop">Columns that are left out.</param>
internal sealed record LabelChoice(string Label, string? Positive, IReadOnlyList<string> Drop);
