namespace Ecom.Import.Events;

/// <summary>One event, ready to be sent.</summary>
/// <param name="Json">The whole object, UTF-8.</param>
/// <param name="Lines">The number of order lines in the event; 0 if it does not come from a file.</param>
public sealed record PreparedEvent(ReadOnlyMemory<byte> Json, int Lines)
{
    /// <summary>Its message id.</summary>
    public string Id { get; init; } = "";

    public DateTimeOffset At { get; init; }

    /// <summary>A hash of the content. A different hash under the same id means that the file has changed.</summary>
    public ulong Content { get; init; }

    /// <summary>Whether this is an order or a refund, which may differ in a later export.</summary>
    public bool IsOrderEvent { get; init; }

    /// <summary>The source rows, starting with those of its products in order.</summary>
    public IReadOnlyList<SourceRow> Rows { get; init; } = [];

    /// <summary>Orders events by time.</summary>
    public static int Compare(PreparedEvent one, PreparedEvent other)
    {
        var order = one.At.CompareTo(other.At);
        return order != 0 ? order : string.CompareOrdinal(one.Id, other.Id);
    }

    public static void Write(BinaryWriter to, PreparedEvent item)
    {
        to.Write(item.Json.Length);
        to.Write(item.Json.Span);
        to.Write(item.Lines);
        to.Write(item.Id);
        to.Write(item.At.UtcTicks);
        to.Write(item.Content);
        to.Write(item.IsOrderEvent);
        to.Write(item.Rows.Count);
        foreach (var row in item.Rows)
        {
            to.Write7BitEncodedInt(row.Table);
            to.Write(row.Line);
        }
    }

    public static PreparedEvent Read(BinaryReader from)
    {
        var json = from.ReadBytes(from.ReadInt32());
        return new PreparedEvent(json, from.ReadInt32())
        {
            Id = from.ReadString(),
            At = new DateTimeOffset(from.ReadInt64(), TimeSpan.Zero),
            Content = from.ReadUInt64(),
            IsOrderEvent = from.ReadBoolean(),
            Rows = ReadRows(from),
        };
    }

    private static SourceRow[] ReadRows(BinaryReader from)
    {
        var rows = new SourceRow[from.ReadInt32()];
        for (var at = 0; at < rows.Length; at++)
        {
            rows[at] = new SourceRow(from.Read7BitEncodedInt(), from.ReadInt32());
        }

        return rows;
    }
}

/// <summary>A row of a file.</summary>
/// <param name="Table">Number of its table.</param>
/// <param name="Line">Its line there.</param>
public readonly record struct SourceRow(int Table, int Line);
