using System.Text.Json;
using Ecom.Analytics.Sales;
using Ecom.Cli.Verify;
using Ecom.Contracts.Orders;
using Ecom.Ingestion.Connectors;
using Ecom.Ingestion.Envelopes;
using Ecom.Ingestion.Orders;
using Ecom.Ledger;
using Ecom.UnitTests.Ingestion;
using static Ecom.UnitTests.Ledgers.Reports;

namespace Ecom.UnitTests.Ledgers;

/// <summary>A Shopify order has a bag for 100 and boots for 200, with 8% tax on top.</summary>
public sealed class StatedEntryTests
{
    private const string Money = "adjustment", Edit = "order_edit";
    private const string Sold = "1 BAG 1 0 10000 800; 1 BOOT 1 0 20000 1600";
    private const string Bag = "'products':[{'product_id':'BAG','price':100}]";
    private const string BagSale = "{'product_id':'BAG','quantity':1,'net':100}";

    private static readonly Row[] _sale =
        [new(1, "order", "order", "BAG", 1, 108, 8), new(1, "order", "order", "BOOT", 1, 216, 16)];

    private static readonly Dictionary<string, (Row[] Records, string Ledger)> _cases = new()
    {
        ["the money follows a return"] = (
            [
                new(3, "refund", "return", "BAG", -1, -108, -8), new(3, "refund", "return", Money, 0, 108),
                new(4, "refund", "return", Money, 0, -108),
            ],
            "3  0 0 10800 0; 3 BAG -1 0 -10000 -800; 4  0 0 -10800 0"),
        ["an item is taken off a return"] = (
            [new(3, "return", "return", "BAG", -1, -108, -8), new(4, "return", "order", "BAG", 1, 108, 8)],
            "3 BAG -1 0 -10000 -800; 4 BAG 1 0 10000 800"),
        ["a return has a fee"] = (
            [new(3, "return", "return", "BOOT", -1, -216, -16), new(3, "return", "order", "fee", 0, 28)],
            "3 BOOT -1 0 -20000 -1600; 3 fee 0 0 2800 0"),
        ["an edit adds a discount"] = ([new(3, Edit, "update", "BOOT", 0, -54, -4)], "3 BOOT 0 5000 -5000 -400"),
        ["a refund fails"] = (
            [new(3, "refund", "return", Money, 0, -20), new(5, "refund", "return", Money, 0, 20)],
            "3  0 0 -2000 0; 5  0 0 2000 0"),
    };

    public static TheoryData<string> Cases => [.. _cases.Keys];

    [Theory]
    [MemberData(nameof(Cases))]
    public void Each_sales_record_is_one_entry(string name) =>
        Assert.Equal($"{Sold}; {_cases[name].Ledger}", Show(Pull([.. _sale, .. _cases[name].Records])));

    [Fact]
    public void Each_day_has_the_sum_of_its_records_in_any_order_of_arrival()
    {
        var random = new Random(5);
        for (var round = 0; round < 60; round++)
        {
            Row[] records = [.. _sale, .. Enumerable.Range(0, random.Next(1, 6)).SelectMany(_ => Draw(random))];
            var isCancelled = random.Next(4) == 0;
            var days = records.Select(one => one.Day).Distinct().ToArray();
            ReadEvent[] reports =
            [
                .. days.SelectMany(day =>
                    Pull([.. records.Where(one => one.Day <= day)], isCancelled && day == days.Max())),
                .. Map(Vendor.Shopify, ToOrder(_sale, day: 1, isCancelled: false, hasRecords: false)),
            ];
            random.Shuffle(reports);
            var messages = Publish(reports);
            random.Shuffle(messages);

            var stored = new OrderRecord();
            Array.ForEach(messages, stored.Apply);

            Assert.Equal(
                SumByDay(records.Select(one => (one.Day, one.Total * 100L))),
                SumByDay(stored.GetSales("1").Select(sale => (sale.At.Day, sale.Entries.SumTotalSales()))));
        }
    }

    [Fact]
    public void Entries_correct_a_stored_order_and_its_refund_counts_once()
    {
        var refund = Event("Refunded", 3, "'refund_id':'r','reported_by':'sales-agreements','total':54");
        var more = Event("Refunded", 5, "'refund_id':'s','reported_by':'stripe','total':64");
        var stored = Map(Vendor.Shopify, ToOrder(_sale, day: 3, isCancelled: false, hasRecords: false));
        var pulled = Pull([.. _sale, new(3, Edit, "update", "BOOT", 0, -54, -4)], paidBack: 54);

        Assert.Equal($"{Sold}; 3 BOOT 0 5000 -5000 -400", Show([.. stored, refund, .. pulled]));
        Assert.Equal(32400 - 5400 - 1000, Apply([.. pulled, more]).SumTotalSales());
    }

