using System.IO.Compression;
using System.Text;
using Ecom.Cli.Import;

namespace Ecom.UnitTests.Import;

/// <summary>Tests files with blank rows, titles, typos and corruption.</summary>
public sealed class MalformedFileTests : IDisposable
{
    private const string Header =
        "Invoice No,StockCode,Description,Quantity,InvoiceDate,UnitPrice,CustomerID,Country\n";

    private const string Line = "1,90001,Mug,2,2026-03-05 10:15,12.50,K1,Germany\n";

    private readonly ShopFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData(Header + Line + "\n\n")]
    [InlineData("\n" + Header + "\n" + Line + ",,,,,,,\n  \n")]
    [InlineData("sep=,\n" + Header + Line)]
    [InlineData("Orders of March\n\n" + Header + Line)]
    public void Blank_rows_and_text_above_the_header_are_ignored(string text)
    {
        var history = _files.Read(text);

        Assert.Equal((1, 1, 0, 25m), (history.Figures.Orders, history.Tables[0].Rows, history.Rejected.Count,
            ShopFiles.Report(history).Revenue));
    }

    [Theory]
    [InlineData("Sum,,,3,,30.00,,\n")]
    [InlineData(",,,3,,30.00,,\n")]
    [InlineData("\n2,record(s) downloaded,from ,Mar-01-26\nSeller ID : shop\n")]
    [InlineData("\nNumber of orders: 1,,,,,,,\n")]
    [InlineData(Header)]
    public void Totals_notes_and_a_second_header_after_the_rows_are_not_orders(string end)
    {
        var history = _files.Read(Header + Line + end);

        Assert.Equal((1, 1, 0, 25m), (history.Figures.Orders, history.Tables[0].Rows, history.Rejected.Count,
            ShopFiles.Report(history).Revenue));
    }

    [Fact]
    public void Rows_without_an_order_id_continue_the_order_above()
    {
        var history = _files.Read(Header + Line + ",90002,Tee,1,,5.00,,\n" + ",90003,Cap,1,2026-03-06,5.00,,\n");

        Assert.Equal((1, 30m), (history.Figures.Orders, ShopFiles.Report(history).Revenue));
        Assert.Equal(["the row has no order number"], history.Rejected.Reasons.Keys);
    }

    [Fact]
    public void One_bad_cell_holds_back_only_its_order()
    {
        var history = _files.Read(Header + Line + """"
            2,90001,"=Mug, ""L""",n/a,2026-03-05 10:15,12.50,K1,Germany
            2,90002,Tee,1,2026-03-05 10:15,-,+49 30,Germany
            3,90002,Tee,1,2026-03-06 10:15,5.00,K1,Germany

            """");

        var report = ShopFiles.Report(history);
        Assert.Equal((2, 2, 0), (report.Orders, report.Rejected, report.KeptBack));
        Assert.False(report.IsGood);

        var path = Path.Combine(_files.Folder, "rejected.csv");
        RejectedFiles.Write(path, history.Tables[0], history.Rejected.GetReasons(history.Tables[0]));
        var rows = File.ReadAllLines(path);
        Assert.Equal(3, rows.Length);
        Assert.Equal(
            "2,90001,\"'=Mug, \"\"L\"\"\",n/a,2026-03-05 10:15,12.50,K1,Germany,3,the line has no quantity", rows[1]);

        // Corrected, it is imported by itself.
        File.WriteAllText(path, File.ReadAllText(path).Replace("n/a", "1", StringComparison.Ordinal)
            .Replace(",-,", ",5.00,", StringComparison.Ordinal));
        var repaired = _files.Read([path]);
        Assert.Equal(17.50m, ShopFiles.Report(repaired).Revenue);
        Assert.Equal(0, repaired.Rejected.Count);
        Assert.Contains("=Mug, \"L\"", repaired.Catalogue.ToShop().Select(product => product.Name));
    }

    [Fact]
    public void A_truncated_file_is_rejected_for_that_reason()
    {
        var intact = Compress(Header + string.Concat(Enumerable.Range(0, 500).Select(i => $"{i}{Line}")));

        var failure = Assert.Throws<SetupException>(() => _files.Read([_files.Write("a.csv.gz", intact[..^40])]));

        Assert.Contains("incomplete", failure.Message, StringComparison.Ordinal);
        Assert.Equal(500, _files.Read([_files.Write("b.csv.gz", intact)]).Figures.Orders);
        byte[] parts = [.. Compress(Header + Line), .. Compress("2" + Line)];
        Assert.Equal(2, _files.Read([_files.Write("c.csv.gz", parts)]).Figures.Orders);
    }

    [Theory]
    [InlineData("user_id,event\n1,wibble\n", "This is no known export")]
    [InlineData("Name,Email,Financial Status,Lineitem name\n1,2,3,4\n", "What are its rows?")]
    [InlineData("<!DOCTYPE html><html><body>Log in</body></html>", "is a web page")]
    [InlineData("%PDF-1.7", "is a PDF document")]
    [InlineData("", "the file is empty")]
    [InlineData(Header, "no rows below the header")]
    [InlineData("[{\"event_name\":\"a\",\"event_timestamp\":1,\"user_pseudo_id\":\"x\"},{\"ev", "incomplete")]
    public void A_file_of_another_kind_is_rejected_with_its_cause(string text, string message)
    {
        var failure = Assert.Throws<SetupException>(() => _files.Read(text));

        Assert.StartsWith("shop.csv", failure.Message, StringComparison.Ordinal);
        Assert.Contains(message, failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void An_archive_may_hold_several_files_and_notes()
    {
        var path = Path.Combine(_files.Folder, "shop.zip");
        using (var archive = ZipFile.Open(path, ZipArchiveMode.Create))
        {
            foreach (var (name, text) in new[]
            {
                ("march.csv", Header + Line), ("april.csv", Header + "2" + Line), ("notes.csv", "a,b\n1,2\n"),
                ("__MACOSX/._march.csv", "x"),
            })
            {
                using var entry = archive.CreateEntry(name).Open();
                entry.Write(Encoding.UTF8.GetBytes(text));
            }
        }

        Assert.Equal(2, _files.Read([path]).Figures.Orders);
    }

    [Fact]
    public void An_order_in_overlapping_exports_counts_once_and_a_split_one_is_complete()
    {
        var history = _files.Read(
        [
            _files.Write("a.csv", Header + Line + "2,90001,Mug,1,2026-03-05 10:15,5.00,K1,\n"),
            _files.Write("b.csv", Header + Line + "2,90002,Tee,1,2026-03-05 10:15,6.00,K1,\n"),
        ]);

        var report = ShopFiles.Report(history);
        Assert.Equal((2, 36m, 1), (report.Orders, report.Revenue, report.DuplicateLinesInFile));
    }

    private static byte[] Compress(string text)
    {
        var bytes = new MemoryStream();
        using (var gzip = new GZipStream(bytes, CompressionLevel.Fastest))
        {
            gzip.Write(Encoding.UTF8.GetBytes(text));
        }

        return bytes.ToArray();
    }
}
