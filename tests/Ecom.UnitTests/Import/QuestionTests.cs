using Ecom.Import.Mappings;
using Ecom.Import.Reading;

namespace Ecom.UnitTests.Import;

/// <summary>
/// What decides the money is stated by the file or asked, and every answer takes effect or is refused.
/// </summary>
public sealed class QuestionTests : IDisposable
{
    private readonly ShopFiles _files = new();

    public void Dispose() => _files.Dispose();

    // Each case has two sales of one mug or more. The columns follow "Order,Date,SKU,Qty".
    [Fact]
    public void A_column_that_was_empty_when_its_mapping_was_saved_is_read_in_the_next_file()
    {
        const string Header = "Order,Date,Customer ID,SKU,Unit price,Cancelled at\n";
        var saved = _files.Preview([_files.Write("a.csv", Header + "1,2026-03-01,,MUG,5.00,\n")]).Reader.Mappings;
        var next = _files.Write("b.csv", Header + "2,2026-03-02,k,MUG,5.00,\n3,2026-03-02,k,MUG,5.00,2026-03-03\n");

        var orders = ShopFiles.Events(_files.Read([next], own: [.. saved]), "Order Completed");

        Assert.Equal("2 k", ShopFiles.Show(orders, "order_id userId"));
    }

    [Fact]
    public void Equal_rows_without_order_or_buyer_each_have_their_shipping()
    {
        var history = _files.Read("Date,SKU,Qty,Price,Shipping\n2026-03-02,MUG,1,10,4\n2026-03-02,MUG,1,10,4\n");

        Assert.Equal(8, ShopFiles.Report(history).Sums!.Shipping);
    }

    [Fact]
    public void The_subtotals_of_a_grouped_report_raise_no_question()
    {
        var (reader, history) = _files.Preview([_files.Write("sales.csv", """
            Type,Date,Order,Item,Qty,Unit price,Amount
            Mugs,,,,,,
            Invoice,2026-03-01,1,Mug,2,10.00,20.00
            Invoice,2026-03-01,1,Freight,1,5.00,5.00
            Total Mugs,,,,3,,25.00
            """)]);

        Assert.Empty(Ids(reader));
        Assert.Equal(20, ShopFiles.Report(history).Revenue);
    }

    [Theory]
    [InlineData("19%", "7%")]
    [InlineData("19", "7")]
    [InlineData("0.19", "0.07")]
    public void A_rate_of_tax_is_sent_with_the_answer_whether_it_is_on_top(string one, string other)
    {
        string[] rows = [$"1,10,{one}", $"1,5,{other}"];

        var open = Preview("Unit Price,Band", rows[0], rows[1], "role.Band=taxRate").Reader;
        var history = Preview("Unit Price,Band", rows[0], rows[1], "role.Band=taxRate", "tax=added").History;

        Assert.Equal(["shop.csv:tax"], Ids(open));
        Assert.Equal(
            "False [{MUG 10 1 0.19}]; False [{MUG 5 1 0.07}]",
            ShopFiles.Show(ShopFiles.Events(history), "taxes_included products"));
    }

    [Fact]
    public void One_word_among_equal_prices_rejects_only_its_row()
    {
        var rows = Enumerable.Range(1, 20).Select(row => $"{row},2026-03-01,MUG,{(row < 20 ? "5.00" : "five")}\n");

        var report = ShopFiles.Report(_files.Read($"Order,Date,SKU,Unit price\n{string.Concat(rows)}"));

        Assert.Equal((95m, 1), (report.Revenue, report.Rejected));
    }

    [Theory]
    [InlineData("Unit Price", "2,10", "1,5", 25)]
    [InlineData("Line Total", "2,10", "1,5", 15)]
    [InlineData("Price", "1,10", "1,5", 15)]
    [InlineData("Price,Total", "2,10,20", "1,5,5", 25)]
    [InlineData("Unit Price,Discount,Total", "2,10,25,15", "1,5,0,5", 20)]
    [InlineData("Unit Price,Discount,Total", "2,10,4,16", "1,5,0,5", 21)]
    [InlineData("Unit Price,Tax,Total", "2,10,2,22", "1,5,0.5,5.5", 27.5)]
    [InlineData("Unit Price,Tax,Order Total", "2,10,2,20", "1,5,0.5,5", 25)]
    [InlineData("Unit Price,Tax,Discount,Refund Amount", "2,10,0,0,", "1,5,0,0,", 25)]
    [InlineData("Unit Price,Weight,Payment method,Till ID", "2,10,0.4,Cash,1", "1,5,0.4,,2", 25)]
    public void Nothing_is_asked_that_the_file_states_or_that_changes_no_figure(
        string header, string one, string other, decimal total)
    {
        var (reader, history) = Preview(header, one, other);

        Assert.Empty(reader.OpenQuestions);
        Assert.Equal(total, ShopFiles.Report(history).Sums!.Total);
    }

