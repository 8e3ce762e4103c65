using System.Collections;
using System.Collections.Frozen;
using System.Diagnostics.CodeAnalysis;

namespace Ecom.Fraud.Features;

/// <summary>The ordered feature names of a vector, shared by all vectors with the same layout.</summary>
internal sealed class VectorNames
{
    private readonly FrozenDictionary<string, int> _indexes;

    /// <param name="names">The distinct names.</param>
    /// <param name="prefix">The shared names that these begin with, or null if there are none.</param>
    public VectorNames(IReadOnlyList<string> names, VectorNames? prefix = null)
    {
        (All, Start) = (names, prefix ?? this);
        _indexes = names.Index().ToFrozenDictionary(pair => pair.Item, pair => pair.Index, StringComparer.Ordinal);
    }

    public IReadOnlyList<string> All { get; }

    /// <summary>The shared names that these begin with, or this instance if nothing was appended.</summary>
    public VectorNames Start { get; }

    /// <summary>Returns the index of a name, or -1 if it is not found.</summary>
    public int IndexOf(string name) => _indexes.GetValueOrDefault(name, -1);
}

/// <summary>Feature values by name. NaN and null both mean that a value is missing.</summary>
/// <param name="names">The feature names.</param>
/// <param name="values">One value per name. The array must not be modified afterwards.</param>
internal sealed class NamedVector(VectorNames names, double[] values) : IReadOnlyDictionary<string, double?>
{
    public VectorNames Names => names;

    /// <summary>The values in the order of the names. NaN means missing.</summary>
    public ReadOnlySpan<double> Values => values;

    public int Count => values.Length;

    public IEnumerable<string> Keys => names.All;

    IEnumerable<double?> IReadOnlyDictionary<string, double?>.Values => values.Select(ToNullable);

    public double? this[string key] => TryGetValue(key, out var value)
        ? value
        : throw new KeyNotFoundException($"The vector has no '{key}'.");

    /// <summary>Creates a vector from a dictionary, or returns the argument if it is one already.</summary>
    public static NamedVector From(IReadOnlyDictionary<string, double?> numbers) => numbers as NamedVector
        ?? new(new VectorNames([.. numbers.Keys]), [.. numbers.Values.Select(value => value ?? double.NaN)]);

    public bool ContainsKey(string key) => names.IndexOf(key) >= 0;

    public bool TryGetValue(string key, [MaybeNullWhen(false)] out double? value)
    {
        var index = names.IndexOf(key);
        value = index < 0 ? null : ToNullable(values[index]);
        return index >= 0;
    }

    public IEnumerator<KeyValuePair<string, double?>> GetEnumerator() =>
        names.All.Select((name, index) => KeyValuePair.Create(name, ToNullable(values[index]))).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    private static double? ToNullable(double value) => double.IsNaN(value) ? null : value;
}
