using Ecom.Cli.Import;
using Ecom.Import.Mappings;
using Ecom.Import.Reading;

namespace Ecom.UnitTests.Import;

/// <summary>Stock lists, translated exports and the exports of marketplaces.</summary>
public sealed partial class ProposalTests
{
    private const string Inventory = "Handle,Title,Option1 Name,Option1 Value,SKU,HS Code,COO,";

    [Theory]
    [InlineData("""
        Location,Available (not editable),On hand (current)
        mug,Mug,Title,Default Title,,,,Leeds,3,4
        mug,Mug,Title,Default Title,,,,Bath,2,2
        tee,Tee,Size,M,,,,Leeds,not stocked,not stocked
        tee,Tee,Size,M,,,,Bath,7,9
        """)]
    [InlineData("Leeds,Bath\nmug,Mug,Title,Default Title,,,,3,2\ntee,Tee,Size,M,,,,not stocked,7")]
    public void Shopifys_inventory_gives_the_available_stock_of_each_location(string rest) => Assert.Equal(
        "Mug {3 2}; Tee - M {7}", Listed(_files.Read(Inventory + rest), "product_id stock_by_location"));

    [Fact]
    public void Inventory_replaces_the_total_stock_and_keeps_the_live_product_of_a_shared_code()
    {
        var products = _files.Write("products.csv", """
            Handle,Title,Variant SKU,Variant Price,Variant Inventory Qty,Status
            mug,Mug,MUG,5,9,active
            mug-copy,Copy,MUG,6,0,draft
            """);
        var stock = Write(Inventory + "Location,Available\nmug,Mug,,,MUG,,,Bath,2\nmug-copy,Copy,,,MUG,,,Bath,0");

        Assert.Equal(
            "Mug True - {2}; Copy False - {0}",
                Listed(Read([products, .. stock]), "name active stock stock_by_location"));
    }

    [Fact]
    public void A_till_names_its_stores_in_the_columns_of_price_and_stock() =>
        Assert.Equal("5.5 {3 2}; - -", Listed(_files.Read("""
            SKU,Name,Price [Leeds],In stock [Leeds],Low stock [Leeds],Price [Bath],In stock [Bath]
            1,Mug,5.50,3.000,1.000,6.00,2.000
            2,Cake,variable,,,variable,
            """), "price stock_by_location"));

    [Fact]
    public void A_stock_list_is_asked_for_its_count_and_keeps_every_warehouse()
    {
        var file = Write("SKU,Free,Warehouse\nMUG,3,Leeds\nMUG,2,Bath");

        Assert.Equal(["column.stock="], Ask(file, "holds=products"));
        Assert.Equal("{3 2}", Listed(Read(file, "holds=products", "column.stock=Free"), "stock_by_location"));
    }

    [Theory]
    [InlineData("Typ,Artikelnummer,Name,Veröffentlicht,Lager,Angebotspreis,Regulärer Preis,Übergeordnetes Produkt")]
    [InlineData("Type,UGS,Nom,Publié,Stock,Tarif promo,Tarif régulier,Parent")]
    [InlineData("Tipo,SKU,Nombre,Publicado,Inventario,Precio rebajado,Precio normal,Superior")]
    [InlineData("Тип,Артикул,Имя,Опубликован,Запасы,Акционная цена,Базовая цена,Родительский")]
    public void WooCommerce_translates_its_column_names(string header) => Assert.Equal("8 TEE 15 4", Listed(
        _files.Read($"ID,{header}\n7,variable,TEE,Tee,1,,,,\n8,variation,,Tee - M,1,4,15,20,TEE"),
        "product_id group price stock"));

    [Fact]
    public void Ids_in_scientific_notation_may_have_a_comma_and_are_never_rounded() =>
        Assert.Equal("123; 4.1E+00; 4.2E+00", Listed(
            _files.Read("SKU;Name;Price\n1,23E+02;Mug;5\n4.1E+00;Tee;6\n4.2E+00;Cap;7"), "product_id"));

    [Fact]
    public void A_partial_refund_of_an_order_without_prices_returns_no_goods()
    {
        var history = _files.Read("Ticket #,Sold on,SKU,Qty,Refund Amount\n1,2026-03-01,MUG,2,5");

        Assert.Equal("5 -", ShopFiles.Show(ShopFiles.Events(history, "Order Refunded"), "total products"));
    }

    [Fact]
    public void Orders_without_a_payment_time_raise_a_question()
    {
        var file = Write("订单编号,总金额,订单创建时间,订单付款时间\n1,30,2026-03-01,\n2,20,2026-03-02,2026-03-02 10:00");

        Assert.Equal(["unpaid="], Ask(file));
        Assert.Equal((1, 0, 20m), Totals(Read(file, "unpaid=none")));
        Assert.Equal((2, 0, 50m), Totals(Read(file, "unpaid=sale")));
    }

    [Fact]
    public void ERPNext_invoices_count_once_they_are_submitted()
    {
        var history = _files.Read("""
            ID,Date,Customer,Status,Total Quantity,ID (Items),Item (Items),Quantity (Items),Net Amount (Items)
            S1,2026-03-01,k1,Unpaid,3,x1,MUG,2,10
            ,,,,,x2,TEE,1,20
            S2,2026-03-02,k1,Draft,1,x3,TEE,1,20
            S3,2026-03-03,k1,Return,-1,x4,MUG,-1,-5
            """);

        Assert.Equal(((1, 1, 30m), "MUG 5; TEE 20"), (Totals(history), Listed(history, "product_id price")));
        Assert.Equal("[{MUG 5 1}]", ShopFiles.Show(ShopFiles.Events(history, "Order Refunded"), "products"));
    }

    [Fact]
    public void An_after_sales_status_marks_refunds()
    {
        var history = _files.Read("""
            商品,订单号,订单状态,用户实付金额(元),商品数量(件),售后状态,订单成交时间
            杯子,1,已发货，待收货,40,2,无售后或售后取消,2026-03-01
            台灯,2,已收货,90,1,退款成功,2026-03-02
            """, ShopFiles.Answer("role.售后状态=refund"));

        Assert.Equal((2, 0, 130m), Totals(history));
        Assert.Equal("2 90", ShopFiles.Show(ShopFiles.Events(history, "Order Refunded"), "order_id total"));
    }

    [Theory]
    [InlineData("Docket,Sold on,Member No,SKU,Qty,Price\n", "k1,MUG,2,5")]
    [InlineData("Till report\n\nDocket,Sold on,Member No,,SKU,Qty,Price,Price,=Note\n", "k1,,MUG,2,5,5,")]
    public void A_saved_mapping_reads_the_corrected_rejected_rows(string header, string rest)
    {
        var file = Write(header + string.Concat(Enumerable.Range(23, 10).Select(n => $"{n},2026-03-{n},{rest}\n")));
        var (reader, _) = _files.Preview(file);
        var saved = MappingFile.Parse(MappingFile.ToJson(reader.Mappings), "saved");
        var rejected = Assert.Single(RejectedFiles.WriteAll(_files.Read(file, own: saved), _files.Folder, null));

        File.WriteAllText(rejected, File.ReadAllText(rejected).Replace("03-32", "04-01", StringComparison.Ordinal));
        var history = _files.Read([rejected], own: saved);

        Assert.Empty(history.Rejected.Reasons);
        Assert.Single(ShopFiles.Events(history, header.Length > 0 ? "Order Completed" : "Product Viewed"));
    }

    private static string Listed(History history, string fields) => ShopFiles.Show(ShopFiles.Products(history), fields);
}
