namespace Ecom.Import.Events;

/// <summary>One event, ready to be sent.</summary>
/// <param name="Json">The whole object, UTF-8.</param>
/// <param name="Id">Its message id, without the hash of a version.</param>
/// <param name="At">Its time.</param>
public sealed record PreparedEvent(ReadOnlyMemory<byte> Json, string Id, DateTimeOffset At)
{
    /// <summary>The number of order lines in the event.</summary>
    public int Lines { get; init; }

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
        to.Write(item.Id);
        to.Write(item.At.UtcTicks);
        to.Write(item.Lines);
        to.Write(item.IsOrderEvent);
        to.Write(item.Rows.Count);
        foreach (var row in item.Rows)
        {
            to.Write7BitEncodedInt(row.Table);
            to.Write(row.Line);
        }
    }

    public static PreparedEvent Read(BinaryReader from) =>
        new(from.ReadBytes(from.ReadInt32()), from.ReadString(), new DateTimeOffset(from.ReadInt64(), TimeSpan.Zero))
        {
            Lines = from.ReadInt32(),
            IsOrderEvent = from.ReadBoolean(),
            Rows = [.. Enumerable.Range(0, from.ReadInt32())
                .Select(_ => new SourceRow(from.Read7BitEncodedInt(), from.ReadInt32()))],
        };
}

/// <summary>A row of a file.</summary>
/// <param name="Table">Number of its table.</param>
/// <param name="Line">Its line there.</param>
public readonly record struct SourceRow(int Table, int Line);
