using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using System.Text;

namespace Ecom.Analytics.Stats.Blocks;

/// <summary>A reusable buffer for one column of a block. It holds text as numeric codes.</summary>
/// <remarks>
/// A packed column has the minimum (8 bytes, little-endian), a width (1 byte), each value's distance from the minimum
/// in that many bytes, and then the texts of the codes in UTF-8, each followed by NUL.
/// </remarks>
/// <param name="name">The name of the column.</param>
/// <param name="translate">Returns the code of a text. Omit it for a column that will be packed.</param>
internal sealed class BlockColumn(string name, Func<string, int>? translate = null)
{
    public const int MaxRows = 16_384;

    private const int HeaderLength = sizeof(long) + 1;
    private const int MaxCachedCodes = 50_000;

    private readonly Dictionary<string, int> _codes = [];
    private readonly List<int> _translated = [];
    private char[] _characters = [];

    public string Name => name;

    public bool IsText { get; } = Dimension.All.Any(dimension => dimension.Name == name);

    public long[] Values { get; } = new long[MaxRows];

    public int GetCode(ReadOnlySpan<char> text)
    {
        if (!_codes.GetAlternateLookup<ReadOnlySpan<char>>().TryGetValue(text, out var code))
        {
            if (_codes.Count == MaxCachedCodes)
            {
                _codes.Clear();
            }

            var key = text.ToString();
            _codes[key] = code = translate?.Invoke(key) ?? _codes.Count;
        }

        return code;
    }

    /// <summary>Packs the first values, and resets the codes for the next block.</summary>
    public byte[] Pack(int count)
    {
        var values = Values[..count];
        var min = values.Min();
        var width = sizeof(long) - ((int)long.LeadingZeroCount(values.Max() - min) / 8);
        var packed = new byte[HeaderLength + (count * width) + sizeof(long)];
        BinaryPrimitives.WriteInt64LittleEndian(packed, min);
        packed[sizeof(long)] = (byte)width;
        for (var row = 0; row < count; row++)
        {
            BinaryPrimitives.WriteInt64LittleEndian(packed.AsSpan(HeaderLength + (row * width)), values[row] - min);
        }

        var texts = string.Concat(_codes.OrderBy(code => code.Value).Select(code => $"{code.Key}\0"));
        _codes.Clear();
        return [.. packed.AsSpan(..^sizeof(long)), .. Encoding.UTF8.GetBytes(texts)];
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Unpack(ReadOnlySpan<byte> packed, int count)
    {
        var (min, width) = (BinaryPrimitives.ReadInt64LittleEndian(packed), (int)packed[sizeof(long)]);
        var values = Values.AsSpan(0, count);
        if (width == 0)
        {
            values.Fill(min);
        }
        else
        {
            // Reads the eight bytes that end with the value, and shifts out those before it.
            var shift = 64 - (8 * width);
            for (int row = 0, at = HeaderLength + width - sizeof(long); row < values.Length; row++, at += width)
            {
                values[row] = min + (BinaryPrimitives.ReadInt64LittleEndian(packed.Slice(at, sizeof(long))) >>> shift);
            }
        }

        if (IsText)
        {
            Translate(packed[(HeaderLength + (count * width))..^1], values);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Translate(ReadOnlySpan<byte> utf8, Span<long> values)
    {
        if (_characters.Length < utf8.Length)
        {
            _characters = new char[2 * utf8.Length];
        }

        ReadOnlySpan<char> texts = _characters.AsSpan(0, Encoding.UTF8.GetChars(utf8, _characters));
        _translated.Clear();
        foreach (var text in texts.Split('\0'))
        {
            _translated.Add(GetCode(texts[text]));
        }

        foreach (ref var value in values)
        {
            value = _translated[(int)value];
        }
    }
}
