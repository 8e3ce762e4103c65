using Ecom.Import.Mappings;
using static Ecom.UnitTests.Import.ShopFiles;

namespace Ecom.UnitTests.Import;

/// <summary>The states, buyers, versions and catalogues in the vendors' CSV exports.</summary>
public sealed class VendorExportTests : IDisposable
{
    private const string Orders = "Name,Created at,Lineitem quantity,Lineitem name,Lineitem price,Subtotal,"
        + "Financial Status,Fulfillment Status,Payment Method,Cancelled at,Email,Phone,Billing Name,Payment ID\n";

    private const string Listing = "Handle,Title,Option1 Value,Variant SKU,Variant Price,Status\n";

    private readonly ShopFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Fact]
    public void Variants_without_a_SKU_meet_their_orders()
    {
        var history = _files.Read(
        [
            _files.Write("products.csv", Listing + "tee,Tee,S,,9,active\ntee,,M,,9,\ncup,Cup,Default Title,,5,active"),
            _files.Write("orders.csv", Orders + """
                #1,2026-03-01,1,Tee - M,9,21,paid,,,,,,,
                #1,2026-03-01,1,Cup,5,,,,,,,,,
                #1,2026-03-01,1,Old hat,7,,,,,,,,,
                """),
        ]);

        var match = Report(history).CatalogueMatch!;
        Assert.Equal((2, 3), history.Catalogue.InFiles);
        Assert.Equal((3, 2, "Old hat"), (match.SoldLines, match.MatchedLines, match.Unknown.Single()));
    }

    [Theory]
    [InlineData("a-copy")]
    [InlineData("z-copy")]
    public void A_draft_does_not_replace_the_live_product_whose_SKU_it_has(string handle)
    {
        var history = _files.Read(Listing + $"cup,Cup,,CUP,5,active\n{handle},Copy,,CUP,6,draft");

        Assert.Equal("CUP Cup 5 True; CUP-Copy Copy 6 False", Show(Products(history), "product_id name price active"));
        Assert.Equal(["CUP"], history.Catalogue.SharedIds);
    }

    [Fact]
    public void Cancelled_orders_and_tips_are_not_sold_but_shipped_goods_are()
    {
        var history = _files.Read(Orders + """
            #1,2026-03-01,1,Tip,2,5,paid,fulfilled,Card,,,+49 30 5550101,,
            #1,2026-03-01,1,Cup,5,,,,,,,,,
            #2,2026-03-02,1,Cup,5,14,paid,unfulfilled,Card,2026-03-03,,+49305550101,,
            #2,2026-03-02,1,Tee,9,,,,,,,,,
            #3,2026-03-03,2,Cup,5,10,pending,fulfilled,Cash on Delivery (COD),,a@x.example,,,
            """);

        Assert.Equal(
            "#1 [{Cup 5 1} {tip 2}]; #3 [{Cup 5 2}]", Show(Events(history, "Order Completed"), "order_id products"));
        Assert.Equal((2, 1), (history.People.Count, history.Cancellations.Count));
    }

    [Fact]
    public void Unshipped_cash_on_delivery_counts_unless_the_owner_says_otherwise()
    {
        const string File = Orders + """
            #1,2026-03-01,1,Cup,5,5,pending,unfulfilled,Cash on Delivery (COD),,,,,
            #2,2026-03-01,1,Tee,9,9,pending,unfulfilled,Bank Deposit,,,,,
            """;

        Assert.Equal(14, Report(_files.Read(File)).Revenue);
        Assert.Equal(9, Report(_files.Read(File, Answer("shop.csv:cashOnDelivery", "no"))).Revenue);
    }

    [Fact]
    public void Only_an_order_whose_lines_add_up_may_replace_an_earlier_version()
    {
        const string File = Orders + "#1,2020-03-01,1,Cup,5,5,paid,,,,,,,\n#2,2020-03-09,1,Cup,5,14,paid,,,,,,,";

        var forced = Events(_files.Read(File, Answer("replaceOrders", "yes")));

        Assert.Equal("2020-03-09T00:00:00Z; -", Show(Events(_files.Read(File)), "updated_at"));
        Assert.NotEqual("-", Show([forced[1]], "updated_at"));
    }

    [Fact]
    public void Of_two_exports_in_one_import_the_newer_counts()
    {
        var older = _files.Write("a.csv", Orders + "#1,2020-03-01,1,Cup,5,5,paid,,,,,,,");
        var newer = _files.Write(
            "b.csv", Orders + "#1,2020-03-01,1,Tee,9,9,paid,,,,,,,\n#2,2020-03-09,1,Hat,7,7,paid,,,,,,,");

        Assert.Equal(16, Report(_files.Read([older, newer])).Revenue);
        Assert.Equal(16, Report(_files.Read([newer, older])).Revenue);
    }

    [Fact]
    public void An_address_of_many_buyers_identifies_none_of_them()
    {
        var history = _files.Read(Orders + string.Concat(Enumerable.Range(1, 5).Select(number =>
            $"#{number},2026-03-01,1,Cup,5,5,paid,,,,till@x.example,+4930555010{number},Buyer {number},\n")));

        Assert.Equal(5, history.People.Count);
        Assert.DoesNotContain("till@", Show(Events(history), "email"), StringComparison.Ordinal);
    }

    [Fact]
    public void A_payment_through_Stripe_is_left_to_Stripes_own_data()
    {
        var history = _files.Read(
            Orders + "#1,2026-03-01,1,Cup,5,5,paid,,Stripe,,,,,c1\n#2,2026-03-02,1,Cup,5,5,paid,,PayPal,,,,,c2");

        Assert.Equal("c2", Show(Events(history, "Payment Attempted"), "payment_id"));
    }

    [Fact]
    public void WooCommerce_names_accounts_and_variations_and_its_item_costs_are_discounted_already()
    {
        var history = _files.Read(Transpose("""
            Order Number           | 1           | 2
            Order Status           | Completed   | Completed
            Order Date             | 2026-03-01  | 2026-03-02
            Customer User ID       | 5           | 0
            Email (Billing)        | a@x.example | a@x.example
            Cart Discount Amount   | 2           | 0
            Order Total Tax Amount | 2           | 1
            Order Total Amount     | 12          | 6
            Product Id             | 20          | 30
            Variation Id           | 22          | 0
            Item Name              | Tee         | Cup
            Quantity               | 1           | 1
            Item Cost              | 10          | 5
            """));

        var orders = Events(history, "Order Completed");
        Assert.Equal((15m, 1), (Report(history).Revenue, Report(history).Customers));
        Assert.Equal(("5", "[{22 10 1}]; [{30 5 1}]"), (Show(orders[..1], "userId"), Show(orders, "products")));
    }

    [Fact]
    public void The_product_template_of_PrestaShop_is_a_catalogue()
    {
        var products = Products(_files.Read("""
            ID;Active (0/1);Name *;Categories (x,y,z...);Price tax excluded;Reference #;Quantity;Image URLs (x,y,z...)
            1;1;Cup;Home,Gifts;5.50;CUP;3;https://x.example/1.jpg,https://x.example/2.jpg
            2;0;Hat;Wear;7;;0;hat.jpg
            """));

        Assert.Equal(
            "2 Wear 7 0 False -; CUP [Home Gifts] 5.5 3 True https://x.example/1.jpg",
            Show(products, "product_id category price stock active image_url"));
    }

    [Fact]
    public void A_mapping_reads_names_by_language_and_stock_by_location()
    {
        var mapping = MappingFile.Parse("""
            {"name":"own","holds":"products","fields":{"product":"Code","name.de":"German","stock.north":"North"}}
            """, "own");

        var product = Products(_files.Read([_files.Write("a.csv", "Code,German,North\nC,Tasse,3")], own: mapping))[0];

        Assert.Equal("Tasse", product.GetProperty("names").GetProperty("de").GetString());
        Assert.Equal(3, product.GetProperty("stock_by_location").GetProperty("north").GetInt32());
    }

    private static ReadOptions Answer(string id, string choice) =>
        new() { Answers = new Dictionary<string, string> { [id] = choice } };
}
