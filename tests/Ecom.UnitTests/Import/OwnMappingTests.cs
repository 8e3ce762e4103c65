using System.Text.Json;
using Ecom.Cli.Import;
using Ecom.Import.Mappings;
using Ecom.Import.Orders;
using Ecom.Import.Reading;

namespace Ecom.UnitTests.Import;

/// <summary>Files of any layout, with their own mapping.</summary>
public sealed class OwnMappingTests : IDisposable
{
    private readonly ShopFiles _files = new();

    public void Dispose() => _files.Dispose();

    private History Read(string mapping, params string[] texts) => _files.Read(
        [.. texts.Select((text, i) => _files.Write($"{i}.csv", text))],
        own: MappingFile.Load(_files.Write("map.json", mapping)));

    [Theory]
    [InlineData("2 x MUG at 5.00; 1 x TEE L at 15.00;",
        """{"in": "Items", "between": ";", "line": "{quantity} x {product} at {price}"}""")]
    [InlineData("id:7|sku:MUG|qty:2|price:5.00|tax:1 & id:8|sku:TEE L|qty:1|price:15.00|tax:1",
        """{"in": "Items", "between": "&", "line": "{}|sku:{product}|qty:{quantity}|price:{price}|{}"}""")]
    public void Lines_in_one_row_are_split_by_their_pattern(string items, string packed)
    {
        var history = Read(
            $$"""{"name":"own","holds":"orders","fields":{"order":"Nr","time":"Date"},"packed":{{packed}}}""",
            $"Nr,Date,Items\n1,2026-03-01,{items}\n");

        var report = ShopFiles.Report(history);
        Assert.Equal((1, 2, 25.00m), (report.Orders, report.Lines, report.Revenue));
        Assert.Equal(["MUG", "TEE L"], history.Catalogue.ToShop().Select(product => product.ProductId));
    }

    [Fact]
    public void A_mapping_may_extend_a_known_one()
    {
        var history = Read(
            """
            {"name":"own","like":"orders","holds":"orders","knownBy":["Voucher","{quantity}"],
             "fields":{"order":"Voucher","time":["Day","*"]}}
            """,
            "Voucher,Day,Menge,SKU,Preis,Status\n1,2026-03-01,2,MUG,5.00,bezahlt\n");

        Assert.Equal((1, 10m), (ShopFiles.Report(history).Sales, ShopFiles.Report(history).Revenue));
    }

    [Fact]
    public void A_line_that_does_not_match_the_pattern_is_rejected_with_the_pattern()
    {
        var history = Read(
            """
            {"name":"own","holds":"orders","fields":{"order":"Nr","time":"Date"},"always":{"price":"1"},
             "packed":{"in":"Items","between":";","line":"{quantity} x {product}"}}
            """,
            "Nr,Date,Items\n1,2026-03-01,MUG\n2,2026-03-01,1 x MUG\n");

        Assert.Equal(["'MUG' has not the form '{quantity} x {product}'"], history.Rejected.Reasons.Keys);
        Assert.Equal(1, history.Figures.Orders);
    }

    [Fact]
    public void Lines_may_lie_in_parallel_columns_or_in_JSON()
    {
        const string Fields = """
            "order":"Nr","time":"Date"
            """;
        var parallel = Read(
            $$$"""
            {"name":"own","holds":"orders",
             "fields":{{{{Fields}}},"product":"Skus","quantity":"Pieces","price":"Prices"},
             "packed":{"in":["Skus","Pieces","Prices"],"between":"|"}}
            """,
            "Nr,Date,Skus,Pieces,Prices\n1,2026-03-01,MUG|TEE,2|1,5.00|15.00\n");
        var json = Read(
            $$$"""
            {"name":"own","holds":"orders","fields":{{{{Fields}}},"product":"Items.sku","quantity":"Items.qty",
             "price":"Items.price"},"packed":{"in":"Items"}}
            """,
            "Nr,Date,Items\n1,2026-03-01,\"[{\"\"sku\"\":\"\"MUG\"\",\"\"qty\"\":2,\"\"price\"\":5},"
            + "{\"\"sku\"\":\"\"TEE\"\",\"\"qty\"\":1,\"\"price\"\":15}]\"\n");

        Assert.All([parallel, json], history => Assert.Equal(
            (1, 2, 25m), (history.Figures.Orders, history.Figures.Lines, ShopFiles.Report(history).Revenue)));
    }

    [Fact]
    public void Orders_lines_products_and_customers_of_four_files_make_one_history()
    {
        var history = Read(
            """
            [
              {"name":"own","holds":"orders","fields":{"order":"order_id","customerKey":"customer_id","time":"bought",
               "status":"state"},"words":{"status":{"delivered":"sale","canceled":"none"}}},
              {"name":"own-lines","source":"own","holds":"orders","fields":{"order":"order_id","product":"product_id",
               "lineShipping":"freight"}},
              {"name":"own-products","holds":"products",
               "fields":{"product":"product_id","price":"price","category":"kind"}},
              {"name":"own-customers","holds":"customers","fields":{"customerKey":"customer_id","customer":"person",
               "city":"city","email":"mail"}}
            ]
            """,
            "order_id,customer_id,bought,state\n1,a,2026-03-01,delivered\n2,b,2026-03-02,delivered\n"
            + "3,c,2026-03-03,canceled\n",
            "order_id,product_id,freight\n2,MUG,1.00\n1,MUG,1.00\n1,TEE,2.00\n3,MUG,1.00\n",
            "product_id,price,kind\nMUG,5.00,Cups\nTEE,15.00,Shirts\n",
            "customer_id,person,city,mail\na,p1,Lyon,p1@x.example\nb,p1,Lyon,p1@x.example\nc,p2,Bonn,p2@x.example\n");

        var report = ShopFiles.Report(history);
        Assert.Equal((3, 4, 2, 2, 25m), (report.Orders, report.Lines, report.Customers, report.Sales, report.Revenue));
        var orders = ShopFiles.Events(history, "Order Completed");
        Assert.All(orders, order => Assert.Equal("p1", order.GetProperty("userId").GetString()));
        Assert.Equal(3m, orders[0].GetProperty("properties").GetProperty("shipping").GetDecimal());
        Assert.Equal(0, history.Rejected.Count);
    }

