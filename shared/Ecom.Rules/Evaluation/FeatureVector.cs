namespace Ecom.Rules.Evaluation;

/// <summary>
/// Returns whether one of the host's lists contains a value. It must not throw, and an unknown list is empty.
/// </summary>
/// <param name="list">The list's name.</param>
/// <param name="value">The value to look up.</param>
public delegate bool ListLookup(string list, string value);

/// <summary>The values that rules evaluate, as spans of the host's memory in the slots of the schema.</summary>
/// <param name="numbers">
/// The numbers and booleans (0 is false, anything else is true). A non-finite value, such as NaN, is missing.
/// </param>
/// <param name="texts">The texts. Null means missing.</param>
/// <param name="lists">The host's lists, or null if all are empty.</param>
public readonly ref struct FeatureVector(
    ReadOnlySpan<double> numbers, ReadOnlySpan<string?> texts, ListLookup? lists = null)
{
    /// <summary>Numbers and booleans by slot.</summary>
    public ReadOnlySpan<double> Numbers { get; } = numbers;

    /// <summary>Texts by slot.</summary>
    public ReadOnlySpan<string?> Texts { get; } = texts;

    /// <summary>The host's lists.</summary>
    public ListLookup? Lists { get; } = lists;
}
