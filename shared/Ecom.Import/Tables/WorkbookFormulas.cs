using System.IO.Compression;
using System.Xml;

namespace Ecom.Import.Tables;

/// <summary>Checks the XML of a workbook for formulas without a stored value.</summary>
public static class WorkbookFormulas
{
    private const int MaxCheckedCells = 5_000;

    // Libraries that generate workbooks often write formulas without their results.
    public static void RequireValues(ByteSource source)
    {
        using var bytes = source.Open();
        if (bytes.ReadByte() != 'P')
        {
            return;
        }

        bytes.Position = 0;
        using var parts = new ZipArchive(bytes);
        foreach (var sheet in parts.Entries.Where(part => part.FullName.StartsWith(
            "xl/worksheets/", StringComparison.Ordinal) && part.Name.EndsWith(".xml", StringComparison.Ordinal)))
        {
            using var xml = XmlReader.Create(sheet.Open());
            if (FindEmptyFormula(xml) is { } cell)
            {
                throw new SetupException($"{source.Name}, cell {cell}: the formula has no stored value. Open the "
                    + "workbook in a spreadsheet program and save it, or save the sheet as CSV.");
            }
        }
    }

    private static string? FindEmptyFormula(XmlReader xml)
    {
        var (cell, isFormula, hasValue) = ("", false, false);
        for (var seen = 0; seen < MaxCheckedCells && xml.Read();)
        {
            if (xml.NodeType != XmlNodeType.Element)
            {
                continue;
            }

            switch (xml.LocalName)
            {
                case "c" when isFormula && !hasValue:
                    return cell;
                case "c":
                    (cell, isFormula, hasValue) = (xml.GetAttribute("r") ?? "", false, false);
                    seen++;
                    break;
                case "f":
                    isFormula = true;
                    break;
                case "v" or "is":
                    hasValue = true;
                    break;
                default:
                    break;
            }
        }

        return isFormula && !hasValue ? cell : null;
    }
}
