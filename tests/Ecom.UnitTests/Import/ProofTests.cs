using Ecom.Import.Mappings;
using Ecom.Import.Reading;

namespace Ecom.UnitTests.Import;

/// <summary>A file's own arithmetic confirms a right reading, and its warnings lead away from a wrong one.</summary>
public sealed class ProofTests : IDisposable
{
    private const string Marketplace = """
        Sale Date,Order ID,Number of Items,Order Value,Discount Amount,Delivery,Sales tax,Order total
        04/13/26,71,1,19.00,0,4.00,0,23.00
        04/14/26,72,3,57.00,5.70,7.25,0,58.55
        04/15/26,73,1,23.00,0,4.50,0,29.31
        """;

    private const string CountWithoutName = """
        orderID,userID,goodsID,price,num,orderAmount,payment,orderTime
        B1,k1,G1,310,3,930,800,2026-04-13
        B2,k2,G2,145,2,290,290,2026-04-14
        B3,k3,G1,310,1,310,310,2026-04-15
        """;

    private const string LineAmount = """
        Order,Date,Customer ID,SKU,Quantity,Price,Shipping Cost,Sum with carriage
        1,2026-04-13,k,A,1,110,0,110
        2,2026-04-14,k,B,2,430,25,455
        3,2026-04-15,k,C,1,170,30,200
        """;

    private const string TwoDiscounts = """
        Order,Date,Customer ID,SKU,Quantity,Price,Seller discount,Platform discount,Order Total
        1,2026-04-13,k,A,1,50.00,3.10,1.25,45.65
        2,2026-04-14,k,B,2,21.00,0,4.40,37.60
        3,2026-04-15,k,C,1,17.00,2.20,0,14.80
        """;

    private const string CancelledRow = """
        Order,Date,Customer ID,SKU,Quantity,Price,Transaction Type
        1,2026-04-13,k,A,2,10.00,Shipment
        2,2026-04-14,k,B,1,7.00,Cancel
        """;

    private const string RowNumber = """
        Order ID,Ticket,Date,Customer ID,SKU,Quantity,Price
        1,T-8,2026-04-13,k,A,1,10.00
        2,T-8,2026-04-13,k,B,1,7.00
        3,T-9,2026-04-14,k,B,1,7.00
        """;

    // Each has a quantity, a price, a line total, a discount, shipping, tax, a subtotal and a total.
    private const string Rows = """
        1,2026-04-13,A,2,12.50,25.00,5.00,4.90,11.80,59.00,75.70
        1,2026-04-13,B,1,39.00,39.00,5.00,4.90,11.80,59.00,75.70
        2,2026-04-14,A,3,12.50,37.50,0,4.90,7.50,37.50,49.90
        3,2026-04-15,C,1,80.25,80.25,8.00,0,14.45,72.25,86.70
        4,2026-04-16,B,4,39.00,156.00,0,6.50,31.20,156.00,193.70
        """;

