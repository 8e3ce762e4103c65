using Ecom.Import.Mappings;

namespace Ecom.UnitTests.Import;

public sealed partial class ProposalTests
{
    [Fact]
    public void The_tables_of_a_database_are_joined_and_their_saved_mappings_give_the_same_events()
    {
        string[] files =
        [
            _files.Write("order_items.csv", "id,order_id,product_id,quantity\n1,1,2,2\n2,1,1,1\n3,2,2,1\n"),
            _files.Write("orders.csv", "id,user_id,created_at\n1,2,2026-03-01\n2,2,2026-03-02\n"),
            _files.Write("users.csv", "id,name\n1,k1\n2,k2\n"),
            _files.Write("products.csv", "id,sku,name,category_id,price_cents\n1,T,Tee,1,2000\n2,M,Mug,2,550\n"),
            _files.Write("payments.csv", "order_id,date,total\n1,2026-02-01,99\n"),
        ];
        var (reader, _) = _files.Preview(files, ShopFiles.Answer("payments.csv:holds=other"));

        var history = Read(files, "payments.csv:holds=other");
        var again = _files.Read(files, own: MappingFile.Parse(MappingFile.ToJson(reader.Mappings), "saved"));

        Assert.Equal((2, 2, 36.50m), Totals(history));
        Assert.Equal(history.Fingerprint, again.Fingerprint);
        Assert.Equal(["holds="], Ask(files));
        Assert.Contains("payments.csv is not imported.", history.Tables[^1].Notes);
    }

    [Fact]
    public void A_customer_row_for_each_order_raises_the_question_who_the_person_is()
    {
        string[] files =
        [
            _files.Write("orders.csv",
                "order_id,customer_id,order_purchase_timestamp\na,x,2026-03-01\nb,y,2026-03-02\n"),
            _files.Write("order_items.csv", "order_id,order_item_id,product_id,shipping_limit_date,price\n"
                + "a,1,MUG,2026-01-01,5\na,2,MUG,2026-01-01,5\nb,1,TEE,2026-01-01,20\n"),
            _files.Write("customers.csv", "customer_id,customer_unique_id,customer_city\nx,k1,Porto\ny,k1,Porto\n"),
        ];

        Assert.Equal(["person=customer_unique_id"], Ask(files, "amountPer=unit"));
        var history = Read(files, "person=customer_unique_id");
        Assert.Equal(((2, 1, 30m), 3), (Totals(history), history.Figures.First!.Value.Month));
    }

    [Fact]
    public void Answers_relate_tables_whose_keys_have_no_common_name() => Assert.Equal((1, 0, 33m), Totals(Read(
    [
        _files.Write("a.csv", "order_id,date,time\n1,2026-03-01,11:38:36\n"),
        _files.Write("b.csv", "order_id,cake_id,quantity\n1,plum_s,2\n1,plum_l,1\n"),
        _files.Write("c.csv", "cake_id,size,price\nplum_s,S,9\nplum_l,L,15\n"),
    ], "c.csv:holds=products", "column.product=cake_id")));

    [Fact]
    public void A_list_of_returned_orders_refunds_them() => Assert.Equal(16.50m, ShopFiles.Report(Read(
    [
        _files.Write("orders.csv", "Order,Date,User ID,SKU,Qty,Price" + Rows),
        _files.Write("returns.csv", "Returned,Order ID\nYes,2\n"),
    ])).Refunded);
}
