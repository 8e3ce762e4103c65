using Ecom.Import.Events;

namespace Ecom.Import.Mappings;

/// <summary>A mapped row, with the raw value of each field.</summary>
/// <param name="table">The source table.</param>
/// <param name="line">Its line there.</param>
/// <param name="kind">The kind of record.</param>
/// <param name="key">The id shared by the rows of one order, product or customer; empty for a standalone row.</param>
/// <param name="values">The values by field; null where missing.</param>
public sealed class Record(MappedTable table, int line, RecordKind kind, string key, string?[] values)
{
    private HashSet<string>? _ignored;

    public MappedTable Table => table;

    public int Line => line;

    public SourceRow Place => new(table.Number, line);

    public RecordKind Kind => kind;

    public string Key => key;

    /// <summary>Whether the row was rejected; it is only here to hold its order back.</summary>
    public bool IsRejected { get; init; }

    /// <summary>The approximate number of bytes in memory.</summary>
    public int Size => values.Sum(value => IntPtr.Size + (sizeof(char) * (value?.Length ?? 0)));

    private string?[] Values => values;

    /// <summary>The translated value of a field; null if the field is unmapped or empty.</summary>
    public string? this[string target] => table.GetValue(target, values).Translated;

    /// <summary>Counts an unreadable value once, however often it is read.</summary>
    public void Ignore(string target)
    {
        if ((_ignored ??= []).Add(target))
        {
            table.Ignore(target);
        }
    }

    /// <summary>Returns the raw value of a field.</summary>
    public string? Raw(string target) => table.GetValue(target, values).Raw;

    /// <summary>Compares records by their values.</summary>
    public static IEqualityComparer<Record> SameContent { get; } = EqualityComparer<Record>.Create(
        (one, other) => one!.Values.AsSpan().SequenceEqual(other!.Values),
        row => HashCode.Combine(row[Targets.Product], row[Targets.Quantity], row[Targets.Price]));

    /// <summary>Orders records so that those of one order, product or customer are adjacent.</summary>
    public static int Compare(Record one, Record other)
    {
        var order = one.Kind.CompareTo(other.Kind);
        order = order != 0 ? order : string.CompareOrdinal(one.Key, other.Key);
        order = order != 0 ? order : one.Table.Number.CompareTo(other.Table.Number);
        return order != 0 ? order : one.Line.CompareTo(other.Line);
    }

    public void Write(BinaryWriter to)
    {
        to.Write7BitEncodedInt(table.Number);
        to.Write7BitEncodedInt(line);
        to.Write((byte)kind);
        to.Write(key);
        to.Write(IsRejected);
        foreach (var value in values)
        {
            to.Write(value is not null);
            if (value is not null)
            {
                to.Write(value);
            }
        }
    }

    public static Record Read(BinaryReader from, IReadOnlyList<MappedTable> tables)
    {
        var table = tables[from.Read7BitEncodedInt()];
        var (line, kind, key) = (from.Read7BitEncodedInt(), (RecordKind)from.ReadByte(), from.ReadString());
        var isRejected = from.ReadBoolean();
        var values = new string?[table.Fields.Count];
        for (var at = 0; at < values.Length; at++)
        {
            values[at] = from.ReadBoolean() ? from.ReadString() : null;
        }

        return new Record(table, line, kind, key, values) { IsRejected = isRejected };
    }
}
