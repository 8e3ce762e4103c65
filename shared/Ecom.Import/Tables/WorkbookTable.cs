using System.Globalization;
using System.Xml;
using ExcelDataReader;

namespace Ecom.Import.Tables;

/// <summary>A visible sheet of an Excel workbook. Formulas are read as their stored values.</summary>
public sealed class WorkbookTable : Table
{
    private readonly ByteSource _source;
    private readonly int _sheet;

    // The library scans a sheet when it opens it, so the first caller reuses this open reader.
    private IExcelDataReader? _openReader;

    private WorkbookTable(ByteSource source, int sheet, IExcelDataReader workbook)
    {
        (_source, _sheet, _openReader) = (source, sheet, workbook);
        var rows = new Reader(workbook, []);
        var head = new List<string[]>();
        while (head.Count < HeadRows && rows.Read())
        {
            head.Add([.. Enumerable.Range(0, rows.Count).Select(column => rows[column].ToString())]);
        }

        Head = head;
    }

    public override string Format => "workbook";

    public override IReadOnlyList<string[]> Head { get; }

    /// <summary>Returns the non-empty sheets of a workbook.</summary>
    /// <param name="source">A source with a seekable stream.</param>
    /// <exception cref="SetupException">It is damaged or protected, or a formula has no value.</exception>
    public static IReadOnlyList<Table> Sheets(ByteSource source)
    {
        WorkbookFormulas.RequireValues(source);
        var tables = new List<Table>();
        var sheets = 1;
        for (var sheet = 0; sheet < sheets; sheet++)
        {
            var workbook = Read(source, sheet);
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

    public override TableReader Open(IReadOnlyList<string> columns)
    {
        if (_openReader is not { } begun)
        {
            return new Reader(Read(_source, _sheet), []);
        }

        _openReader = null;
        return new Reader(begun, Head);
    }

    private static IExcelDataReader Read(ByteSource source, int sheet)
    {
        var workbook = Read(source);
        for (var before = 0; before < sheet; before++)
        {
            workbook.NextResult();
        }

        return workbook;
    }

    private static IExcelDataReader Read(ByteSource source)
    {
        System.Text.Encoding.RegisterProvider(System.Text.CodePagesEncodingProvider.Instance);
        try
        {
            return ExcelReaderFactory.CreateReader(source.Open());
        }
        catch (ExcelDataReader.Exceptions.InvalidPasswordException locked)
        {
            throw new SetupException(
                $"{source.Name}: the workbook is protected by a password. Save it without one.", locked);
        }
        catch (Exception damaged) when (
            damaged is ExcelDataReader.Exceptions.ExcelReaderException or InvalidDataException or XmlException)
        {
            throw new SetupException(
                $"{source.Name}: the workbook is incomplete or damaged ({damaged.Message}).", damaged);
        }
    }

    private sealed class Reader(IExcelDataReader workbook, IReadOnlyList<string[]> head) : CellReader
    {
        public override bool Read()
        {
            if (Line < head.Count)
            {
                Cells = head[Line++];
                return true;
            }

            if (!workbook.Read())
            {
                return false;
            }

            Line++;
            Cells = new string?[workbook.FieldCount];
            for (var column = 0; column < Cells.Length; column++)
            {
                Cells[column] = ToText(workbook.GetValue(column));
            }

            return true;
        }

        public override void Dispose() => workbook.Dispose();

        private static string? ToText(object? value) => value switch
        {
            double number => PlainNumber.Format(number.ToString(CultureInfo.InvariantCulture)),
            DateTime time => time.ToString("yyyy-MM-dd'T'HH:mm:ss.FFF", CultureInfo.InvariantCulture),
            null => null,
            _ => Convert.ToString(value, CultureInfo.InvariantCulture),
        };
    }
}
