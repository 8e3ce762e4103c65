using System.Globalization;
using System.Xml;
using ExcelDataReader;

namespace Ecom.Import.Tables;

/// <summary>A visible sheet of an Excel workbook. Formulas are read as their stored values.</summary>
public sealed class WorkbookTable : Table
{
    // The first two are Excel's limits. The library returns every empty cell before the last used one.
    private const int MaxRows = 1_048_576;
    private const int MaxColumns = 16_384;
    private const long MaxCells = 2_000_000_000;

    private readonly ByteSource _source;
    private readonly int _sheet;

    // The library scans a sheet when it opens it, so the first caller reuses this open reader.
    private IExcelDataReader? _openReader;

    private WorkbookTable(ByteSource source, int sheet, IExcelDataReader workbook)
    {
        var (height, width) = (workbook.RowCount, workbook.FieldCount);
        if (height > MaxRows || width > MaxColumns || (long)height * width > MaxCells)
        {
            using (workbook)
            {
                throw new SetupException($"{source.Name}, {workbook.Name}: the sheet spans {height:N0} rows and "
                    + $"{width:N0} columns. Delete the unused rows and columns, or save it as CSV.");
            }
        }

        (_source, _sheet, _openReader) = (source, sheet, workbook);
        Head = [.. ReadRows(workbook).Take(HeadRows)];
    }

    public override string Format => "workbook";

    public override IReadOnlyList<string[]> Head { get; }

    /// <summary>Returns the non-empty sheets of a workbook.</summary>
    /// <param name="source">A source with a seekable stream.</param>
    /// <exception cref="SetupException">It is damaged or protected, or a formula has no value.</exception>
    public static IReadOnlyList<Table> Sheets(ByteSource source) => ExplainErrors(source, () => ReadSheets(source));

    private static List<Table> ReadSheets(ByteSource source)
    {
        WorkbookFormulas.RequireValues(source);
        var tables = new List<Table>();
        var sheets = 1;
        for (var sheet = 0; sheet < sheets; sheet++)
        {
            var workbook = OpenSheet(source, sheet);
            sheets = workbook.ResultsCount;
            var table = workbook.VisibleState != "visible" ? null
                : new WorkbookTable(source, sheet, workbook) { Name = $"{source.Name}, {workbook.Name}" };
            if (table?.Head.Any(row => row.Any(cell => cell.Length > 0)) == true)
            {
                tables.Add(table);
            }
            else
            {
                workbook.Dispose();
            }
        }

        return tables.Count > 0 ? tables : throw new SetupException($"{source.Name}: the workbook is empty.");
    }

    public override TableReader Open(IReadOnlyList<string> columns) =>
        new CellReader(ReadAll().Select((cells, index) => new CellRow(index + 1, cells)));

    private IEnumerable<string[]> ReadAll()
    {
        var alreadyRead = _openReader is null ? [] : Head;
        using var workbook = _openReader ?? OpenSheet(_source, _sheet);
        _openReader = null;
        foreach (var row in alreadyRead.Concat(ReadRows(workbook)))
        {
            yield return row;
        }
    }

    private IEnumerable<string[]> ReadRows(IExcelDataReader workbook)
    {
        while (ExplainErrors(_source, ReadRow) is { } row)
        {
            yield return row;
        }

        string[]? ReadRow() => workbook.Read()
            ? [.. Enumerable.Range(0, workbook.FieldCount).Select(column => ToText(workbook.GetValue(column)))]
            : null;
    }

    private static string ToText(object? value) => value switch
    {
        double number => PlainNumber.Format(number.ToString(CultureInfo.InvariantCulture)),
        DateTime time => time.ToString("yyyy-MM-dd'T'HH:mm:ss.FFF", CultureInfo.InvariantCulture),
        null => "",
        _ => Convert.ToString(value, CultureInfo.InvariantCulture)!.Trim(),
    };

    private static IExcelDataReader OpenSheet(ByteSource source, int sheet)
    {
        System.Text.Encoding.RegisterProvider(System.Text.CodePagesEncodingProvider.Instance);
        var workbook = ExcelReaderFactory.CreateReader(source.Open());
        for (var before = 0; before < sheet; before++)
        {
            workbook.NextResult();
        }

        return workbook;
    }

    // The library validates little, so damage can cause many kinds of exception, and at any row.
    private static T ExplainErrors<T>(ByteSource source, Func<T> read)
    {
        try
        {
            return read();
        }
        catch (ExcelDataReader.Exceptions.InvalidPasswordException locked)
        {
            throw new SetupException(
                $"{source.Name}: the workbook is protected by a password. Save it without one.", locked);
        }
        catch (Exception damaged) when (
            damaged is ExcelDataReader.Exceptions.ExcelReaderException or InvalidDataException or XmlException
                or FormatException or OverflowException or ArgumentException or IndexOutOfRangeException
                or InvalidOperationException or NullReferenceException or EndOfStreamException)
        {
            throw new SetupException(
                $"{source.Name}: the workbook is incomplete or damaged ({damaged.Message}).", damaged);
        }
    }
}
