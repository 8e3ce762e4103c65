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
    public string? FindError(TableReader rows) => rows.Error ?? (
        rows.Count < header.Length ? $"{rows.Count} fields where the header has {header.Length}; is the file complete?"
        : rows.FindFilled(header.Length + added) >= 0 ? $"{rows.Count} fields where the header has {header.Length}"
        : null);

    /// <summary>Detects a footer that some programs add after the last row, with one value or too few fields.</summary>
    public bool IsFooter(TableReader rows) => header.Length >= MinColumns && holds != RecordKind.Customers
        && (rows.Count < header.Length || rows.FindFilled(rows.FindFilled(0) + 1) < 0);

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
