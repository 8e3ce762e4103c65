using System.Runtime.InteropServices;
using System.Text.Json;

namespace Ecom.Shops.Lookups;

/// <summary>What a look-up file says about a range. A file that only lists things has no such details.</summary>
public sealed record RangeValue(string? Country = null, string? Funding = null, string? Scheme = null);

/// <summary>Maps ranges of <see cref="LookupKeys"/> to values. Every look-up file is compiled to this form.</summary>
/// <remarks>
/// The stored form is the number of ranges, the first key of each, the index of its value, and the values as JSON. The
/// first range starts at 0, and each ends where the next starts. Gaps are ranges whose value is null.
/// </remarks>
public sealed class RangeTable
{
    /// <summary>The maximum number of ranges and gaps. Each takes 10 bytes in every replica.</summary>
    public const int MaxRanges = 4_000_000;

    private readonly byte[] _bytes;
    private readonly int _count;
    private readonly RangeValue?[] _values;

    /// <summary>Opens the result of <see cref="Builder.ToBytes"/>.</summary>
    public RangeTable(byte[] bytes)
    {
        _bytes = bytes;
        _count = (int)BitConverter.ToInt64(bytes);
        _values = JsonSerializer.Deserialize<RangeValue?[]>(bytes.AsSpan(IndexOffset + (_count * sizeof(ushort))))!;
    }

    private int IndexOffset => (_count + 1) * sizeof(ulong);

    /// <summary>Returns the details that all keys of a range share, or null if one of them has no value.</summary>
    public RangeValue? Find((ulong First, ulong Last) keys)
    {
        var starts = MemoryMarshal.Cast<byte, ulong>(_bytes.AsSpan(sizeof(long)..IndexOffset));
        var indexes = MemoryMarshal.Cast<byte, ushort>(_bytes.AsSpan(IndexOffset));
        var at = starts.BinarySearch(keys.First);
        at = at < 0 ? ~at - 1 : at;
        var shared = _values[indexes[at]];
        while (shared is not null && ++at < _count && starts[at] <= keys.Last)
        {
            shared = _values[indexes[at]] is not { } next ? null : new RangeValue(
                next.Country == shared.Country ? next.Country : null,
                next.Funding == shared.Funding ? next.Funding : null,
                next.Scheme == shared.Scheme ? next.Scheme : null);
        }

        return shared;
    }

    /// <summary>Collects ranges in ascending order, and joins neighbours that have the same value.</summary>
    public sealed class Builder
    {
        // The last range is always the gap after the keys that were added.
        private readonly List<ulong> _starts = [0];
        private readonly List<ushort> _indexes = [0];
        private readonly OrderedDictionary<RangeValue, int> _values = [];

        /// <summary>Adds the part of a range that lies after all earlier ones.</summary>
        /// <exception cref="InvalidDataException">The table is full.</exception>
        public void Add((ulong First, ulong Last) keys, RangeValue value)
        {
            var (first, last) = (Math.Max(keys.First, _starts[^1]), Math.Min(keys.Last, ulong.MaxValue - 1));
            if (first > last)
            {
                return;
            }

            _values.TryAdd(value, _values.Count + 1);
            if (_starts.Count >= MaxRanges || _values.Count > ushort.MaxValue)
            {
                throw new InvalidDataException(
                    $"The file has more than {MaxRanges:N0} ranges and gaps, or {ushort.MaxValue:N0} distinct values.");
            }

            if (first == _starts[^1])
            {
                _starts.RemoveAt(_starts.Count - 1);
                _indexes.RemoveAt(_indexes.Count - 1);
            }

            Start(first, (ushort)_values[value]);
            Start(last + 1, 0);
        }

        /// <summary>Returns the table in its stored form.</summary>
        public byte[] ToBytes() =>
        [
            .. BitConverter.GetBytes((long)_starts.Count),
            .. MemoryMarshal.AsBytes(CollectionsMarshal.AsSpan(_starts)),
            .. MemoryMarshal.AsBytes(CollectionsMarshal.AsSpan(_indexes)),
            .. JsonSerializer.SerializeToUtf8Bytes<RangeValue?[]>([null, .. _values.Keys]),
        ];

        private void Start(ulong key, ushort index)
        {
            if (_indexes.Count == 0 || _indexes[^1] != index)
            {
                _starts.Add(key);
                _indexes.Add(index);
            }
        }
    }
}
