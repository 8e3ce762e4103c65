using Ecom.Import.Events;
using Ecom.Import.Tables;

namespace Ecom.Import.Mappings;

/// <summary>Turns the rows of a table into records, and tells the table what they show about its formats.</summary>
/// <param name="reject">Receives the line number and the reason for each unreadable row.</param>
internal sealed class RecordReader(MappedTable table, Action<int, string> reject)
{
    private const int MaxPooled = 50_000;
    private const int MaxPooledLength = 100;

    private readonly RowKeys _keys = new(table);
    private readonly string[] _added = UnpackedReader.AddedColumns(table.Mapping);
    private readonly HashSet<string>.AlternateLookup<ReadOnlySpan<char>> _pool =
        new HashSet<string>(StringComparer.Ordinal).GetAlternateLookup<ReadOnlySpan<char>>();

    // An object with several items has a row for each.
    private int _lastLine;
    private int _lastLeftOut;

    public IEnumerable<Record> Read()
    {
        using var rows = OpenRows();
        var shape = new RowShape([.. table.Header], _added.Length, table.Mapping.Holds);
        var isAfterBreak = false;
        while (rows.Read())
        {
            var hasNoData = rows.IsBlank || shape.RepeatsHeader(rows) || (isAfterBreak && shape.IsFooter(rows));
            if (hasNoData && rows.Error is null)
            {
                isAfterBreak = true;
                continue;
            }

            table.Rows += rows.Line == _lastLine ? 0 : 1;
            _lastLine = rows.Line;
            var record = shape.FindError(rows) is { } error ? Reject(rows, error) : ReadRow(rows, out isAfterBreak);
            if (record is not null)
            {
                yield return record;
            }
        }
    }

    private TableReader OpenRows()
    {
        if (table.Mapping.Packed is not { } packed)
        {
            return table.OpenRaw();
        }

        var sharedColumn = packed.SharesQuantity ? table.GetSources(Targets.Quantity).FirstOrDefault(-1) : -1;
        var lines = new UnpackedReader(packed, [.. table.Header], _added, sharedColumn);
        return lines.HasColumns ? new CellReader(lines.Unpack(table.OpenRaw())) : throw new SetupException(
            $"{table.Table.Name} has no column {string.Join(" or ", packed.In.Names)}, in which the lines should be.");
    }

    private Record? ReadRow(TableReader row, out bool isTotal)
    {
        var values = new string?[table.MappedFields.Length];
        var error = ReadValues(row, values);
        var kind = error is null ? FindKind(values, row.Line) : null;
        isTotal = kind is not null && _keys.IsTotalRow(values);
        if (isTotal)
        {
            table.Rows--;
            return null;
        }

        table.Observer?.Invoke(row);
        var record = error is not null ? Reject(row, error)
            : kind is { } known ? new Record(table, row.Line, known, _keys.Find(known, values, row.Line) ?? "", values)
            : null;
        if (record is not null)
        {
            table.Export.Observe(record);
        }

        return record;
    }

    // Returns the reason why the row is unreadable; null if it is readable.
    private string? ReadValues(TableReader row, string?[] values)
    {
        string? unit = null;
        for (var at = 0; at < values.Length; at++)
        {
            var field = table.MappedFields[at];
            var value = Read(field, row);
            var isBroken = table.Table.HasInvalidCharacters && value.Contains('\ufffd');
            if (value.IsEmpty)
            {
                values[at] = field.Always;
            }
            else if ((isBroken && field.IsDispensable) || (field.IsOptional && value.Length > OptionalFields.MaxLength))
            {
                table.Ignore(field.Target);
            }
            else if (isBroken)
            {
                return $"{field.Target} '{value}' has letters of another encoding than the rest";
            }
            else if (field.IsId && SpreadsheetId.Repair(ref value) is { } error)
            {
                return error;
            }
            else
            {
                ObserveFormat(field, value);
                unit ??= field.IsMoney ? FindUnit(value) : null;
                values[at] = value.Length > MaxPooledLength ? value.ToString() : Intern(value);
            }
        }

        ref var currency = ref values[table.IndexOf(Targets.Currency)];
        currency = (currency ?? unit ?? table.HeaderCurrency) is { } sign ? CurrencySign.Code(sign) : null;
        table.SharedSign ??= currency is not null && CurrencySign.Sharing(currency).Count > 0 ? currency : null;
        return null;
    }

