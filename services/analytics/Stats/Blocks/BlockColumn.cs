using System.Buffers.Binary;
using System.IO.Hashing;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;

namespace Ecom.Analytics.Stats.Blocks;

/// <summary>A reusable buffer for one column of a block. It holds text as numeric codes.</summary>
/// <remarks>
/// A packed column has the minimum (8 bytes, little-endian), a width (1 byte), each value's distance from the minimum
/// in that many bits, padding, and then the texts of the codes in UTF-8, each followed by NUL.
/// </remarks>
/// <param name="name">The name of the column.</param>
/// <param name="translate">Returns the code of a text. Omit it for a column that will be packed.</param>
internal sealed class BlockColumn(string name, Func<string, int>? translate = null)
{
    // This keeps the buffers off the large object heap, which only a full garbage collection frees.
    public const int MaxRows = 8_192;

    private const int HeaderLength = sizeof(long) + 1;
    private const int MaxCachedCodes = 50_000;

    // Visitors choose some of the texts, and must not be able to predict their hashes.
    private readonly long _seed = RandomNumberGenerator.GetInt32(int.MaxValue);
    private readonly List<int> _translated = [];
    private readonly List<byte> _texts = [];
    private CodeMap _codes = new();

    public string Name => name;

    public bool IsText { get; } = Dimension.All.Any(dimension => dimension.Name == name);

    public long[] Values { get; } = new long[MaxRows];

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public int GetCode(ReadOnlySpan<byte> utf8)
    {
        var hash = (long)XxHash3.HashToUInt64(utf8, _seed);
        return _codes.TryGet(hash, out var code) ? code : AddCode(hash, utf8);
    }

    /// <summary>Packs the first values, and resets the codes for the next block.</summary>
    public byte[] Pack(int count)
    {
        var values = Values[..count];
        var min = values.Min();

        // A value must fit into the eight bytes from the one in which it starts.
        var width = 64 - (int)long.LeadingZeroCount(values.Max() - min) is <= 56 and var bits ? bits : 64;
        var packed = new byte[GetTextsStart(count, width) + _texts.Count];
        BinaryPrimitives.WriteInt64LittleEndian(packed, min);
        packed[sizeof(long)] = (byte)width;
        for (int row = 0, bit = 8 * HeaderLength; row < count; row++, bit += width)
        {
            var word = packed.AsSpan(bit >> 3);
            BinaryPrimitives.WriteInt64LittleEndian(word, word[0] | ((values[row] - min) << (bit & 7)));
        }

        _texts.CopyTo(packed, GetTextsStart(count, width));
        _texts.Clear();
        _codes = new();
        return packed;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Unpack(ReadOnlySpan<byte> packed, int count)
    {
        var (min, width) = (BinaryPrimitives.ReadInt64LittleEndian(packed), (int)packed[sizeof(long)]);
        var mask = width == 64 ? -1 : (1L << width) - 1;
        var values = Values.AsSpan(0, count);
        for (int row = 0, bit = 8 * HeaderLength; row < values.Length; row++, bit += width)
        {
            var word = BinaryPrimitives.ReadInt64LittleEndian(packed.Slice(bit >> 3, sizeof(long)));
            values[row] = min + ((word >> (bit & 7)) & mask);
        }

        if (IsText)
        {
            Translate(packed[GetTextsStart(count, width)..], values);
        }
    }

    private static int GetTextsStart(int count, int width) => HeaderLength + (count * width / 8) + sizeof(long);

    private int AddCode(long hash, ReadOnlySpan<byte> utf8)
    {
        if (translate is null)
        {
            _texts.AddRange(utf8);
            _texts.Add(0);
        }
        else if (_codes.Count == MaxCachedCodes)
        {
            _codes = new();
        }

        var code = translate?.Invoke(Encoding.UTF8.GetString(utf8)) ?? _codes.Count;
        _codes.Add(hash, code);
        return code;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Translate(ReadOnlySpan<byte> texts, Span<long> values)
    {
        _translated.Clear();
        while (texts.IndexOf((byte)0) is >= 0 and var length)
        {
            _translated.Add(GetCode(texts[..length]));
            texts = texts[(length + 1)..];
        }

        var codes = CollectionsMarshal.AsSpan(_translated);
        foreach (ref var value in values)
        {
            value = codes[(int)value];
        }
    }
}