    private readonly ShopFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData(Marketplace, "3 sales, 5 units: 99 - 5.7 + 15.75 + 0 + 1.81 = 110.86")]
    [InlineData(CountWithoutName, "3 sales, 6 units: 1530 - 130 + 0 + 0 + 0 = 1400")]
    [InlineData(LineAmount, "3 sales, 4 units: 710 - 0 + 55 + 0 + 0 = 765")]
    [InlineData(TwoDiscounts, "3 sales, 4 units: 109 - 10.95 + 0 + 0 + 0 = 98.05")]
    [InlineData(CancelledRow, "1 sales, 2 units: 20 - 0 + 0 + 0 + 0 = 20")]
    [InlineData(RowNumber, "2 sales, 3 units: 24 - 0 + 0 + 0 + 0 = 24")]
    public void The_suggested_answers_correct_a_wrong_reading(string file, string expected)
    {
        var answers = new Dictionary<string, string>();
        if (file is CountWithoutName or TwoDiscounts)
        {
            answers = Assert.Throws<SetupException>(() => _files.Read(file)).Prompts
                .ToDictionary(question => question.Id, question => question.Suggested!);
        }

        var history = _files.Read(file, new ReadOptions { Answers = answers });
        Assert.NotEqual(expected, Show(history));

        while (history.Proof!.Warnings.Where(one => one.Suggested is not null).ToList() is [_, ..] warnings)
        {
            warnings.ForEach(warning => answers.Add(warning.Id, warning.Suggested!));
            history = _files.Read(file, new ReadOptions { Answers = answers });
        }

        Assert.Equal(expected, Show(history));
    }

    [Theory]
    [InlineData("Qty,Price,Line Total,Discount,Shipping,Tax,Subtotal,Total", "")]
    [InlineData("Qty,Price,Line Total,Discount,Shipping,Tax,Subtotal,Total", "price subtotal")]
    [InlineData("Qty,Price,Line Total,Discount,Shipping,Tax,Subtotal,Total", "linePrice subtotal total")]
    [InlineData("xa,xb,xc,xd,xe,xf,xg,xh", "")]
    [InlineData("xa,xb,xc,xd,xe,xf,xg,xh", "linePrice subtotal")]
    [InlineData("xa,xb,xc,xd,xe,xf,xg,xh", "price subtotal total")]
    [Trait("Category", "Slow")]
    public void Every_swap_or_shift_of_columns_that_changes_a_figure_is_caught(string header, string unread)
    {
        string[] fields = ["quantity", "price", "linePrice", "discount", "shipping", "tax", "subtotal", "total"];
        var (names, path) = (header.Split(','), _files.Write("shop.csv", $"order,time,product,{header}\n{Rows}"));
        var right = Read(names);
        Assert.Equal(("confirmed", 0), (right.Proof!.Verdict, right.Proof.Warnings.Count));
        Assert.Equal("4 sales, 11 units: 337.75 - 13 + 16.3 + 64.95 + 0 = 406", Show(right));
        var swaps =
            from one in names
            from other in names.TakeWhile(name => name != one)
            select Array.ConvertAll(names, name => name == one ? other : name == other ? one : name);
        var shifts = Enumerable.Range(1, names.Length - 1).Select(by => (string[])[.. names[by..], .. names[..by]]);

        var changed = swaps.Concat(shifts)
            .Select(columns => (Columns: string.Join(',', columns), History: Read(columns)))
            .Where(one => Show(one.History) != Show(right)
                || ShopFiles.Report(one.History).Revenue != ShopFiles.Report(right).Revenue).ToArray();

        Assert.InRange(changed.Length, 25, 35);
        Assert.Empty(changed.Where(one => one.History.Proof!.Warnings is []).Select(one => one.Columns));

        History Read(string[] columns)
        {
            string[] keys = ["order", "time", "product"];
            var read = fields.Zip(columns).ExceptBy(unread.Split(' '), one => one.First).Concat(keys.Zip(keys))
                .ToDictionary(one => one.First, one => new Columns([one.Second]));
            return _files.Read([path], own: [new Mapping { Name = "own", Holds = RecordKind.Orders, Fields = read }]);
        }
    }

    [Theory]
    [InlineData("Sum with carriage", "12.00", "99,2026-04-14,k,B,2,14.00,2.00,16.00", "role.Price")]
    [InlineData("Void?", "FALSE", "99,2026-04-14,k,B,1,14.00,2.00,TRUE", "role.Void?")]
    [InlineData("Wibble,Paid", "0,12.00", "99,2026-04-14,k,B,1,90.00,2.00,50,42.00", "role.Wibble")]
    public void One_row_in_a_hundred_can_disprove_a_reading(string header, string usual, string last, string expected)
    {
        var rows = Enumerable.Range(0, 99).Select(order => $"{order},2026-04-13,k,A,1,10.00,2.00,{usual}\n");

        var history = _files.Read(
            $"Order,Date,Customer ID,SKU,Quantity,Price,Shipping Cost,{header}\n{string.Concat(rows)}{last}");

        Assert.Equal($"shop.csv:{expected}", Assert.Single(history.Proof!.Warnings).Id);
    }

    [Theory]
    [InlineData("Quantity,Amount", "3,30.00", "4,44.00", "role.Amount")]
    [InlineData("SKU,Quantity,Price", "A,0,5.00", "B,0,7.00", "totals")]
    [InlineData("SKU,Quantity,Price,Shown", "A,1,238,238 Kč", "B,1,99,99 Kč", "symbol")]
    [InlineData("SKU,Quantity,Price", "A,1,5.00", "B (Voided),1,0", "free")]
    [InlineData("SKU,Quantity,Price,Wibble", "A,1,5.00,completed", "B,1,7.00,wobbled", "role.Wibble")]
    public void Ignored_units_currencies_and_states_are_flagged(
        string header, string one, string other, string expected)
    {
        var rows = Enumerable.Range(13, 10).Select(day => $"{day},2026-04-{day},k,{(day % 2 == 0 ? one : other)}\n");

        var proof = _files.Read($"Order,Date,Customer ID,{header}\n{string.Concat(rows)}").Proof!;

        Assert.Equal($"shop.csv:{expected}", Assert.Single(proof.Warnings).Id);
    }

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
    [InlineData("2026-03-14 2062-03-15", "to 15 March 2062")]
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
    public void A_question_offers_only_columns_whose_values_fit()
    {
        var file = "Order No,Date,Customer ID,SKU,Unit Price,Gift Card Sales,Blank,Zip,Wibble\n"
            + "1,2026-03-14,k,MUG,5.50,0,,90210,2\n2,2026-03-15,k,JUG,7.25,3,,10115,4\n";

        var question = Assert.Throws<SetupException>(() => _files.Read(file)).Prompts
            .Single(one => one.Id == "shop.csv:column.quantity");

        Assert.Equal(["Wibble", "none"], question.Choices);
    }

    [Theory]
    [InlineData(Marketplace, "Delivery", "shipping discount tax includedTax fee keep")]
    [InlineData(CancelledRow, "Transaction Type", "cancelled status keep")]
    [InlineData(LineAmount, "Price", "linePrice subtotal total none keep")]
    public void A_warning_offers_only_roles_that_the_values_allow(string file, string column, string expected) =>
        Assert.Equal(
            expected.Split(' '),
            _files.Read(file).Proof!.Warnings.Single(one => one.Id == $"shop.csv:role.{column}").Choices);

    [Theory]
    [InlineData("time", "Date")]
    [InlineData("price", "Quantity,Price")]
    [InlineData("email", "Email")]
    [InlineData("currency", "Wibble")]
    [InlineData("product", "Order,SKU,Quantity")]
    public void A_field_offers_only_columns_whose_values_fit(string field, string expected)
    {
        using var reader = new HistoryReader(new ReadOptions());
        var file = "Order,Date,Email,SKU,Quantity,Price,Blank,Wibble\nA-1x,2026-03-14,a@x.example,MUG,2,5.00,,EUR\n";

        reader.Read([_files.Write("shop.csv", file)], [], _ => { });

        Assert.Equal(expected.Split(','), reader.Proposals[0].Fields.Single(one => one.Field == field).Choices);
    }

    [Theory]
    [InlineData("Order,Date,SKU,Quantity,Price,Status", "orders")]
    [InlineData("amazon-order-id,purchase-date,sku,quantity,item-price,order-status", "amazon-orders")]
    public void An_unknown_status_can_be_explained_whatever_the_first_guess_was(string header, string preset)
    {
        var file = $"{header}\n1,2026-03-14,MUG,1,5.00,Shipped\n2,2026-03-15,MUG,1,5.00,Engraving\n";
        var first = _files.Read(file);
        var answers = new Dictionary<string, string> { [Assert.Single(first.Proof!.Warnings).Id] = "sale" };

        var second = _files.Read(file, new ReadOptions { Answers = answers });

        Assert.Equal((preset, 1), (first.Tables[0].Mapping.Name, ShopFiles.Report(first).Sales));
        Assert.Equal((2, 0), (ShopFiles.Report(second).Sales, second.Proof!.Warnings.Count));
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

    private static string Show(History history) => ShopFiles.Report(history) is { Sums: { } sums } report
        ? $"{report.Sales} sales, {sums.Units:0.##} units: {sums.Goods:0.##} - {sums.Discounts:0.##}"
            + $" + {sums.Shipping:0.##} + {sums.Tax:0.##} + {sums.Unexplained:0.##} = {sums.Total:0.##}"
        : "";
}
