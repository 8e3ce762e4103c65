using Ecom.Import.Tables;

namespace Ecom.Import.Mappings;

/// <summary>Tells rows of data from others by their fields alone.</summary>
/// <param name="header">Names of the columns.</param>
/// <param name="added">Columns that unpacking adds.</param>
/// <param name="holds">What the table is of.</param>
public sealed class RowShape(string[] header, int added, RecordKind holds)
{
    private const int FewestColumns = 4;

    /// <summary>Why a row cannot be read; null if it can.</summary>
    public string? FaultOf(TableReader rows)
    {
        if (rows.Fault is not null || rows.Count == header.Length + added)
        {
            return rows.Fault;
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

    /// <summary>Behind the last row some programs say what the file is, in a few words or fewer fields.</summary>
    public bool IsNote(TableReader rows)
    {
        if (header.Length < FewestColumns || holds == RecordKind.Customers)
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

    /// <summary>Files that were joined have their headers in the middle.</summary>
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
