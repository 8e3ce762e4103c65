using System.Text;
using Ecom.Import.Mappings;
using Ecom.Import.Reading;
using Ecom.Import.Sending;
using Ecom.UnitTests.Ingestion;

namespace Ecom.UnitTests.Import;

/// <summary>Campaigns, tax and shipping are imported with their order.</summary>
public sealed class OptionalFieldTests : IDisposable
{
    private const string Header = "Order ID,Date,SKU,Quantity,Price,Tax,Shipping,Sales Channel,utm_source,Referrer\n";
    private const string List = Header + "1,2026-02-01,MUG,2,12,4,3,web,news,https://b.example/x\n";

    private static readonly ReadOptions Within = ShopFiles.Answer("tax=included");

    private readonly ShopFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData("list.csv", List, "2700|400|300|web|news|b.example")]
    [InlineData("commas.csv", "Order ID;Date;SKU;Quantity;Price;Tax\n1;2026-02-01;MUG;2;12;3,83\n", "2400|383||||")]
    [InlineData("amazon.csv", """
        amazon-order-id,purchase-date,order-status,sales-channel,sku,quantity,item-price,item-tax,shipping-tax
        1,2026-02-01,Shipped,Amazon.de,MUG,1,12.00,2.00,0.50
        1,2026-02-01,Shipped,Amazon.de,TEE,1,12.00,2.00,
        """, "2400|450||Amazon.de||")]
    [InlineData("shopify.json", """
        [{"name":"#1","created_at":"2026-02-01T10:00:00Z","financial_status":"paid","total_price":"27.00",
          "total_tax":"4.00","total_shipping_price_set":{"shop_money":{"amount":"3.00"}},"source_name":"web",
          "landing_site":"/?utm_source=news","referring_site":"https://b.example/x",
          "line_items":[{"sku":"MUG","quantity":1,"price":"20.00"}]}]
        """, "2700|400|300|web|news|b.example")]
    [InlineData("woo.json", """
        [{"number":"1","date_created":"2026-02-01T10:00:00","status":"completed","total":"27.00","total_tax":"4.00",
          "shipping_total":"3.00","line_items":[{"sku":"MUG","quantity":1,"total":"20.00"}],
          "created_via":"checkout","meta_data":[
          {"key":"_wc_order_attribution_utm_source","value":"news"},
          {"key":"_wc_order_attribution_referrer","value":"https://b.example/x"}]}]
        """, "2700|400|300|checkout|news|b.example")]
    public void An_order_keeps_its_details(string name, string text, string expected)
    {
        var history = _files.Read([_files.Write(name, text + "\n")], Path.GetExtension(name) == ".csv" ? Within : null);

        Assert.Equal(expected, Ingest(
            history, "total.amount tax.amount shipping.amount affiliation source.campaign.source source.referrerHost"));
    }

    [Fact]
    public void A_BigQuery_search_keeps_campaign_referrer_and_result_count()
    {
        var history = _files.Read([_files.Write("ga4.json", """
            [{"event_name":"search","event_timestamp":"1770000000000000","user_pseudo_id":"b1",
              "collected_traffic_source":{"manual_source":"s","manual_campaign_name":"n"},"event_params":[
              {"key":"search_term","value":{"string_value":"mug"}},{"key":"results","value":{"int_value":"0"}},
              {"key":"page_location","value":{"string_value":"https://a.example/?utm_medium=m"}},
              {"key":"page_referrer","value":{"string_value":"https://b.example/x"}}]}]
            """)]);

        Assert.Equal("n|s|m|||b.example|0", Ingest(history, MessageJson.Attribution + " resultCount"));
    }

    [Fact]
    public void Unreadable_values_are_reported_and_the_order_is_imported()
    {
        var mapping = MappingFile.Parse("""
            {"name": "own", "holds": "orders", "fields": {"order": "Order ID", "time": "Date", "product": "SKU",
             "quantity": "Quantity", "price": "Price", "includedTax": "Tax", "includedShipping": "Shipping"}}
            """, "own.json");

        var history =
            _files.Read([_files.Write("shop.csv", Header + "1,2026-02-01,MUG,2,12,19%,DHL,,,\n")], own: mapping);

        Assert.Equal("2400||", Ingest(history, "total.amount tax shipping"));
        Assert.Contains(
            "unreadable values ignored: 1 includedShipping, 1 includedTax",
            HistoryDisplay.Lines(history, ShopFiles.Report(history), new ShopSettings("GBP", "UTC")).First(),
            StringComparison.Ordinal);
    }

    [Fact]
    public void An_order_keeps_the_id_and_content_that_earlier_imports_stored()
    {
        var stored = ""","properties":{"order_id":"1","products":[{"product_id":"MUG","price":12,"quantity":2}]}""";

        var history = _files.Read("Order ID,Date,SKU,Quantity,Price,utm_source\n1,2026-02-01,MUG,2,12,news\n");
        var order = Assert.Single(history.Events);

        Assert.Equal("orders-1", order.Id);
        Assert.Contains(stored, Encoding.UTF8.GetString(order.Json.Span), StringComparison.Ordinal);
    }

    private static string Ingest(History history, string paths) =>
        Read.Json(Encoding.UTF8.GetString(Assert.Single(history.Events).Json.Span)).ValuesAt(paths);
}