    [Fact]
    public void An_export_does_not_replace_entries_and_a_changed_version_does()
    {
        var pulled = Pull([.. _sale, new(3, Edit, "update", "BOOT", 0, -54, -4)]);
        var export = Event("Completed", 1, $"'updated_at':'{Day(9)}',{Bag}");
        var live = export with { Message = (OrderPlaced)export.Message! with { Backfill = false } };

        Assert.Equal(Show(pulled), Show([.. pulled, export]));
        Assert.Equal(Show(pulled), Show([export, .. pulled]));
        Assert.Equal("1 BAG 1 0 10000 800", Show([.. pulled, live]));
    }

    [Fact]
    public void Refunds_and_a_cancellation_reach_consumers_that_know_no_changes()
    {
        var messages = Publish(Pull([.. _sale, Return(3, _sale[0]), Return(4, _sale[1])], isCancelled: true));

        Assert.Equal(32400, Assert.IsType<OrderPlaced>(messages[0]).Total.Amount);
        Assert.Equal(4, Assert.IsType<OrderCancelled>(messages[1]).CancelledAt.Day);
        var line = Assert.Single(Assert.IsType<OrderRefunded>(messages[2]).Lines);
        Assert.Equal(("BAG", 1, 10000, 3), (line.ProductId, line.Quantity, line.UnitPrice.Amount, messages.Length));
    }

    [Fact]
    public void A_cancelled_order_stays_a_sale_if_its_records_say_so() =>
        Assert.Equal(Sold, Show(Pull(_sale, isCancelled: true)));

    [Fact]
    public void Entries_are_converted_and_get_the_cost_of_their_line()
    {
        var entries = Apply(Event("Completed", 1, $$"""
            'currency':'EUR','products':[{'product_id':'BAG','price':100,'cost':40}],
            'entries':[{{BagSale}},{'at':'{{Day(3)}}','action':'return','product_id':'BAG','quantity':-1,'net':-50}]
            """));

        Assert.Equal(
            [(8000, 10000, 3200), (-4000, -5000, -3200)],
            entries.Select(one => (one.Base.Net, one.Original!.Net, one.Base.Cost!.Value)));
    }

    [Theory]
    [InlineData("7", "not_an_object", "[1]")]
    [InlineData("{'action':'gift','at':'2026-01-02','net':1}", "value_unknown", "[1].action")]
    [InlineData("{'action':'edit','net':1}", "timestamp_invalid", "[1].at")]
    [InlineData("{'action':'edit','at':'2031-01-02','net':1}", "timestamp_in_future", "[1].at")]
    [InlineData("{'kind':'shipping'}", "amount_missing", "[1].net")]
    [InlineData("{'net':1e20}", "amount_too_large", "[1].net")]
    [InlineData("{'action':'return','at':'2026-01-02','sku':'B','quantity':1}", "out_of_range", "[1].quantity")]
    [InlineData("{'product_id':'BAG','net':1}", "quantity_not_positive", "[1].quantity")]
    [InlineData("{'net':-101}", "out_of_range", "")]
    public void An_invalid_entry_rejects_its_order(string entry, string reason, string path) => Read.Rejected(
        Event("Completed", 1, $"{Bag},'entries':[{BagSale},{entry}]"), reason, $"$.properties.entries{path}");

    [Theory]
    [InlineData(100)]
    [InlineData(120)]
    public void A_later_refund_takes_what_the_entries_state_with_net_or_gross_prices(int price) => Assert.Equal(
        "1 BAG 1 0 10000 2000; 3 BAG -1 0 -10000 -2000",
        Show(
            Event("Completed", 1, $$"""
                'total':120,'products':[{'product_id':'BAG','price':{{price}}}],
                'entries':[{'product_id':'BAG','quantity':1,'net':100,'tax':20}]
                """),
            Event("Refunded", 3, "'products':[{'product_id':'BAG'}]")));

    [Fact]
    public void The_lines_of_an_order_are_the_goods_of_its_entries()
    {
        var sent = Event("Completed", 1, $"{Bag},'entries':[{{'product_id':'HAT','quantity':2,'net':30}}]");

        var line = Assert.Single(Assert.IsType<OrderPlaced>(Publish([sent])[0]).Lines);

        Assert.Equal(("HAT", 2, 1500), (line.ProductId, line.Quantity, line.UnitPrice.Amount));
        Assert.Contains(sent.Ignored, one => one.Path == "$.properties.products");
    }

    [Theory]
    [InlineData("{'net':9900}", "total")]
    [InlineData("{'action':'return','at':'2026-01-02','sku':'BAG','quantity':-2,'net':-1}", "entries")]
    [InlineData("{'action':'edit','at':'2025-12-02','net':-1}", "entries")]
    public void Entries_that_contradict_their_order_are_reported(string entry, string field) => Assert.Equal(
        $"$.properties.{field}",
        Assert.Single(Event("Completed", 1, $"{Bag},'entries':[{BagSale},{entry}]").Ignored).Path);

