using System.IO.Compression;
using Ecom.Cli.Import;
using Ecom.Import.Tables;

namespace Ecom.UnitTests.Import;

/// <summary>Excel workbooks as spreadsheets and programs write them.</summary>
public sealed class WorkbookTests : IDisposable
{
    private const string Header = "InvoiceNo|StockCode|Description|Quantity|InvoiceDate|UnitPrice|CustomerID|Country";

    private readonly ShopFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Fact]
    public void All_visible_sheets_with_known_columns_are_read()
    {
        var path = Write(
            ("Notes", ["Made in April"]),
            ("2025", [Header, "1|90001|Mug|2|=46086.5|2.125|17850|France"]),
            ("2026", ["Orders", "", Header, "2|90001|Mug|1|=46087.5|3|17850|France"]));

        var history = _files.Read([path]);

        Assert.Equal((2, 1, 7.25m), (history.Figures.Orders, history.People.Count, ShopFiles.Report(history).Revenue));
        Assert.Equal(new DateTimeOffset(2026, 3, 5, 12, 0, 0, TimeSpan.Zero), history.Figures.First);
        Assert.Equal(["17850"], history.People.CustomerIds);
    }

    [Fact]
    public void Each_sheet_has_a_file_of_rejected_rows_that_is_deleted_once_they_are_corrected()
    {
        const string Order = "1|90001|Mug|{0}|=46086.5|2.5|17850|France";
        var path = Write(
            ("A", [Header, string.Format(null, Order, "two")]), ("B", [Header, string.Format(null, Order, "many")]));
        var folder = Path.Combine(_files.Folder, "rejected");

        var written = RejectedFiles.WriteAll(_files.Read([path]), folder, output: null);

        var stem = Path.GetFileNameWithoutExtension(path);
        Assert.Equal([$"{stem}-A.rejected.csv", $"{stem}-B.rejected.csv"], written.Select(Path.GetFileName));
        File.Copy(Write(("A", [Header, string.Format(null, Order, "2")])), path, overwrite: true);
        Assert.Empty(RejectedFiles.WriteAll(_files.Read([path]), folder, output: null));
        Assert.Equal([$"{stem}-B.rejected.csv"], Directory.GetFiles(folder).Select(Path.GetFileName));
    }

    [Fact]
    public void A_formula_uses_its_cached_value_and_is_reported_if_it_has_none()
    {
        const string Order = "1|90001|Mug|{0}|=46086.5|2.5|17850|France";
        var stored = Write(("Orders", [Header, string.Format(null, Order, "f:1+1:2")]));

        Assert.Equal(5m, ShopFiles.Report(_files.Read([stored])).Revenue);

        var open = Write(("Orders", [Header, string.Format(null, Order, "f:1+1:")]));
        var failure = Assert.Throws<SetupException>(() => _files.Read([open]));
        Assert.Contains("cell D2: the formula has no stored value", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_formula_of_a_drop_down_list_is_not_that_of_the_last_cell()
    {
        const string DropDown = """
            <extLst><ext xmlns:x14="http://schemas.microsoft.com/office/spreadsheetml/2009/9/main"
                xmlns:xm="http://schemas.microsoft.com/office/excel/2006/main"><x14:dataValidations>
            <x14:dataValidation type="list"><x14:formula1><xm:f>Lists!$A$1:$A$9</xm:f></x14:formula1>
            </x14:dataValidation></x14:dataValidations></ext></extLst>
            """;
        var book = TestWorkbook.Create(DropDown, ("Orders", [Header, "1|90001|Mug|2|=46086.5|2.5|17850|_"]));

        Assert.Equal(5m, ShopFiles.Report(_files.Read([_files.Write("lists.xlsx", book)])).Revenue);
    }

    [Fact]
    public void A_truncated_workbook_is_rejected_for_that_reason()
    {
        var intact = File.ReadAllBytes(Write(("Orders", [Header])));

        var failure = Assert.Throws<SetupException>(() => _files.Read([_files.Write("cut.xlsx", intact[..^60])]));

        Assert.Contains("incomplete or damaged", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_large_workbook_in_an_archive_is_read_with_little_memory_up_to_the_limit()
    {
        const int Size = 65 << 20;
        var (large, path) = (Write(("A", [Header]), ("B", [Header])), Path.Combine(_files.Folder, "export.zip"));
        using (var parts = ZipFile.Open(large, ZipArchiveMode.Update))
        {
            using var picture = parts.CreateEntry("xl/media/image.bmp", CompressionLevel.NoCompression).Open();
            picture.SetLength(Size);
        }

        using (var archive = ZipFile.Open(path, ZipArchiveMode.Create))
        {
            archive.CreateEntryFromFile(Write(("C", [Header])), "small.xlsx");
            archive.CreateEntryFromFile(large, "large.xlsx", CompressionLevel.Fastest);
        }

        var before = GC.GetAllocatedBytesForCurrentThread();
        Assert.Equal(3, TableFile.Open(ByteSource.FromFile(path)).Count);
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, Size / 4);
        Assert.Throws<SetupException>(() => TableFile.Open(ByteSource.FromFile(path) with { MaxUnpackedBytes = Size }));
    }

    [Theory]
    [InlineData("<c", "incomplete or damaged")]
    [InlineData("<c r='ZZZZ2'><v>1</v></c>", "Delete the unused rows and columns")]
    [InlineData("</row><row r='2000000000'><c r='A2000000000'><v>1</v></c>", "Delete the unused rows and columns")]
    [InlineData("</row><row r='1048576'><c r='WWW1048576'><v>1</v></c>", "Delete the unused rows and columns")]
    public void A_damaged_or_endless_sheet_is_rejected_at_once(string xml, string reason)
    {
        var path = Write(("A", [Header, $"</t></is></c>{xml}<c t='inlineStr'><is><t>x"]));

        var error = Assert.Throws<SetupException>(() => TableFile.Open(ByteSource.FromFile(path)));

        Assert.Contains(reason, error.Message, StringComparison.Ordinal);
    }

    private string Write(params (string Name, string[] Rows)[] sheets)
    {
        var path = Path.Combine(_files.Folder, $"{Guid.NewGuid():N}.xlsx");
        File.WriteAllBytes(path, TestWorkbook.Create(sheets));
        return path;
    }
}
