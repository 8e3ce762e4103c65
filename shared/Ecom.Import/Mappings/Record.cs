namespace Ecom.Import.Mappings;

/// <summary>A row of a file after mapping: what it says of each field, as it was written.</summary>
/// <param name="table">Where it comes from.</param>
/// <param name="line">Its line there.</param>
/// <param name="kind">What it is.</param>
/// <param name="key">What rows of one order, product or customer have in common; empty if it stands alone.</param>
/// <param name="values">Null where nothing is stated.</param>
public sealed class Record(MappedTable table, int line, RecordKind kind, string key, string?[] values)
{
    public MappedTable Table => table;

    public int Line => line;

    public RecordKind Kind => kind;

    public string Key => key;

    /// <summary>Whether the row was rejected; it is only here to hold its order back.</summary>
    public bool IsRejected { get; init; }

    private string?[] Values => values;

    /// <summary>What a field says; null if the mapping does not name it or the row has nothing.</summary>
    public string? this[string target] => table.ValueOf(target, values).Meant;

    /// <summary>The value of a field as it was written.</summary>
    public string? Stated(string target) => table.ValueOf(target, values).Stated;

    /// <summary>The same row with the ids of <see cref="MappedTable.Ungrouped"/> as digits alone.</summary>
    public Record Ungrouped()
    {
        var (plain, plainKey) = (values.ToArray(), key);
        foreach (var (place, target) in table.Fields.Index())
        {
            if (table.Ungrouped.Any(ids => ids.Target == target))
            {
                // Further rows of an order may leave its id out.
                var isKey = kind == RecordKind.Orders ? target == Targets.Order : values[place] == key;
                plainKey = isKey ? GroupedIds.Digits(key) : plainKey;
                plain[place] = values[place] is { } id ? GroupedIds.Digits(id) : null;
            }
        }

        return new Record(table, line, kind, plainKey, plain) { IsRejected = IsRejected };
    }

    /// <summary>Takes rows that say the same for one.</summary>
    public static IEqualityComparer<Record> SameContent { get; } = EqualityComparer<Record>.Create(
        (one, other) => one!.Values.AsSpan().SequenceEqual(other!.Values),
        row => HashCode.Combine(row[Targets.Product], row[Targets.Quantity], row[Targets.Price]));

    /// <summary>Orders rows so that those of one order, product or customer stand together.</summary>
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
