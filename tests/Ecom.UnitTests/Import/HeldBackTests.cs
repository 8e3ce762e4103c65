using Ecom.Cli.Import;
using Ecom.Import.Reading;

namespace Ecom.UnitTests.Import;

/// <summary>
/// Rejected rows can be corrected and imported again: none of their data was sent, and their file is retained.
/// </summary>
public sealed class HeldBackTests : IDisposable
{
    private const string Header = "Order ID,Order Date,Email,SKU,Quantity,Unit Price\n";
    private const string Good = "2,2026-03-15,bob@x.example,TEA,1,7\n";

    private readonly ShopFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData("1,2026-03-14,ann@x.example,4.00638E+12,1,5")]
    [InlineData("1,2026-03-14,ann@x.example,#REF!,1,5")]
    [InlineData("1,2026-03-14,ann@x.example,PEN, red,1,5")]
    [InlineData("1,2026-03-14,ann@x.example,PEN")]
    public void A_row_that_cannot_be_read_holds_back_its_order(string row)
    {
        var history = _files.Read($"{Header}1,2026-03-14,ann@x.example,MUG,1,5\n{row}\n{Good}");

        Assert.Equal(["2"], GetOrderIds(history));
        Assert.Equal((1, 1), (history.Rejected.Count, history.Rejected.HeldBack));
        Assert.Equal("kept back with line 3", history.Rejected.GetReasons(history.Tables[0])[2]);
    }

    [Fact]
    public void Further_rows_of_a_rejected_order_do_not_join_the_order_before()
    {
        var history = _files.Read($"{Header}{Good}1,2026-03-14,ann@x.example,#REF!,1,5\n,,,MUG,1,5\n");

        Assert.Equal(["2"], GetOrderIds(history));
        Assert.Equal(7m, ShopFiles.Report(history).Revenue);
    }

    [Fact]
    public void An_order_that_is_complete_in_a_later_export_is_taken_from_there()
    {
        const string Mug = "1,2026-03-14,ann@x.example,MUG,1,5\n";
        var cut = _files.Write("january.csv", $"{Header}{Mug}1,2026-03-14,ann@x.example,PEN");
        var complete = _files.Write("february.csv", $"{Header}{Mug}1,2026-03-14,ann@x.example,PEN,1,2\n");

        Assert.Equal(7m, ShopFiles.Report(_files.Read([cut, complete])).Revenue);
    }

    [Fact]
    public void Neither_a_file_of_the_same_name_nor_a_dry_run_deletes_rejected_rows()
    {
        Directory.CreateDirectory(Path.Combine(_files.Folder, "later"));
        var faulty = _files.Write("orders.csv", $"{Header}1,2026-03-14,ann@x.example,MUG,some,5\n");
        var clean = _files.Write("later/orders.csv", Header + Good);
        var folder = Path.Combine(_files.Folder, "rejected");

        var written = Assert.Single(RejectedFiles.WriteAll(_files.Read([faulty, clean]), folder, output: null));
        Assert.True(File.Exists(written));
        RejectedFiles.WriteAll(_files.Read([clean]), folder, output: null, isDryRun: true);
        Assert.True(File.Exists(written));
    }

    private static IEnumerable<string?> GetOrderIds(History history) => ShopFiles.Events(history, "Order Completed")
        .Select(order => order.GetProperty("properties").GetProperty("order_id").GetString());
}