    [Theory]
    [InlineData("Price", "2,10", "1,5", "amountPer=unit", 25)]
    [InlineData("Price", "2,10", "1,5", "amountPer=line", 15)]
    [InlineData("Unit Price,Tax", "2,10,2", "1,5,1", "tax=added", 28)]
    [InlineData("Unit Price,Tax", "2,10,2", "1,5,1", "tax=included", 25)]
    [InlineData("Unit Price,Tax,Subtotal", "2,10,2,20", "1,5,1,5", "tax=added", 28)]
    [InlineData("Unit Price,Discount", "2,10,10", "1,5,0", "discount=percent", 23)]
    [InlineData("Unit Price,Discount", "2,10,10", "1,5,0", "discount=line-amount", 15)]
    [InlineData("Unit Price,Discount,List Price", "2,10,4,12", "1,5,0,5", "discount=line-amount", 21)]
    [InlineData("Unit Price,Discount,Subtotal", "2,10,4,20", "1,5,0,5", "discount=included", 25)]
    [InlineData("Unit Price,Line Total", "2,10,18", "1,5,0", "amount=Line Total", 18)]
    [InlineData("Unit Price,Status", "2,10,paid", "1,5,peruttu", "status.peruttu=none", 20)]
    [InlineData("Unit Price,Status,Payment Status", "2,10,sent,paid", "1,5,peruttu,paid", "status.peruttu=none", 20)]
    [InlineData("Unit Price,Tila", "2,10,", "1,5,peruttu", "unread=none", 25)]
    [InlineData("Unit Price,Tila", "2,10,paid", "1,5,cancelled", "column.status=Tila", 20)]
    [InlineData("Unit Price,Donation", "2,10,3", "1,5,", "unread=none", 25)]
    public void Anything_else_is_one_question_without_a_suggestion(
        string header, string one, string other, string answer, decimal total)
    {
        var question = Assert.Single(Preview(header, one, other).Reader.OpenQuestions);
        var (reader, history) = Preview(header, one, other, answer);
        var (again, next) = _files.Preview([Write(header, one, other)], own: Save(reader));

        Assert.Equal(($"shop.csv:{answer.Split('=')[0]}", null), (question.Id, question.Suggested));
        Assert.Empty(reader.OpenQuestions.Concat(again.OpenQuestions));
        Assert.Equal((total, history.Fingerprint), (ShopFiles.Report(history).Sums!.Total, next.Fingerprint));
    }

    [Theory]
    [InlineData("2,10", "1,10", new string[0])]
    [InlineData("2,20", "1,10", new[] { "own.csv:amountPer" })]
    public void The_names_of_Ecoms_fields_state_a_unit_price_unless_it_grows_with_the_quantity(
        string one, string other, string[] open)
    {
        var file = _files.Write(
            "own.csv", $"order,date,sku,quantity,price\n1,2026-03-14,MUG,{one}\n2,2026-03-15,MUG,{other}");

        Assert.Equal(open, Ids(_files.Preview([file]).Reader));
    }

    [Theory]
    [InlineData("Price", "1,10", "2,10", "amountPer")]
    [InlineData("Unit Price,Tax", "2,10,0", "2,10,2", "tax")]
    [InlineData("Unit Price,Discount", "2,10,", "2,10,2", "discount")]
    [InlineData("Unit Price,Wibble", "2,10,", "2,10,2.50", "unread")]
    [InlineData("Unit Price,Status", "2,10,paid", "2,10,peruttu", "status.peruttu")]
    public void What_first_matters_far_down_the_file_or_in_the_next_one_is_still_asked(
        string header, string usual, string late, string id)
    {
        var saved = Save(Preview(header, usual, usual).Reader);
        var rows = Enumerable.Range(1, 3100).Select(at => $"{at},2026-03-14,MUG,{(at < 3100 ? usual : late)}\n");
        var large = _files.Write("large.csv", $"Order,Date,SKU,Qty,{header}\n{string.Concat(rows)}");

        Assert.Equal([$"large.csv:{id}"], Ids(_files.Preview([large]).Reader));
        Assert.Equal([$"shop.csv:{id}"], Ids(_files.Preview([Write(header, usual, late)], own: saved).Reader));
    }

