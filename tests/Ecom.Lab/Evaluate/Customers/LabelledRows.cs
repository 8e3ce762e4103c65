namespace Ecom.Lab.Evaluate.Customers;

/// <summary>Labelled training rows. Numbers are unchanged, and frequent text values are one-hot encoded.</summary>
internal sealed record LabelledRows(
    IReadOnlyList<string> Features, float[] Values, bool[] Labels, string Positive);
