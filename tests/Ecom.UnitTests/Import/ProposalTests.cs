using System.Text;
using Ecom.Import.Mappings;
using Ecom.Import.Reading;
using Ecom.Shops;

namespace Ecom.UnitTests.Import;

/// <summary>Files that no preset knows are read by the names and values of their columns.</summary>
public sealed partial class ProposalTests : IDisposable
{
    private const string Discounted = """
        Order ID,Order Date,Customer ID,Product ID,Quantity,Unit Price,Discount
        1,2026-03-14,C1,DESK,2,100.00,0.2
        2,2026-03-15,C2,LAMP,1,50.00,0.1
        """;

    private const string Rows =
        "\n1,2026-03-01,k1,MUG,2,5.50\n1,2026-03-01,k1,TEE,1,20.00\n2,2026-03-02,k2,MUG,3,5.50\n";

    private readonly ShopFiles _files = new();

    public ProposalTests() => Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData("TXNNUMBER,SALEDATE,MEMBERNO,PRODCODE,QTYSOLD,PRICEEACH")]
    [InlineData("id_venda,data_venda,cod_cliente,produto,qtd_vendida,valor_unitario")]
    [InlineData("Номер заказа,Дата,Код клиента,Артикул,Количество,Цена")]
    [InlineData("Till report,2026-03-03\n\nTicket #,Sold on,Shopper Ref,Item,Pcs,Selling Price")]
    public void Clear_names_need_no_question(string header) =>
        Assert.Equal((2, 2, 47.50m), Totals(_files.Read(header + Rows)));

    [Fact]
    public void Only_the_gap_is_asked_and_the_saved_mapping_needs_no_answer()
    {
        var file = Write("Docket,Sold on,Member No,SKU,Qty,Unit Price" + Rows);

        var question = Assert.Single(_files.Preview(file).Reader.OpenQuestions);
        var (reader, _) = _files.Preview(file, ShopFiles.Answer("column.order=Docket"));
        var saved = MappingFile.Parse(MappingFile.ToJson(reader.Mappings), "saved");

        Assert.Equal("shop.csv:column.order", question.Id);
        Assert.Equal((2, 2, 47.50m), Totals(_files.Read(file, own: saved)));
        Assert.Equal(["column.order="], Ask(file, "column.order=Dokcet"));
    }

    [Theory]
    [InlineData("share", 205)]
    [InlineData("order-amount", 249.70)]
    [InlineData("included", 250)]
    public void A_discount_below_one_is_a_question(string answer, double revenue)
    {
        Assert.Equal(["discount="], Ask(Write(Discounted)));
        Assert.Equal((2, 2, revenue.ToDecimal()), Totals(Read(Write(Discounted), $"discount={answer}")));
    }

    [Fact]
    public void A_total_shows_what_the_discount_means() => Assert.Equal((2, 0, 205m), Totals(_files.Read("""
        Order ID,Order Date,SKU,Quantity,Unit Price,Discount,Revenue
        1,2026-03-14,DESK,2,100.00,20,160.00
        2,2026-03-15,LAMP,1,50.00,10,45.00
        """)));

    [Fact]
    public void Any_unread_number_may_be_the_missing_price()
    {
        var file = Write("Txn,Day,User ID,SKU,Qty,Each" + Rows);

        Assert.Equal(["amount="], Ask(file));
        Assert.Equal((2, 2, 47.50m), Totals(Read(file, "amount=Each", "amountPer=unit")));
    }

    [Fact]
    public void A_total_that_contradicts_the_price_is_a_question()
    {
        var file = Write("Txn,Day,SKU,Qty,Price,Sales\n1,2026-03-01,MUG,2,100,260\n2,2026-03-01,TEE,1,20,20\n");

        Assert.Equal(["amount="], Ask(file));
        Assert.Equal((2, 0, 280m), Totals(Read(file, "amount=Sales")));
    }

    [Theory]
    [InlineData("Txn,Day,SKU,Qty,Total\n1,2026-03-01,MUG,2,30\n1,2026-03-01,TEE,1,30\n")]
    [InlineData("Order,Date,Total\n1,2026-03-01,10\n1,2026-03-01,20\n")]
    public void A_repeated_total_counts_once_and_different_totals_add_up(string text) =>
        Assert.Equal((1, 0, 30m), Totals(_files.Read(text)));

    [Fact]
    public void A_refund_that_is_already_taken_off_the_payment_counts_once()
    {
        var report = ShopFiles.Report(Read(Write("Txn,Day,Total,Paid,Refund\n1,2026-03-01,30,20,10\n"), "amount=Paid"));

        Assert.Equal(20, report.Revenue - report.Refunded);
    }

    [Fact]
    [Trait("Category", "Slow")]
    public void An_unknown_status_is_asked_even_far_down_the_file()
    {
        var file = Write("Txn,Day,SKU,Qty,Price,Status\n" + string.Concat(
            Enumerable.Range(1, 3100).Select(at => $"{at},2026-03-01,MUG,1,1,{(at < 3100 ? "paid" : "parked")}\n")));

        Assert.Equal(["status.parked="], Ask(file));
        Assert.Equal((3099, 0, 3099m), Totals(Read(file, "status.parked=none")));
    }

    [Fact]
    public void A_Chinese_export_is_read_in_GBK_and_yuan()
    {
        var history = _files.Read([_files.Write("shop.csv", """
            订单编号,下单时间,买家会员名,商品名称,购买数量,商品单价,订单状态
            1,2026年3月1日 10:00,k1,钢笔,2,20.00元,交易成功
            2,2026年3月2日 11:00,k1,笔记本,1,8.50元,交易关闭
            """, Encoding.GetEncoding("gbk"))], ShopFiles.Answer("encoding=gb18030"));

        Assert.Equal(((1, 1, 40m), "CNY"), (Totals(history), ShopFiles.Report(history).Currency));
        Assert.Equal("钢笔", ShopFiles.Products(history)[0].GetProperty("name").GetString());
    }

    [Theory]
    [InlineData(',')]
    [InlineData(' ')]
    public void A_log_without_header_and_order_numbers_keeps_its_first_row(char separator)
    {
        var file = Write(("7,501,90,pv,1511544070\n7,501,90,cart,1511544080\n7,501,90,buy,1511544090\n"
            + "7,502,90,buy,1511544090\n8,502,90,buy,1511544090\n").Replace(',', separator));

        string[] format = separator == ' ' ? ["separator=space"] : [];

        var history = Read(file, [.. format, "column.customer=Column 1", "column.product=Column 2"]);

        Assert.Equal(["column.customer=", "column.product="], Ask(file, format));
        Assert.Equal((2, 2, 0m), Totals(history));
        Assert.Equal(["Product Added", "Product Viewed"], history.Figures.Events.Keys);
    }

    [Fact]
    public void A_log_with_prices_counts_each_purchased_piece() => Assert.Equal((1, 1, 9m), Totals(_files.Read("""
        event_time,event_type,product_id,category_id,category_code,brand,price,user_id,user_session
        2026-03-01 10:00:00 UTC,view,5,9,home.mugs,acme,4.50,7,s1
        2026-03-01 10:05:00 UTC,purchase,5,9,home.mugs,acme,4.50,7,s1
        2026-03-01 10:05:00 UTC,purchase,5,9,home.mugs,acme,4.50,7,s1
        """)));

    [Fact]
    public void A_mapping_like_a_preset_needs_only_its_differences()
    {
        var own =
            MappingFile.Parse("""{"name":"s","holds":"orders","like":"orders","fields":{"linePrice":"Takings"}}""", "");

        Assert.Equal((2, 2, 31m), Totals(_files.Read(Write("Order,Date,User ID,SKU,Qty,Takings" + Rows), own: own)));
    }

    [Fact]
    public void An_answer_corrects_a_recognised_file() => Assert.Equal((2, 0, 31m), Totals(Read(
        Write("Order,Date,User ID,SKU,Qty,Price" + Rows), "column.linePrice=Price", "column.customer=none")));

    [Fact]
    public void A_misspelt_field_in_an_answer_is_reported() => Assert.Contains("no field 'custmer'",
        Assert.Throws<SetupException>(() => Read(Write(Discounted), "column.custmer=none")).Message);

    private static (int Sales, int Customers, decimal Revenue) Totals(History history)
    {
        var report = ShopFiles.Report(history);
        Assert.Empty(history.Rejected.Reasons);
        return (report.Sales, report.Customers, report.Revenue);
    }

    private string[] Write(string text) => [_files.Write("shop.csv", text)];

    private History Read(string[] files, params string[] answers) => _files.Read(files, ShopFiles.Answer(answers));

    // Returns the open questions with their suggested answers.
    private string[] Ask(string[] files, params string[] answers) =>
    [
        .. _files.Preview(files, ShopFiles.Answer(answers)).Reader.OpenQuestions
            .Select(question => $"{question.Id.Split(':')[^1]}={question.Suggested}"),
    ];
}