    [Fact]
    public void Orders_without_lines_count_with_their_total()
    {
        var history = Read(
            """
            {"name":"own","holds":"orders","fields":{"order":"Nr","time":"Date","customer":"Who","total":"Sum paid"}}
            """,
            "Nr,Date,Who,Sum paid\n1,2026-03-01,k1,25.50\n");

        Assert.Equal((1, 1, 25.50m, 0), (history.Figures.Orders, history.People.Count,
            ShopFiles.Report(history).Revenue, history.Figures.Lines));
        var order = Assert.Single(ShopFiles.Events(history, "Order Completed")).GetProperty("properties");
        Assert.Equal(OrderEvents.UnnamedGoods, order.GetProperty("products")[0].GetProperty("product_id").GetString());
        Assert.False(Assert.Single(ShopFiles.Products(history)).GetProperty("active").GetBoolean());
    }

    [Fact]
    public void Lines_without_prices_share_what_the_order_cost()
    {
        var history = Read(
            """
            {"name":"own","holds":"orders","fields":{"order":"Nr","time":"Date","total":"Paid","shipping":"Post"},
             "packed":{"in":"Items","between":",","line":"{quantity} {name} ({product})"}}
            """,
            "Nr,Date,Paid,Post,Items\n1,2026-03-01,14.00,4.00,2 Mug (M)\n"
            + "2,2026-03-01,25.00,0,\"1 Mug (M), 1 Tee (T)\"\n3,2026-03-01,0,0,\n");

        var report = ShopFiles.Report(history);
        Assert.Equal((2, 35m, 3, 1), (report.Sales, report.Revenue, report.Lines, report.LeftOut["without goods"]));
        Assert.Equal(5m, ShopFiles.Events(history, "Order Completed")[0].GetProperty("properties")
            .GetProperty("products")[0].GetProperty("price").GetDecimal());
        Assert.Equal(
            ["Mug", "Tee"], ShopFiles.Products(history).Select(product => product.GetProperty("name").GetString()));
    }

    [Fact]
    public void A_file_of_only_payments_is_imported_for_fraud()
    {
        var history = Read(
            """
            {"name":"own","holds":"payments","fields":{"payment":"Id","time":"Date","amount":"Amount","email":"Mail",
             "cardCountry":"Card","succeeded":"State","disputed":"Chargeback","field.market":"Card"},
             "words":{"succeeded":{"captured":"yes","declined":"no"}}}
            """,
            "Id,Date,Amount,Mail,Card,State,Chargeback\np1,2026-03-01,5.00,a@x.example,FR,captured,yes\n"
            + "p2,2026-03-02,7.00,,DE,declined,no\n");

        var payments = ShopFiles.Events(history, "Payment Attempted")
            .Select(item => item.GetProperty("properties")).ToArray();
        Assert.Equal([true, false], payments.Select(payment => payment.GetProperty("succeeded").GetBoolean()));
        Assert.Equal("DE", payments[1].GetProperty("fields").GetProperty("market").GetString());
        Assert.Equal("a@x.example", payments[0].GetProperty("email").GetString());
        Assert.Equal("p1", Assert.Single(ShopFiles.Events(history, "Payment Disputed"))
            .GetProperty("properties").GetProperty("payment_id").GetString());
    }

    [Theory]
    [InlineData(""" "fields":{"ordr":"Nr"} """, "no field 'ordr'. The nearest is 'order'")]
    [InlineData(""" "fields":{},"words":{"status":{"a":"sold"}} """, "sale or none or refund")]
    [InlineData(""" "field":{} """, "field")]
    [InlineData(""" "fields":{},"like":"ordrs" """, "no mapping 'ordrs' to be like")]
    [InlineData(""" "fields":{"order":"Nr"},"extract":{"order":"("} """, "no regular expression")]
    public void An_invalid_mapping_is_rejected_with_the_error_location(string mapping, string message)
    {
        var path = _files.Write("map.json", $$"""{"name":"own","holds":"orders",{{mapping}}}""");

        var failure = Assert.Throws<SetupException>(() => MappingFile.Load(path));

        Assert.Contains(message, failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_saved_mapping_can_be_loaded()
    {
        var path = Path.Combine(_files.Folder, "saved.json");

        MappingFile.Save(path, MappingFile.Presets);

        var loaded = MappingFile.Load(path);
        Assert.Equal(MappingFile.Presets.Select(mapping => mapping.Name), loaded.Select(mapping => mapping.Name));
        Assert.Equal(
            JsonSerializer.Serialize(MappingFile.Presets), JsonSerializer.Serialize(loaded));
    }
}
