using System.Collections;
using System.Collections.Frozen;
using System.Diagnostics.CodeAnalysis;

namespace Ecom.Fraud.Payments;

/// <summary>The ordered feature names of a vector, shared by all vectors with the same layout.</summary>
internal sealed class VectorNames
{
    private readonly FrozenDictionary<string, int> _places;

    /// <param name="names">The distinct names.</param>
    /// <param name="start">The shared names that these begin with, or null if there are none.</param>
    public VectorNames(IReadOnlyList<string> names, VectorNames? start = null)
    {
        (All, Start) = (names, start ?? this);
        _places = names.Index().ToFrozenDictionary(pair => pair.Item, pair => pair.Index, StringComparer.Ordinal);
    }

    public IReadOnlyList<string> All { get; }

    /// <summary>The shared names that these begin with, or this instance if nothing was appended.</summary>
    public VectorNames Start { get; }

    /// <summary>Returns the index of a name, or -1 if it is not found.</summary>
    public int PlaceOf(string name) => _places.GetValueOrDefault(name, -1);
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

    IEnumerable<double?> IReadOnlyDictionary<string, double?>.Values => values.Select(Known);

    public double? this[string key] => TryGetValue(key, out var value)
        ? value
        : throw new KeyNotFoundException($"The vector has no '{key}'.");

    /// <summary>Creates a vector from a dictionary, or returns the argument if it is one already.</summary>
    public static NamedVector Of(IReadOnlyDictionary<string, double?> numbers) => numbers as NamedVector
        ?? new(new VectorNames([.. numbers.Keys]), [.. numbers.Values.Select(value => value ?? double.NaN)]);

    public bool ContainsKey(string key) => names.PlaceOf(key) >= 0;

    public bool TryGetValue(string key, [MaybeNullWhen(false)] out double? value)
    {
        var place = names.PlaceOf(key);
        value = place < 0 ? null : Known(values[place]);
        return place >= 0;
    }

    public IEnumerator<KeyValuePair<string, double?>> GetEnumerator() =>
        names.All.Select((name, place) => KeyValuePair.Create(name, Known(values[place]))).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    private static double? Known(double value) => double.IsNaN(value) ? null : value;
}
