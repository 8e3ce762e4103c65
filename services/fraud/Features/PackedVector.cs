using System.Buffers.Binary;

namespace Ecom.Fraud.Features;

/// <summary>The lossless storage format of a vector: about 300 bytes instead of 5,000 as JSON.</summary>
/// <remarks>
/// The format starts with the id of the name list (see <see cref="Fraud.Features.VectorStore"/>) as unsigned LEB128.
/// Two bits per value follow, four to a byte from the lowest bits: 0 missing, 1 zero, 2 integer, 3 any other. Then come
/// the values in order, integers as zigzag LEB128 and the others as eight bytes, little-endian. Most counts are small
/// or missing. Every NaN is read back as the canonical NaN. All other values, including -0, keep their bits.
/// </remarks>
internal static class PackedVector
{
    private const int Missing = 0;
    private const int Zero = 1;
    private const int Integer = 2;
    private const int Real = 3;
    private const double MaxExactInteger = 1L << 53;

    /// <summary>Encodes a vector.</summary>
    /// <param name="namesId">The non-negative id of the vector's name list.</param>
    /// <param name="values">The values. NaN means missing.</param>
    public static byte[] Pack(int namesId, ReadOnlySpan<double> values)
    {
        var kinds = (values.Length + 3) / 4;
        var packed = new byte[5 + kinds + (10 * values.Length)];
        var offset = WriteVarint(packed, 0, (ulong)namesId);
        var kindsOffset = offset;
        offset += kinds;
        for (var index = 0; index < values.Length; index++)
        {
            var value = values[index];
            var kind = GetKind(value);
            packed[kindsOffset + (index / 4)] |= (byte)(kind << (2 * (index % 4)));
            if (kind == Integer)
            {
                var integer = (long)value;
                offset = WriteVarint(packed, offset, (ulong)((integer << 1) ^ (integer >> 63)));
            }
            else if (kind == Real)
            {
                BinaryPrimitives.WriteDoubleLittleEndian(packed.AsSpan(offset), value);
                offset += sizeof(double);
            }
        }

        return packed[..offset];
    }

    /// <summary>Returns the id of a packed vector's name list.</summary>
    public static int ReadNamesId(ReadOnlySpan<byte> packed) => (int)ReadVarint(ref packed);

    /// <summary>Decodes a vector.</summary>
    /// <param name="packed">The bytes returned by <see cref="Pack"/>.</param>
    /// <param name="count">The number of values.</param>
    public static double[] Unpack(ReadOnlySpan<byte> packed, int count)
    {
        _ = ReadVarint(ref packed);
        var kinds = packed;
        var rest = packed[((count + 3) / 4)..];
        var values = new double[count];
        for (var index = 0; index < count; index++)
        {
            switch ((kinds[index / 4] >> (2 * (index % 4))) & 3)
            {
                case Missing:
                    values[index] = double.NaN;
                    break;
                case Integer:
                    var integer = ReadVarint(ref rest);
                    values[index] = (long)(integer >> 1) ^ -(long)(integer & 1);
                    break;
                case Real:
                    values[index] = BinaryPrimitives.ReadDoubleLittleEndian(rest);
                    rest = rest[sizeof(double)..];
                    break;
            }
        }

        return values;
    }

    private static int GetKind(double value) =>
        double.IsNaN(value) ? Missing
        : BitConverter.DoubleToInt64Bits(value) == 0 ? Zero
        : Math.Abs(value) < MaxExactInteger && value != 0 && (long)value == value ? Integer
        : Real;

    private static int WriteVarint(byte[] target, int offset, ulong value)
    {
        for (; value >= 0x80; value >>= 7)
        {
            target[offset++] = (byte)(value | 0x80);
        }

        target[offset++] = (byte)value;
        return offset;
    }

    private static ulong ReadVarint(ref ReadOnlySpan<byte> source)
    {
        ulong value = 0;
        for (var shift = 0; ; shift += 7)
        {
            var next = source[0];
            source = source[1..];
            value |= (ulong)(next & 0x7F) << shift;
            if (next < 0x80)
            {
                return value;
            }
        }
    }
}