    [Fact]
    public void An_unread_column_that_matters_is_asked_for_its_meaning()
    {
        Assert.Equal(["shop.csv:role.Rahti"],
            Ids(Preview("Unit Price,Rahti", "2,10,4.90", "1,5,", "unread=Rahti").Reader));

        var (reader, history) = Preview("Unit Price,Rahti", "2,10,4.90", "1,5,", "unread=Rahti", "role.Rahti=shipping");

        Assert.Equal((0, 4.90m), (reader.OpenQuestions.Count, ShopFiles.Report(history).Sums!.Shipping));
    }

    [Fact]
    public void One_answer_covers_the_other_statuses_of_this_file_but_not_a_new_one()
    {
        const string Header = "Unit Price,Status";

        var (reader, history) = Preview(Header, "2,10,valmis", "1,5,peruttu", "status.peruttu=none", "status.*=sale");
        var next = _files.Preview([Write(Header, "2,10,valmis", "1,5,palautettu")], own: Save(reader)).Reader;

        Assert.Equal((0, 20m), (reader.OpenQuestions.Count, ShopFiles.Report(history).Revenue));
        Assert.Equal(["shop.csv:status.palautettu"], Ids(next));
    }

    [Theory]
    [InlineData("amountPer=order", "amountPer")]
    [InlineData("amountPer=goods", "amountPer")]
    [InlineData("discount=order-amount", "discount")]
    [InlineData("discount=share", "discount")]
    public void A_choice_that_the_rows_contradict_is_asked_again(string answer, string id)
    {
        var file = _files.Write("shop.csv", "Order,Date,SKU,Amount,Discount\n7,2026-03-14,A,10,2\n7,2026-03-14,B,5,3");

        var question = _files.Preview([file], ShopFiles.Answer(answer)).Reader.OpenQuestions[0];

        Assert.Equal($"shop.csv:{id}", question.Id);
        Assert.DoesNotContain(answer.Split('=')[1], question.Choices);
    }

    [Fact]
    public void An_order_whose_total_differs_between_its_rows_is_rejected_beyond_the_sample()
    {
        var rows = string.Concat(Enumerable.Range(1, 3100).Select(at => $"{at},2026-03-14,A,10\n"));

        var history = _files.Read($"Order,Date,SKU,Order Total\n{rows}1,2026-03-14,B,5");

        Assert.Equal(["the total differs between the rows of the order"], history.Rejected.Reasons.Keys);
    }

    [Theory]
    [InlineData("status.Pendng=sale")]
    [InlineData("discount=percent")]
    [InlineData("tax=added")]
    [InlineData("role.Wibble=tax")]
    [InlineData("column.stock=Qty")]
    [InlineData("other.csv:amountPer=line")]
    [InlineData("amuontPer=line")]
    public void An_answer_that_cannot_take_effect_is_refused_until_it_is_withdrawn(string answer)
    {
        var question =
            Assert.Single(Preview("Unit Price,Status", "2,10,paid", "1,5,pending", answer).Reader.OpenQuestions);

        Assert.Contains($"{answer} cannot take effect", question.Text);
        Assert.Empty(
            Preview("Unit Price,Status", "2,10,paid", "1,5,pending", $"{question.Id}=withdraw").Reader.OpenQuestions);
    }

    [Theory]
    [InlineData("discount=line-amount", 26)]
    [InlineData("discount=order-amount", 28)]
    public void A_column_that_is_named_as_a_discount_and_repeated_is_asked_for_its_scope(string answer, int revenue)
    {
        string[] file =
            [_files.Write("shop.csv", "Order,Date,SKU,Unit Price,Ale\n1,2026-03-14,A,10,2\n1,2026-03-14,B,20,2")];

        Assert.Equal(["shop.csv:discount"], Ids(_files.Preview(file, ShopFiles.Answer("role.Ale=discount")).Reader));
        Assert.Equal(revenue,
            ShopFiles.Report(_files.Read(file, ShopFiles.Answer("role.Ale=discount", answer))).Revenue);
    }

