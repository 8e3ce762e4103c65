namespace Ecom.Lab.Evaluate.Customers;

/// <summary>Rows to learn a label from: numbers as they are, texts as a column for each common one.</summary>
internal sealed record LabelledRows(
    IReadOnlyList<string> Features, float[] Values, bool[] Labels, string Positive);