    private ReadOnlySpan<char> Read(MappedField field, TableReader row) => field.Unescape(field.Read(row)) switch
    {
        var value when CellValues.IsNullValue(value) => [],
        var id when field.IsId && table.Ungrouped.Contains(field.Target) => SpreadsheetId.Ungroup(id.ToString()),
        var value => value,
    };

    private void ObserveFormat(MappedField field, ReadOnlySpan<char> value)
    {
        if (field.IsNumber)
        {
            table.Numbers.Observe(value.IndexOf(Columns.Join) is > 0 and var end ? value[..end] : value);
        }
        else if (field.IsTime || field.Target == "birthday")
        {
            (field.IsTime ? table.Times : table.Birthdays).Observe(value);
            table.HasLocalTimes = table.HasLocalTimes || (field.IsTime && !DateFormat.HasZone(value));
        }
    }

    private static string? FindUnit(ReadOnlySpan<char> amount)
    {
        var isPlain = char.IsAsciiDigit(amount[0]) && char.IsAsciiDigit(amount[^1]);
        var unit = isPlain ? default : NumberText.FindUnit(amount);
        return unit.IsEmpty ? null : unit.ToString();
    }

    // Returns a marker that holds back the row's order, which could never be completed if it were sent without this
    // row. Returns null if the order is unknown.
    private Record? Reject(TableReader row, string error)
    {
        reject(row.Line, error);
        var values = Array.ConvertAll(table.MappedFields, ReadField);
        var isOrder = table.Has(Targets.Event)
            ? table.GetValue(Targets.Event, values).Translated is "order" or "refund"
            : table.Mapping.Holds == RecordKind.Orders;
        return row.Error is null && isOrder && _keys.Find(RecordKind.Orders, values, row.Line) is { } order
            ? new Record(table, row.Line, RecordKind.Orders, order, values) { IsRejected = true }
            : null;

        string? ReadField(MappedField field)
        {
            var value = Read(field, row);
            _ = field.IsId ? SpreadsheetId.Repair(ref value) : null;
            return value.IsEmpty ? field.Always : value.ToString();
        }
    }

    // In an event file, a purchase becomes an order line. Returns null for an event that is not imported.
    private RecordKind? FindKind(string?[] values, int line)
    {
        var holds = table.Mapping.Holds;
        if (holds != RecordKind.Events && !(holds == RecordKind.Orders && table.Has(Targets.Event)))
        {
            return holds;
        }

        var (word, name) = table.GetValue(Targets.Event, values);
        if (name is null or "none")
        {
            word ??= MappedTable.Nameless;
            table.LeftOut[word] = table.LeftOut.GetValueOrDefault(word) + (line == _lastLeftOut ? 0 : 1);
            _lastLeftOut = line;
            return null;
        }

        var kind = name is "order" or "refund" ? RecordKind.Orders : holds;
        Clear(values, holds == RecordKind.Orders ? GetUnusedFields(values, name) : []);
        Clear(values, kind == RecordKind.Orders || OtherEvents.HasFields(name) ? [Targets.Properties] : []);
        return kind;
    }

    // A transaction report uses the same columns for sales and refunds. A refund with an amount has no lines.
    private string[] GetUnusedFields(string?[] values, string name) => name != "refund" ? ["refunded", "refundTime"]
        : table.GetValue("refunded", values).Raw is null ? ["lineShipping", "lineTax", "lineShippingTax"]
        : ["lineShipping", "lineTax", Targets.Product];

    private void Clear(string?[] values, string[] targets)
    {
        foreach (var target in targets.Where(table.Has))
        {
            values[table.IndexOf(target)] = null;
        }
    }

    // Many lines share few products and customers.
    private string Intern(ReadOnlySpan<char> value)
    {
        if (_pool.TryGetValue(value, out var known))
        {
            return known;
        }

        if (_pool.Set.Count == MaxPooled)
        {
            _pool.Set.Clear();
        }

        known = value.ToString();
        _pool.Set.Add(known);
        return known;
    }
}
