using Ecom.Import.Mappings;
using Ecom.Import.Reading;
using Ecom.Import.Tables;

namespace Ecom.UnitTests.Import;

/// <summary>Baskets, negative rows and repeated amounts are read under any names.</summary>
public sealed class ShapeTests : IDisposable
{
    private const string Report = """
        Date,Order #,Status,Customer type,Product(s),Items sold,Net sales
        2026-03-08 09:00,1,refunded,returning,"2× Mug, -2× Mug",'-2,'-24
        2026-03-07 09:00,2,completed,returning,"1× Lamp, 1× Mug, -1× Mug",'-1,'-12
        2026-03-06 09:00,0,refunded,returning,1× Lamp,0,'-39
        2026-03-04 11:00,2,completed,new,"1× Lamp, 1× Mug",2,51
        2026-03-03 10:00,3,completed,new,"1× Salt, Pepper and Oil",1,18
        2026-03-02 10:00,1,refunded,new,2× Mug,2,24
        """;

    private const string Titles = """
        订单编号,买家应付货款,买家应付邮费,总金额,订单创建时间,宝贝标题,宝贝种类,宝贝总数量
        1,40,0,40,2026-03-01,杯,1,2
        2,90,8,98,2026-03-02,袜，灯，杯,3,4
        3,60,0,60,2026-03-03,袜，灯,2,2
        4,30,8,38,2026-03-04,杯，袜,2,2
        """;

    private const string Repeated = """
        1,2026-03-01,MUG,1,30
        1,2026-03-01,TEE,1,30
        2,2026-03-02,MUG,1,50
        2,2026-03-02,CAP,2,50
        3,2026-03-03,TEE,1,40
        3,2026-03-03,CAP,1,40
        """;

    private readonly ShopFiles _files = new();
    private readonly List<IDisposable> _open = [];

    public void Dispose()
    {
        _open.ForEach(one => one.Dispose());
        _files.Dispose();
    }

    [Theory]
    [InlineData("Date,Order #,Status,Customer type,Product(s),Items sold,Net sales")]
    [InlineData("Datum,Objednávka #,Stav,Typ zákazníka,Produkt(y),Prodané položky,Čisté tržby")]
    public void A_negative_row_refunds_its_order_in_any_language(string header)
    {
        var names = header.Split(',');
        var (_, history) = Preview(
            header + Report[Report.IndexOf('\n')..], $"column.order={names[1]}", $"amount={names[^1]}");

        Assert.Equal("3 sales, 5 units, 93 - 75", Show(history));
        Assert.Equal(
            "0 39 -; 2 12 [{Mug 12 1}]; 1 24 [{Mug 12 2}]",
            ShopFiles.Show(ShopFiles.Events(history, "Order Refunded"), "order_id total products"));
    }

    [Theory]
    [InlineData("2026-03-01 10:01", "1 sales, 1 units, 25 - 0")]
    [InlineData("2026-03-09 10:00", "1 sales, 1 units, 30 - 5")]
    public void A_negative_line_is_a_voucher_at_the_till_and_a_refund_later(string time, string expected) =>
        Assert.Equal(expected, Show(
            _files.Read($"Order,Date,SKU,Qty,Line Total\n1,2026-03-01 10:00,MUG,1,30\n1,{time},BACK,1,-5")));

    [Theory]
    [InlineData("2× Mug, blue, 1× Tee", "3× Mug, blue")]
    [InlineData("2×\u00a0Mug, blue,\u00a01×\u00a0Tee", "3× Mug, blue")]
    [InlineData("2 x Mug, blue; 1 x Tee", "3 x Mug, blue")]
    [InlineData("2x Mug, blue ($5), 1x Tee ($20)", "3x Mug, blue ($6)")]
    [InlineData("Mug, blue x 2, Tee x 1", "Mug, blue x 3")]
    public void A_cell_of_counted_products_is_split(string basket, string single)
    {
        var history =
            _files.Read($"Order,Date,Wibble,Total\n1,2026-03-01,\"{basket}\",30\n2,2026-03-02,\"{single}\",18");

        Assert.Equal("2 sales, 6 units, 48 - 0", Show(history));
        Assert.Equal([("Mug, blue", 5), ("Tee", 1)], history.Catalogue.BestSellers);
    }

