using Ecom.Import.Tables;

namespace Ecom.Import.Mappings;

/// <summary>Distinguishes data rows from other rows by their fields.</summary>
/// <param name="header">Names of the columns.</param>
/// <param name="added">Columns that unpacking adds.</param>
/// <param name="holds">The kind of records in the table.</param>
public sealed class RowShape(string[] header, int added, RecordKind holds)
{
    private const int MinColumns = 4;

    /// <summary>Returns the reason why a row is unreadable; null if it is readable.</summary>
    public string? FindError(TableReader rows)
    {
        if (rows.Error is not null || rows.Count == header.Length + added)
        {
            return rows.Error;
        }

        if (rows.Count < header.Length)
        {
            return $"{rows.Count} fields where the header has {header.Length}; is the file complete?";
        }

        for (var column = header.Length + added; column < rows.Count; column++)
        {
            if (!rows[column].IsEmpty)
            {
                return $"{rows.Count} fields where the header has {header.Length}";
            }
        }

        return null;
    }

    /// <summary>Detects a footer that some programs add after the last row, with one value or too few fields.</summary>
    public bool IsFooter(TableReader rows)
    {
        if (header.Length < MinColumns || holds == RecordKind.Customers)
        {
            return false;
        }

        var filled = 0;
        for (var column = 0; column < rows.Count; column++)
        {
            filled += rows[column].IsEmpty ? 0 : 1;
        }

        return filled == 1 || rows.Count < header.Length;
    }

    /// <summary>Detects a repeated header, as in concatenated files.</summary>
    public bool RepeatsHeader(TableReader rows)
    {
        for (var column = 0; column < header.Length; column++)
        {
            if (!rows[column].SequenceEqual(header[column].AsSpan().Trim()))
            {
                return false;
            }
        }

        return header.Length > 1;
    }
}
