namespace Ecom.Lab.Evaluate.Customers;

/// <summary>Selects the label and the ignored columns of a table.</summary>
/// <param name="Label">The label column.</param>
/// <param name="Positive">The positive label; null if it is obvious.</param>
/// <param name="Drop">Columns that are left out.</param>
internal sealed record LabelChoice(string Label, string? Positive, IReadOnlyList<string> Drop);
