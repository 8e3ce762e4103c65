namespace Ecom.UnitTests.Import;

public sealed partial class ProposalTests
{
    [Theory]
    [InlineData("注文番号,注文日,顧客ID,商品コード,数量,単価,値引額,ステータス", "20,発送済み", "0,キャンセル", 180, 0)]
    [InlineData("Ordernr,Datum,Kundnr,SKU,Antal,Á-pris,Returnerat antal,Makulerad", "1,Nej", "0,Ja", 200, 100)]
    [InlineData("Pedido,Fecha,ID cliente,SKU,Unidades,Precio,Dto.,Devuelto", "10%,No", "0%,Sí", 210, 30)]
    [InlineData("Commande,Date,ID client,SKU,Qté,PU HT,Remise", "10%", "5.00", 205, 0)]
    public void Discounts_returns_and_cancellations_are_read_in_other_languages(
        string header, string first, string second, decimal revenue, decimal refunded)
    {
        var report = ShopFiles.Report(
            Read(WriteTwoSales(header, first, second), header.Contains("Makulerad") ? [] : ["discount=line-amount"]));

        Assert.Equal((revenue, refunded), (report.Revenue, report.Refunded));
    }

    [Theory]
    [InlineData("cancelled", 180, 0)]
    [InlineData("refund", 210, 30)]
    [InlineData("other", 210, 0)]
    public void Unknown_flags_and_percentages_are_questions(string meaning, decimal revenue, decimal refunded)
    {
        var file = WriteTwoSales("Ticket,Date,User ID,SKU,Qty,Unit Price,Less,Undone", "10%,no", "0%,yes");

        Assert.Equal(["unread="], Ask(file));
        var report = ShopFiles.Report(Read(file, "meaning.Less=discount", $"meaning.Undone={meaning}"));
        Assert.Equal((revenue, refunded), (report.Revenue, report.Refunded));
    }

    [Fact]
    public void A_total_with_tax_may_include_the_discount() => Assert.Equal(["amountPer=", "discount="],
        Ask(WriteTwoSales("Commande,Date,ID client,SKU,Qté,Total TTC,Remise", "10%", "5%")));

    [Fact]
    public void Stores_that_share_receipt_numbers_have_separate_orders()
    {
        var file = Write("Store,Receipt No,Date,User ID,SKU,Qty,Unit Price\n"
            + "Leeds,1,2026-03-01,k1,DOOR,1,50\nBath,1,2026-03-01,k2,OIL,1,10\n");

        Assert.Equal(["column.order=Store + Receipt No"], Ask(file));
        Assert.Equal((2, 2, 60m), Totals(Read(file, "column.order=Store + Receipt No")));
        Assert.Equal(1, Read(file, "column.order=Receipt No").Rejected.Count);
    }

    [Fact]
    public void Rows_of_totals_are_skipped_but_a_product_called_Total_is_sold() =>
        Assert.Equal((1, 1, 110m), Totals(_files.Read("""
            Receipt,Date,Customer ID,SKU,Description,Qty,Unit Price,Line Total
            1,2026-03-14,k1,D,Door,2,50.00,100.00
            ,,,,Total,1,10.00,10.00
            ,,,,Receipt total,3,,110.00
            ,,,,Grand total,,,110.00
            """)));

    [Fact]
    public void Shipping_is_part_of_what_was_paid() =>
        Assert.Equal(105m, Read(WriteOrdersAndLines(), Off).Figures.Example!.Paid);

    [Fact]
    public void A_fractional_quantity_is_kept()
    {
        var history = _files.Read("Order,Date,SKU,Qty,Price\n1,2026-03-01,BRIE,0.5,20.00\n");

        Assert.Equal("[{BRIE 20 0.5}]", ShopFiles.Show(ShopFiles.Events(history, "Order Completed"), "products"));
    }

    private string[] WriteTwoSales(string header, string first, string second) =>
        Write($"{header}\n1,2026-03-14,k1,DOOR,2,100.00,{first}\n2,2026-03-15,k2,OIL,3,10.00,{second}\n");
}
