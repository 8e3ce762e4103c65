using System.Buffers.Binary;

namespace Ecom.Recommendation.Lists;

/// <summary>
/// A model's list as one binary value of 7 bytes per item, read in place. Items are positions in the model's product
/// list.
/// </summary>
/// <remarks>
/// The layout is a version byte, the sequence number (8), the item count (2), the reason count (1) and the reasons (3
/// each). Each item then has its position (3), its score (the upper 3 bytes of a float) and its reason index (1, where
/// 255 is none). Twenty items with twenty reasons take 212 bytes, and a hundred items with twenty reasons take 772.
/// </remarks>
internal readonly ref struct CompactList
{
    private const byte Version = 2;

    // Incremented when the format stays the same but lists are computed differently. Old lists are served until
    // replaced.
    private const int ContentVersion = 3;
    private const int HeaderLength = 12;
    private const int ReasonLength = 3;
    private const int ItemLength = 7;
    private const byte NoReason = 255;
    private const int MaxPositions = 1 << 24;

    private readonly ReadOnlySpan<byte> _reasons;
    private readonly ReadOnlySpan<byte> _items;

    /// <param name="value">
    /// The output of <see cref="Encode"/>. A missing or unrecognised value is an empty list.
    /// </param>
    public CompactList(ReadOnlySpan<byte> value)
    {
        if (value.Length < HeaderLength || value[0] != Version)
        {
            return;
        }

        Sequence = BinaryPrimitives.ReadInt64LittleEndian(value[1..]);
        Count = BinaryPrimitives.ReadUInt16LittleEndian(value[9..]);
        var reasons = value[11] * ReasonLength;
        if (value.Length < HeaderLength + reasons + (Count * ItemLength))
        {
            Count = 0;
            return;
        }

        _reasons = value.Slice(HeaderLength, reasons);
        _items = value[(HeaderLength + reasons)..];
    }

    /// <summary>
    /// Combines a Redis epoch with the list format, so that lists in another format are rebuilt like lost ones.
    /// </summary>
    public static string VersionedEpoch(string epoch) => $"{epoch}#{Version}.{ContentVersion}";

    /// <summary>Reverses <see cref="VersionedEpoch"/>; returns null for lists of another format.</summary>
    public static string? FindRedisEpoch(string? listEpoch)
    {
        var suffix = VersionedEpoch("");
        return listEpoch?.EndsWith(suffix, StringComparison.Ordinal) == true ? listEpoch[..^suffix.Length] : null;
    }

    /// <summary>
    /// The sequence number of the data that the list was built from. A higher number means newer data.
    /// </summary>
    public long Sequence { get; }

    public int Count { get; }

    /// <summary>Returns the position of the item's product in the model.</summary>
    public int ProductAt(int item) => Position(_items[(item * ItemLength)..]);

    public float ScoreAt(int item) => BitConverter.Int32BitsToSingle(
        (_items[(item * ItemLength) + 3] << 8)
        | (_items[(item * ItemLength) + 4] << 16)
        | (_items[(item * ItemLength) + 5] << 24));

    /// <summary>Returns the position of the product that is the reason for the item, or -1 if there is none.</summary>
    public int ReasonAt(int item)
    {
        var reason = _items[(item * ItemLength) + 6];
        return reason * ReasonLength >= _reasons.Length ? -1 : Position(_reasons[(reason * ReasonLength)..]);
    }

    /// <summary>Encodes at most 65,535 items, best first. Only the first 255 reasons are stored.</summary>
    /// <exception cref="InvalidDataException">A product position does not fit in three bytes.</exception>
    public static byte[] Encode(long sequence, IReadOnlyList<ModelItem> items)
    {
        var reasons = new List<int>();
        foreach (var item in items)
        {
            if (item.Product >= MaxPositions)
            {
                throw new InvalidDataException($"Lists support at most {MaxPositions:N0} products per model.");
            }

            if (item.Because >= 0 && reasons.Count < NoReason && !reasons.Contains(item.Because))
            {
                reasons.Add(item.Because);
            }
        }

        var value = new byte[HeaderLength + (reasons.Count * ReasonLength) + (items.Count * ItemLength)];
        value[0] = Version;
        BinaryPrimitives.WriteInt64LittleEndian(value.AsSpan(1), sequence);
        BinaryPrimitives.WriteUInt16LittleEndian(value.AsSpan(9), checked((ushort)items.Count));
        value[11] = (byte)reasons.Count;
        var at = HeaderLength;
        foreach (var reason in reasons)
        {
            WritePosition(value.AsSpan(at), reason);
            at += ReasonLength;
        }

        foreach (var item in items)
        {
            WritePosition(value.AsSpan(at), item.Product);
            var bits = BitConverter.SingleToInt32Bits(item.Score);
            (value[at + 3], value[at + 4], value[at + 5]) = ((byte)(bits >> 8), (byte)(bits >> 16), (byte)(bits >> 24));
            var reason = item.Because < 0 ? -1 : reasons.IndexOf(item.Because);
            value[at + 6] = reason < 0 ? NoReason : (byte)reason;
            at += ItemLength;
        }

        return value;
    }

    private static int Position(ReadOnlySpan<byte> bytes) => bytes[0] | (bytes[1] << 8) | (bytes[2] << 16);

    private static void WritePosition(Span<byte> bytes, int position) =>
        (bytes[0], bytes[1], bytes[2]) = ((byte)position, (byte)(position >> 8), (byte)(position >> 16));
}

/// <summary>An item of a model's list. Products are positions in the model's product list.</summary>
/// <param name="Product">The product.</param>
/// <param name="Score">Comparable within one list only.</param>
/// <param name="Because">The product in the history that contributed most, or -1 if none did.</param>
internal readonly record struct ModelItem(int Product, float Score, int Because);
