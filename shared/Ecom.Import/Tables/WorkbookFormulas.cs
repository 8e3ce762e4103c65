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
        foreach (var _ in ReadElementNames(xml).Where(name => name == "c").Take(MaxCheckedCells))
        {
            var address = xml.GetAttribute("r") ?? "";
            using var cell = xml.ReadSubtree();
            var parts = ReadElementNames(cell).ToHashSet();
            if (parts.Contains("f") && !parts.Contains("v") && !parts.Contains("is"))
            {
                return address;
            }
        }

        return null;
    }

    // The reader stands on each element while its name is returned.
    private static IEnumerable<string> ReadElementNames(XmlReader xml)
    {
        while (xml.Read())
        {
            if (xml.NodeType == XmlNodeType.Element)
            {
                yield return xml.LocalName;
            }
        }
    }
}