    [Fact]
    public void Surcharges_among_discounts_are_not_taken_off() => Assert.Equal(
        ["included"], Assert.Single(Preview("Unit Price,Discount", "2,10,-2", "1,5,1").Reader.OpenQuestions).Choices);

    [Fact]
    public void A_column_that_mostly_repeats_the_amount_is_shown_where_it_differs()
    {
        var rows = Enumerable.Range(1, 50).Select(at => $"{at},2026-03-14,A,10,{(at < 50 ? 10 : 9)}\n");

        var (reader, _) =
            _files.Preview([_files.Write("shop.csv", $"Order,Date,SKU,Line Total,Wibble\n{string.Concat(rows)}")]);

        Assert.Contains("9 where that is 10", Assert.Single(reader.OpenQuestions).Labels["Wibble"]);
    }

    [Theory]
    [InlineData("1,2026-03-14,A,0,-20", 100, 20, 0)]
    [InlineData("2,2026-03-14,A,0,20", 100, 0, 1)]
    [InlineData("2,2026-03-14,,1,20", 120, 0, 0)]
    public void An_amount_without_goods_is_never_lost(string row, int revenue, int refunded, int rejected)
    {
        var report = ShopFiles.Report(_files.Read($"Order,Date,SKU,Qty,Line Total\n1,2026-03-14,A,1,100\n{row}"));

        Assert.Equal((revenue, refunded, rejected), (report.Revenue, report.Refunded, report.Rejected));
    }

    [Fact]
    public void A_date_that_is_part_of_the_order_number_is_still_the_date() =>
        Assert.Equal(2, ShopFiles.Report(_files.Read(
        "Order,Date,SKU,Unit Price\n1,2026-03-14,A,10\n1,2026-03-15,A,10",
            ShopFiles.Answer("column.order=Date + Order"))).Sales);

    [Fact]
    public void A_row_of_titles_that_span_columns_is_not_the_header() => Assert.Equal(10, ShopFiles.Report(
        _files.Read("Basics,Basics,Basics,Basics,Money\nOrder,Date,SKU,Qty,Unit Price\n1,2026-03-14,A,1,10")).Revenue);

    [Fact]
    public void A_name_is_accepted_however_its_accents_are_composed()
    {
        var (reader, history) = Preview("Gia\u0301 u\u031bu đa\u0303i", "2,10", "1,5", "amount=Giá ưu đãi",
            "amountPer=unit");

        Assert.Equal((0, 25m), (reader.OpenQuestions.Count, ShopFiles.Report(history).Revenue));
    }

    [Fact]
    public void A_mapping_like_the_common_one_asks_about_its_tax()
    {
        var own = MappingFile.Parse("""{"name":"s","holds":"orders","like":"orders","fields":{"price":"Each"}}""", "");

        Assert.Equal(["shop.csv:tax"], Ids(_files.Preview([Write("Each,Tax", "2,10,2", "1,5,1")], own: own).Reader));
    }

    [Fact]
    public void An_order_from_the_future_is_announced_and_counts_for_nothing()
    {
        var history = _files.Read("Order,Date,SKU,Unit Price\n1,2026-03-14,A,10\n2,2062-03-14,A,5");

        Assert.Equal(10, ShopFiles.Report(history).Revenue);
        Assert.Equal(["time '2062-03-14' is in the future"], history.Rejected.Reasons.Keys);
    }

    private static IEnumerable<string> Ids(HistoryReader reader) => reader.OpenQuestions.Select(one => one.Id);

    private static IReadOnlyList<Mapping> Save(HistoryReader reader) =>
        MappingFile.Parse(MappingFile.ToJson(reader.Mappings), "saved");

    private string Write(string header, string one, string other) => _files.Write(
        "shop.csv", $"Order,Date,SKU,Qty,{header}\n1,2026-03-14,MUG,{one}\n2,2026-03-15,MUG,{other}\n");

    private (HistoryReader Reader, History History) Preview(
        string header, string one, string other, params string[] answers) =>
        _files.Preview([Write(header, one, other)], ShopFiles.Answer(answers));
}