    [Fact]
    public void A_list_of_names_that_are_also_sold_alone_is_split() => Assert.Equal(
        [("Mug", 4), ("Tee", 4)],
        _files.Read("Txn;Day;Product;Total\n1;2026-03-01;Mug;5\n2;2026-03-01;Tee;9\n"
            + string.Concat(Enumerable.Range(3, 3).Select(at => $"{at};2026-03-02;Mug, Tee;14\n")))
            .Catalogue.BestSellers);

    [Fact]
    public void Each_basket_without_a_number_is_an_order() => Assert.Equal("3 sales, 5 units, 25 - 0", Show(Preview(
        "Date,Email,Cart,Total\n2026-03-01,a@x.example,2× Mug,10\n2026-03-01,a@x.example,2× Mug,10\n"
        + "2026-03-01,a@x.example,1× Cap,5").History));

    [Theory]
    [InlineData("2 x 4 timber")]
    [InlineData("2 x AA battery")]
    [InlineData("Poster 30 x 40")]
    public void A_name_with_a_size_is_one_product(string name) => Assert.Equal(
        [(name, 3)], _files.Read($"Order,Date,Item,Qty,Price\n1,2026-03-01,{name},3,5").Catalogue.BestSellers);

    [Theory]
    [InlineData("总金额", "order")]
    [InlineData("买家应付货款", "goods")]
    public void Titles_are_split_if_another_column_counts_them(string amount, string scope)
    {
        var (reader, history) = Preview(Titles, $"amount={amount}", $"amountPer={scope}", "column.shipping=买家应付邮费");
        var saved = MappingFile.Parse(MappingFile.ToJson(reader.Mappings), "saved");

        Assert.Equal("4 sales, 10 units, 220 - 0", Show(history));
        Assert.Equal(["杯", "袜", "灯"], history.Catalogue.BestSellers.Select(one => one.Name));
        Assert.Equal(history.Fingerprint, _files.Read([_files.Write("next.csv", Titles)], own: saved).Fingerprint);
    }

    [Theory]
    [InlineData("Order,Date,SKU,Qty,Amount")]
    [InlineData("Order,Date,SKU,Qty,Price")]
    [InlineData("Txn,Day,SKU,Qty,Total")]
    public void An_amount_that_the_rows_of_an_order_repeat_is_shared_by_its_units(string header)
    {
        var history = _files.Read($"{header}\n{Repeated}", ShopFiles.Answer("amountPer=order"));

        Assert.Equal("3 sales, 7 units, 120 - 0", Show(history));
        Assert.Equal(
            "[{MUG 15 1} {TEE 15 1}]", ShopFiles.Show(ShopFiles.Events(history, "Order Completed")[..1], "products"));
    }

    [Theory]
    [InlineData("order", 30)]
    [InlineData("line", 60)]
    public void The_answer_to_what_an_amount_is_for_needs_no_other_answer(string scope, int revenue)
    {
        var (reader, history) = Preview(
            "Order,Date,SKU,Qty,Total\n1,2026-03-01,MUG,1,30\n1,2026-03-01,TEE,1,30", $"amountPer={scope}");

        Assert.Equal($"1 sales, 2 units, {revenue} - 0", Show(history));
        Assert.Equal(scope, reader.Proposals[0].Step.Single(one => one.Label == "The amount is for").Value);
    }

