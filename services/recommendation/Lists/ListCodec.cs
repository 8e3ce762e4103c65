using System.Text;

namespace Ecom.Recommendation.Lists;

/// <summary>
/// Encodes lists shared by all visitors or by a segment as one binary value: a version byte, a count, then product IDs
/// and scores. For segments, the count is followed by each segment's number, name and list.
/// </summary>
internal static class ListCodec
{
    private const byte Version = 3;

    public static byte[] Encode(IReadOnlyCollection<ListItem> items) => Encode(writer => WriteItems(writer, items));

    public static byte[] Encode(IReadOnlyCollection<SegmentItems> segments) => Encode(writer =>
    {
        writer.Write7BitEncodedInt(segments.Count);
        foreach (var segment in segments)
        {
            writer.Write(segment.Number);
            writer.Write(segment.Name);
            WriteItems(writer, segment.Items);
        }
    });

    /// <returns>An empty list if the value is missing or has another version. It is rewritten within seconds.</returns>
    public static IReadOnlyList<ListItem> Decode(byte[]? value) => CreateReader(value) is { } reader
        ? ReadItems(reader)
        : [];

    /// <returns>Null if the value is missing or has another version.</returns>
    public static IReadOnlyList<SegmentItems>? DecodeSegments(byte[]? value)
    {
        if (CreateReader(value) is not { } reader)
        {
            return null;
        }

        var segments = new SegmentItems[reader.Read7BitEncodedInt()];
        for (var position = 0; position < segments.Length; position++)
        {
            segments[position] = new SegmentItems(reader.ReadByte(), reader.ReadString(), ReadItems(reader));
        }

        return segments;
    }

    private static byte[] Encode(Action<BinaryWriter> write)
    {
        using var stream = new MemoryStream();
        using var writer = new BinaryWriter(stream, Encoding.UTF8);
        writer.Write(Version);
        write(writer);
        writer.Flush();
        return stream.ToArray();
    }

    private static void WriteItems(BinaryWriter writer, IReadOnlyCollection<ListItem> items)
    {
        writer.Write7BitEncodedInt(items.Count);
        foreach (var item in items)
        {
            writer.Write(item.ProductId);
            writer.Write(item.Score);
        }
    }

    // Starts after the version byte. A memory stream does not need to be disposed.
    private static BinaryReader? CreateReader(byte[]? value) => value is [Version, ..]
        ? new BinaryReader(new MemoryStream(value, 1, value.Length - 1), Encoding.UTF8)
        : null;

    private static ListItem[] ReadItems(BinaryReader reader)
    {
        var items = new ListItem[reader.Read7BitEncodedInt()];
        for (var position = 0; position < items.Length; position++)
        {
            items[position] = new ListItem(reader.ReadString(), reader.ReadSingle());
        }

        return items;
    }
}
