using Ecom.Import.Mappings;
using Ecom.Import.Reading;

namespace Ecom.UnitTests.Import;

public sealed partial class ProposalTests
{
    private const string Returns = "return_id,order_id,sku,qty,return_date,refund_amount\n"
        + "r1,b,OIL,1,2026-03-20,10.00\nr2,a,DOOR,1,2026-03-21,45.00";

    private const string Off = "discount=order-amount";

    [Theory]
    [InlineData("list.csv", Returns, "b 10 20; a 45 21")]
    [InlineData("returns.csv", "order_id,sku,qty\na,DOOR,1", "a 45.45 14")]
    [InlineData("returns.csv", "order_id,sku,qty,price\nb,OIL,2,10", "b 20 15")]
    [InlineData("returns.csv", "order_id,date,sku,qty\nb,2026-03-20,OIL,-1", "b 10 20")]
    [InlineData("refunds.csv", "order_id,date,amount\nb,2026-03-20,4\nb,2026-03-21,4", "b 4 20; b 4 21")]
    [InlineData("returns.csv", "return_id,order_id,sku,refund\nr,a,DOOR,54\nr,a,OIL,54", "a 54 14")]
    [InlineData("returns.csv", "order_id,sku,qty,status\na,DOOR,1,rejected\nb,OIL,1,refunded", "b 10 15")]
    public void A_table_of_returns_refunds_its_orders(string name, string text, string refunds)
    {
        string[] files = [.. WriteOrdersAndLines(), _files.Write(name, text)];
        var (reader, _) = _files.Preview(files, ShopFiles.Answer(Off, "amountPer=unit"));

        var history = Read(files, Off);
        var again = _files.Read(files, own: MappingFile.Parse(MappingFile.ToJson(reader.Mappings), "saved"));

        Assert.Equal(((2, 2, 130m), 0), (Totals(history), history.Figures.FullRefunds));
        Assert.Equal(refunds, string.Join("; ", ShopFiles.Events(history, "Order Refunded").Select(one =>
            $"{ShopFiles.Show([one], "order_id total")} {one.GetProperty("timestamp").GetDateTimeOffset().Day}")));
        Assert.Equal(history.Fingerprint, again.Fingerprint);
    }

    [Fact]
    public void Returns_are_the_same_refunds_without_their_orders()
    {
        Assert.Equal(Show(Read([.. WriteOrdersAndLines(), .. Write(Returns)], Off)), Show(Read(Write(Returns))));

        static string Show(History history) =>
            ShopFiles.Show(ShopFiles.Events(history, "Order Refunded"), "messageId refund_id order_id total");
    }

    [Fact]
    public void A_second_table_of_lines_is_a_question()
    {
        string[] files = [_files.Write("back.csv", "order_id,sku,qty\nb,OIL,1"), .. WriteOrdersAndLines()];

        Assert.Equal(["holds="], Ask(files, Off, "amountPer=unit"));
        var report = ShopFiles.Report(Read(files, "back.csv:holds=returns", Off));
        Assert.Equal((130m, 10m), (report.Revenue, report.Refunded));
    }

    [Fact]
    public void A_table_with_the_same_header_is_reported_if_it_replaces_lines() => Assert.Equal(
        ("order_items.csv", "shop.csv"), Assert.Single(
            Read([.. WriteOrdersAndLines(), .. Write("order_id,sku,qty,price\nb,OIL,1,10")], Off)
                .Figures.ReplacedTables));

    private string[] WriteOrdersAndLines() =>
    [
        _files.Write("orders.csv",
            "id,customer_id,created_at,discount_amount,shipping\na,k1,2026-03-14,10,5\nb,k2,2026-03-15,0,5\n"),
        _files.Write("order_items.csv", "order_id,sku,qty,price\na,DOOR,2,50\na,OIL,1,10\nb,OIL,3,10\n"),
    ];
}
