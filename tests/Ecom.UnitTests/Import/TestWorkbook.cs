using System.IO.Compression;
using System.Text;

namespace Ecom.UnitTests.Import;

/// <summary>Writes small Excel workbooks.</summary>
internal static class TestWorkbook
{
    // Cells are separated by bars. Each is a text, a number, "=" with a date serial, "f:formula:value", or "_" if
    // it has only a style.
    public static byte[] Create(params (string Name, string[] Rows)[] sheets) => Create("", sheets);

    /// <param name="extensions">The XML that follows the cells of each sheet.</param>
    public static byte[] Create(string extensions, params (string Name, string[] Rows)[] sheets)
    {
        using var bytes = new MemoryStream();
        var parts = new ZipArchive(bytes, ZipArchiveMode.Create);
        const string Main = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";
        const string Relations = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
        const string Package = "http://schemas.openxmlformats.org/package/2006/relationships";
        var names = sheets.Select((sheet, i) => $"<sheet name=\"{sheet.Name}\" sheetId=\"{i + 1}\" r:id=\"r{i}\"/>");
        Part("xl/workbook.xml", $"<workbook xmlns=\"{Main}\" xmlns:r=\"{Relations}\">"
            + $"<sheets>{string.Concat(names)}</sheets></workbook>");
        var files = sheets.Select((_, i) =>
            $"<Relationship Id=\"r{i}\" Type=\"{Relations}/worksheet\" Target=\"worksheets/sheet{i}.xml\"/>");
        Part("xl/_rels/workbook.xml.rels", $"<Relationships xmlns=\"{Package}\">{string.Concat(files)}"
            + $"<Relationship Id=\"s\" Type=\"{Relations}/styles\" Target=\"styles.xml\"/></Relationships>");
        Part("xl/styles.xml", $"<styleSheet xmlns=\"{Main}\"><cellXfs><xf numFmtId=\"0\"/><xf numFmtId=\"22\"/>"
            + "</cellXfs></styleSheet>");
        foreach (var (i, sheet) in sheets.Index())
        {
            var rows = sheet.Rows.Select((row, line) => $"<row r=\"{line + 1}\">{string.Concat(row.Split('|').Select(
                (cell, column) => Cell($"{(char)('A' + column)}{line + 1}", cell)))}</row>");
            Part($"xl/worksheets/sheet{i}.xml",
                $"<worksheet xmlns=\"{Main}\"><sheetData>{string.Concat(rows)}</sheetData>{extensions}</worksheet>");
        }

        parts.Dispose();
        return bytes.ToArray();

        void Part(string name, string text)
        {
            using var part = parts.CreateEntry(name).Open();
            part.Write(Encoding.UTF8.GetBytes(text));
        }
    }

    private static string Cell(string place, string text) =>
        text.Length == 0 ? ""
        : text == "_" ? $"<c r=\"{place}\" s=\"1\"/>"
        : text[0] == '=' ? $"<c r=\"{place}\" s=\"1\"><v>{text[1..]}</v></c>"
        : text.Split(':') is ["f", var formula, var value]
            ? $"<c r=\"{place}\"><f>{formula}</f>{(value.Length > 0 ? $"<v>{value}</v>" : "")}</c>"
        : double.TryParse(text, out _) ? $"<c r=\"{place}\"><v>{text}</v></c>"
        : $"<c r=\"{place}\" t=\"inlineStr\"><is><t>{text}</t></is></c>";
}