    [Fact]
    public void Analytics_and_the_recount_count_a_late_payment_on_its_own_day()
    {
        var paid = $"{{'at':'{Day(4)}','product_id':'BAG','quantity':1,'net':100}}";
        var order = Assert.IsType<OrderPlaced>(Publish([Event("Completed", 1, $"{Bag},'entries':[{paid}]")])[0]);
        var (stored, recount) = (new OrderRecord(), new OrderTotals());

        stored.Apply(order);
        recount.Add(order);

        Assert.Equal(4, Assert.Single(stored.GetSales("1")).At.Day);
        Assert.Equal(4, Assert.Single(recount.Entries, entry => entry.Orders == 1).At.Day);
    }

    [Fact]
    public void Added_units_keep_their_own_day_price_and_tax() => Assert.Equal(
        "1 BAG 1 0 10000 800; 3 BAG 1 10000 0 0; 5 BAG 2 0 16000 0",
        Show(Event("Completed", 1, $$"""
            'taxes_included':false,'products':[{'product_id':'BAG','price':100,'line_tax':8},
              {'product_id':'BAG','price':0,'line_discount':100,'line_tax':0,'added_at':'{{Day(3)}}'},
              {'product_id':'BAG','price':80,'quantity':2,'line_tax':0,'added_at':'{{Day(5)}}'}]
            """)));

    private static Row Return(int day, Row sold) => new(day, "refund", "return", sold.Line, -1, -sold.Total, -sold.Tax);

    private static Row[] Draw(Random random)
    {
        var (day, amount) = (random.Next(1, 20), random.Next(1, 30));
        return random.Next(7) switch
        {
            0 => [Return(day, _sale[0]), new(day, "refund", "return", Money, 0, amount)],
            1 => [new(day, "refund", "return", Money, 0, random.Next(2) == 0 ? amount : -amount)],
            2 => [new(day, "return", "return", "BOOT", -1, -216, -16), new(day, "return", "order", "BAG", 1, 108, 8)],
            3 => [new(day, Edit, "update", "BOOT", 0, -amount, -1)],
            4 => [new(day, Edit, "return", "shipping", 0, -5), new(day, Edit, "order", "shipping", 0, 25)],
            5 => [Return(day, _sale[0]), Return(day, _sale[1])],
            _ => [new(day, "return", "order", "fee", 0, amount)],
        };
    }

    private static (int, long)[] SumByDay(IEnumerable<(int Day, long Total)> amounts) =>
    [
        .. amounts.GroupBy(one => one.Day, (day, same) => (day, Sum: same.Sum(one => one.Total)))
            .Where(one => one.Sum != 0).Order(),
    ];

    private static object[] Publish(IEnumerable<ReadEvent> reports)
    {
        var book = new OrderBook(new Dictionary<string, OrderHistory> { ["1"] = new() { OrderId = "1" } });
        return
        [
            .. reports.Select(one => one with { EventId = Guid.NewGuid() })
                .SelectMany(read => book.Apply(OrderBook.Prepare(read)) is null ? book.GetPublished(read) : [])
                .Select(published => published.Message!),
        ];
    }

    private static ReadEvent[] Pull(Row[] records, bool isCancelled = false, int paidBack = 0) =>
        [.. Map(Vendor.Shopify, ToOrder(records, records.Max(one => one.Day), isCancelled, true, paidBack))];

    private static object ToOrder(Row[] records, int day, bool isCancelled, bool hasRecords, int paidBack = 0) => new
    {
        name = "1",
        created_at = Day(1),
        updated_at = hasRecords ? Day(day) : Day(day).Replace("T12", "T11", StringComparison.Ordinal),
        cancelled_at = isCancelled ? Day(day) : null,
        financial_status = isCancelled ? "voided" : "pending",
        currency = "GBP",
        taxes_included = false,
        total_price = 324,
        total_tax = 24,
        total_refunded = paidBack,
        line_items = JsonElement.Parse("""
            [{"id":"BAG","sku":"BAG","quantity":1,"price":100,"tax_lines":[{"price":8}]},
             {"id":"BOOT","sku":"BOOT","quantity":1,"price":200,"tax_lines":[{"price":16}]}]
            """),
        agreements = records.Where(_ => hasRecords).GroupBy(one => (one.Day, one.Reason), (key, same) => new
        {
            happened_at = Day(key.Day),
            reason = key.Reason,
            sales = same.Select(one => new
            {
                action_type = one.Action,
                line_type = char.IsUpper(one.Line[0]) ? "product" : one.Line,
                line_item = new { id = char.IsUpper(one.Line[0]) ? one.Line : null },
                quantity = one.Quantity,
                total_amount = new { shop_money = new { amount = one.Total } },
                total_tax_amount = new { shop_money = new { amount = one.Tax } },
            }),
        }),
    };

    /// <summary>A sales record. Its line is a SKU or a line type, and its total includes the tax.</summary>
    private sealed record Row(int Day, string Reason, string Action, string Line, int Quantity, int Total, int Tax = 0);
}
