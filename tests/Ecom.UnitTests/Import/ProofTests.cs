using System.Globalization;

namespace Ecom.UnitTests.Import;

/// <summary>Only a stated total confirms a reading, and a warning never suggests an answer.</summary>
public sealed class ProofTests : IDisposable
{
    private const string Delivery = """
        Order,Date,Customer ID,SKU,Quantity,Price,Wibble,Order Total
        1,2026-04-13,k,A,2,10.00,4.50,24.50
        2,2026-04-14,k,B,1,7.00,0,7.00
        """;

    private readonly ShopFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData("column.shipping")]
    [InlineData("role.Wibble")]
    public void A_stated_total_contradicts_the_reading_until_its_parts_are_named(string id)
    {
        var answers = new Dictionary<string, string> { [id] = id == "role.Wibble" ? "shipping" : "Wibble" };

        var (before, after) = (_files.Read(Delivery).Proof!, _files.Read(Delivery, new() { Answers = answers }).Proof!);

        Assert.Equal(("contradicted", null), (before.Verdict, Assert.Single(before.Warnings).Suggested));
        Assert.Equal([new("1", 2, 20, 24.50m)], before.Differences);
        Assert.Equal(("confirmed", 0), (after.Verdict, after.Warnings.Count));
    }

    [Fact]
    public void Columns_that_only_explain_each_other_confirm_nothing() => Assert.Equal(
        "unconfirmed", _files.Read("Order,Date,SKU,Quantity,Price,Wibble\n1,2026-04-13,A,2,5.00,10.00").Proof!.Verdict);

    [Fact]
    public void A_known_export_lists_the_orders_that_differ_and_asks_nothing()
    {
        var history = _files.Read(ShopFiles.Transpose("""
            Name                | #1         | #2
            Created at          | 2026-03-01 | 2026-03-02
            Financial Status    | pending    | paid
            Fulfillment Status  |            | fulfilled
            Payment Method      | COD        | Card
            Subtotal            | 44         | 39
            Total               | 44         | 39
            Outstanding Balance | 44         | 0
            Lineitem quantity   | 1          | 1
            Lineitem name       | Tray       | Lamp
            Lineitem price      | 24         | 39
            """));

        Assert.Equal((83, "unconfirmed"), (ShopFiles.Report(history).Revenue, history.Proof!.Verdict));
        Assert.Empty(history.Proof.Warnings);
        Assert.Equal([new("#1", 2, 24, 44)], history.Proof.Differences);
    }

    [Theory]
    [InlineData("SKU,Quantity,Price", "A,0,5.00", "B,0,7.00", "totals")]
    [InlineData("SKU,Quantity,Price,Wibble", "A,one,5.00,1", "B,two,7.00,2", "column.quantity")]
    public void Missing_units_and_states_are_flagged(string header, string one, string other, string expected)
    {
        var rows = Enumerable.Range(13, 10).Select(day => $"{day},2026-04-{day},k,{(day % 2 == 0 ? one : other)}\n");

        var proof = _files.Read($"Order,Date,Customer ID,{header}\n{string.Concat(rows)}").Proof!;

        Assert.Equal(($"shop.csv:{expected}", null), (Assert.Single(proof.Warnings).Id, proof.Warnings[0].Suggested));
    }

    [Theory]
    [InlineData("Order,Date,SKU,Quantity", "{0},2026-04-{0},MUG,1")]
    [InlineData("Order,Date,SKU,Quantity,Price", "{0},2026-04-13,MUG,1,5.00")]
    [InlineData(
        "Invoice,StockCode,Description,Quantity,InvoiceDate,Price,Customer ID,Country",
        "5363{0},85123A,Mug,1,20{0}-{1:00}-01 08:26:00,2.55,17850,France")]
    public void A_correct_file_without_prices_or_with_few_days_has_no_warning(string header, string row)
    {
        var rows = Enumerable.Range(13, 10).Select(at => string.Format(CultureInfo.InvariantCulture, row, at, at - 12));

        Assert.Empty(_files.Read($"{header}\n{string.Join('\n', rows)}").Proof!.Warnings);
    }

    [Fact]
    public void An_order_number_on_several_days_is_flagged() => Assert.Equal("shop.csv:orders", Assert.Single(
        _files.Read("Order,Date,SKU,Quantity,Price\n1,2026-04-13,A,1,5\n1,2026-04-20,B,1,7").Proof!.Warnings).Id);

    [Fact]
    public void A_settlement_report_is_refused_with_the_report_to_use() => Assert.Matches(
        "not supported.*All Orders report",
        Assert.Throws<SetupException>(
            () => _files.Read("settlement-id,total-amount,transaction-type,order-id,sku\n1,,Order,702-1,MUG")).Message);

    [Fact]
    public void Ids_that_a_spreadsheet_has_rounded_are_flagged()
    {
        var rows = string.Concat(Enumerable.Repeat("5E+17,2026-04-13,k,A,1,10.00\n", 3_001));

        var proof = _files.Read($"Order,Date,Customer ID,SKU,Quantity,Price\n{rows}").Proof!;

        Assert.Matches("rounded the ids in Order", Assert.Single(proof.Warnings).Text);
    }

    [Theory]
    [InlineData("2026-03-14 2026-04-15", null)]
    [InlineData("2003-04-19 2011-02-19 2019-03-14", "gap from February 2011 to March 2019. Orders before it: 2.")]
    [InlineData("1926-03-14 2026-03-15", "from 14 March 1926")]
    [InlineData("2025-01-03 2025-02-03 2025-04-03 2025-05-03 2025-03-13", "4 of 5 months")]
    public void Implausible_dates_are_flagged(string days, string? expected)
    {
        var rows = days.Split(' ').SelectMany(day => Enumerable.Repeat(day, days.Length > 50 ? 3 : 1))
            .Select((day, number) => $"{number},{day},k,MUG,1,5.00\n");

        var proof = _files.Read($"Order,Date,Customer ID,SKU,Quantity,Price\n{string.Concat(rows)}").Proof!;

        Assert.Equal("unconfirmed", proof.Verdict);
        Assert.Matches(expected ?? "^$", string.Concat(proof.Warnings.Select(warning => warning.Text)));
    }

    [Theory]
    [InlineData("\"Order,Date,SKU,Quantity,Price\"")]
    [InlineData("Order,Date,SKU,Quantity,Price")]
    public void Rows_in_one_cell_are_explained(string header) => Assert.Matches(
        "each row is in one cell",
        Assert.Throws<SetupException>(
            () => _files.Read($"{header}\n\"1,2026-03-14,MUG,1,5\"\n\"2,2026-03-14,JUG,1,6\"\n")).Message);

    [Fact]
    public void Rows_that_are_nearly_in_one_cell_are_explained() => Assert.Matches(
        "each row is in one cell",
        Assert.Throws<SetupException>(() => _files.Read(
            string.Concat(Enumerable.Repeat("\"1,2026-03-14,a,b,c,d,e,f,g,h,i,j,Mug\";\"blue,5\"\n", 3)))).Message);

    [Fact]
    public void A_question_offers_only_columns_whose_values_fit()
    {
        var file = "Order No,Date,Customer ID,SKU,Unit Price,Gift Card Sales,Blank,Zip,Wibble\n"
            + "1,2026-03-14,k,MUG,5.50,0,,90210,2\n2,2026-03-15,k,JUG,7.25,3,,10115,4\n";

        var question = Assert.Throws<SetupException>(() => _files.Read(file)).Prompts
            .Single(one => one.Id == "shop.csv:column.quantity");

        Assert.Equal(["Wibble", "none"], question.Choices);
    }

    [Theory]
    [InlineData("time", "Date")]
    [InlineData("price", "Price,Quantity")]
    [InlineData("email", "Email")]
    [InlineData("currency", "Order,SKU,Wibble")]
    public void A_field_offers_only_columns_whose_values_fit(string field, string expected)
    {
        var file = "Order,Date,Email,SKU,Quantity,Price,Blank,Wibble\nA-1x,2026-03-14,a@x.example,MUG,2,5.00,,EUR\n";

        var (reader, _) = _files.Preview([_files.Write("shop.csv", file)]);

        Assert.Equal(expected.Split(','), reader.Proposals[0].Fields.Single(one => one.Field == field).Choices);
    }

    [Fact]
    public void A_configurable_product_becomes_the_group_of_its_variants()
    {
        var history = _files.Read("""
            sku,attribute_set_code,product_type,name,price,qty,categories,configurable_variations
            CAP,Hat,configurable,Cap,9,0,Hats,"sku=CAP-R,color=Red|sku=B-CAP,color=Blue"
            CAP-R,Hat,simple,Red cap,9,3,,
            B-CAP,Hat,simple,Blue cap,9,5,,
            MUG,Home,simple,Mug,4,1,,
            """);

        Assert.Equal((2, 3), history.Catalogue.InFiles);
        Assert.Equal(
            "B-CAP CAP {Blue} Hats 5; CAP-R CAP {Red} Hats 3; MUG - - - 1",
            ShopFiles.Show(ShopFiles.Products(history), "product_id group options category stock"));
    }
}