    [Fact]
    public void Only_a_file_that_is_no_known_export_has_the_step()
    {
        var (reader, history) = Preview($"Order,Date,SKU,Qty,Amount\n{Repeated}");
        var sample = ReadingSample.Create(history, text => text);

        Assert.Empty(Preview(Report).Reader.Proposals[0].Step);
        Assert.Equal(
            ["Order", "Date", "SKU", "Qty", "Amount", "order", "none", "none"],
            reader.Proposals[0].Step.Where(one => !one.IsOptional).Select(one => one.Value));
        Assert.Equal(["1", "2", "3"], sample.Orders.Select(order => order.Id));
        Assert.Equal(new SampleLine("CAP", 3, null), sample.BestSellers[0]);
    }

    [Fact]
    public void The_step_corrects_a_saved_mapping()
    {
        var file = _files.Write("shop.csv", "Txn,Day,SKU,Qty,Price\n1,2026-03-01,MUG,2,30");
        var saved = MappingFile.Parse(MappingFile.ToJson(Preview(File.ReadAllText(file)).Reader.Mappings), "saved");
        var answers = new Dictionary<string, string> { ["amount"] = "Price", ["amountPer"] = "line" };

        Assert.Equal("1 sales, 2 units, 60 - 0", Show(_files.Read([file], own: saved)));
        Assert.Equal("1 sales, 2 units, 30 - 0", Show(_files.Read([file], new() { Answers = answers }, saved)));
    }

    [Fact]
    public void The_variants_of_Wix_have_their_products_price_with_surcharge_and_discount() => Assert.Equal(
        "B3 - 20 -; Dress - M D1 95 0; Dress - S D1 90 2; Scarf - 25 4",
        ShopFiles.Show(ShopFiles.Products(_files.Read("""
            handleId,fieldType,name,sku,price,surcharge,discountMode,discountValue,inventory,productOptionDescription1
            p1,Product,Dress,D1,180.0,,PERCENT,50.0,InStock,S;M
            p1,Variant,,D1,,,,,2,S
            p1,Variant,,D1,,10.0,,,OutOfStock,M
            p2,Product,Belt,B3,40.0,,PERCENT,50.0,InStock,
            p3,Product,Scarf,,30.0,,AMOUNT,5.0,4,Red;Blue
            """)), "product_id group price stock"));

    [Fact]
    public void A_product_without_a_code_is_known_by_its_name_and_a_shared_code_is_reported()
    {
        var history = _files.Read("SKU,Name,Price\n,Mug,5\nT,Tee,9\nT,Cap,7");

        Assert.Equal("Mug; T-Cap; T-Tee", ShopFiles.Show(ShopFiles.Products(history), "product_id"));
        Assert.Equal(["T"], history.Catalogue.SharedIds);
    }

    [Theory]
    [InlineData("UTC", 17)]
    [InlineData("Europe/Dublin", 21)]
    public void IST_is_the_time_of_India_outside_Ireland(string zone, int hour)
    {
        var own = TimeZoneInfo.FindSystemTimeZoneById(zone);

        Assert.True(DateFormat.DayFirst.TryRead("Sun, 18 Jul, 2021, 10:38 pm IST", own, out var at));
        Assert.Equal(hour, at.UtcDateTime.Hour);
    }

    private static string Show(History history) => ShopFiles.Report(history) is { Sums: { } sums, Rejected: 0 } report
        ? $"{report.Sales} sales, {sums.Units:0.##} units, {report.Revenue:0.##} - {report.Refunded:0.##}"
        : string.Join("; ", history.Rejected.Reasons.Keys);

    private (HistoryReader Reader, History History) Preview(string text, params string[] answers)
    {
        var given = answers.Select(answer => answer.Split('=')).ToDictionary(parts => parts[0], parts => parts[1]);
        var reader = new HistoryReader(new ReadOptions { Answers = given });
        var file = ByteSource.FromFile(_files.Write("shop.csv", text));
        var history = reader.Preview([file], [], _ => { }, () => default, ShopFiles.Now);
        _open.AddRange([history, reader]);
        return (reader, history);
    }
}
