using System.Text.Json;
using Ecom.Ingestion.Connectors;
using Ecom.Ingestion.Envelopes;
using Ecom.Ledger;
using static Ecom.UnitTests.Ledgers.Reports;

namespace Ecom.UnitTests.Ledgers;

public sealed class LedgerRuleTests
{
    private const string Lamp = "'taxes_included':true,'products':[{'sku':'lamp','price':119,'line_tax':19}]";
    private const string Sold = "2 lamp 1 0 10000 1900";

    [Fact]
    [Trait("Category", "Slow")]
    public void The_three_rules_hold_for_shuffled_and_repeated_reports()
    {
        var random = new Random(1);
        for (var round = 0; round < 100; round++)
        {
            var (reports, owed, margin) = CreateStory(random);
            ReadEvent[] shuffled = [.. reports, .. reports.Where(_ => random.Next(2) == 0)];
            random.Shuffle(shuffled);

            var ledger = Apply(shuffled);

            Assert.Equal(Apply(reports), ledger);
            Assert.Equal(owed, ledger.Sum(entry => entry.Base.Net + entry.Base.Tax));
            Assert.Equal(margin, ledger.SumNetSales() - ledger.Sum(entry => entry.Base.Cost));
            var known = reports[..random.Next(1, reports.Count + 1)];
            Assert.Equal(Apply(known), ledger.Where(entry => entry.At <= known[^1].OccurredAt));
        }
    }

    [Theory]
    [InlineData($"{Lamp},'total':125", $"2 adjustment 0 0 600 0; {Sold}", "$.properties.total")]
    [InlineData($"{Lamp},'total':69", $"2 adjustment 0 0 -5000 0; {Sold}", "$.properties.total")]
    [InlineData($"{Lamp},'total':69,'gift_card_deducted':50", Sold, null)]
    [InlineData($"{Lamp},'total':119,'tax':190", Sold, "$.properties.tax")]
    [InlineData(
        "'total':119,'tax':19,'products':[{'sku':'lamp','price':119,'line_tax':190}]",
        Sold,
        "$.properties.products[0].line_tax")]
    public void A_contradiction_is_reported_and_the_order_counts(string properties, string ledger, string? path)
    {
        var order = Event("Completed", 2, properties);

        Assert.Equal((ledger, path), (Show(order), order.Ignored.SingleOrDefault()?.Path));
    }

    [Theory]
    [InlineData(
        "'taxes_included':true,'shipping':6,'shipping_tax':1,'products':[{'sku':'a','price':0,'line_tax':0}]",
        "2 a 1 0 0 0; 2 shipping 0 0 500 100")]
    [InlineData("'discount':50,'tax':10,'products':[{'sku':'a','price':100,'line_tax':20}]", "2 a 1 5000 5000 1000")]
    [InlineData("'taxes_included':false,'products':[{'sku':'a','price':100,'tax_rate':0.2}]", "2 a 1 0 10000 2000")]
    public void Stated_tax_needs_no_adjustment(string properties, string ledger) =>
        Assert.Equal(ledger, Show(Event("Completed", 2, properties)));

    [Theory]
    [InlineData(8, "'total_duties_set':{'shop_money':{'amount':8}}", "3 fee 0 0 -800 0")]
    [InlineData(6, "'refund_shipping_lines':[{'subtotal_amount':5}]", "3 shipping 0 0 -500 -100")]
    [InlineData(
        110,
        "'refund_line_items':[{'line_item_id':1,'quantity':1,'subtotal':120,'total_tax':20}],"
            + "'order_adjustments':[{'kind':'refund_discrepancy','amount':10,'tax_amount':0}]",
        "3 a -1 0 -9000 -2000")]
    public void A_Shopify_refund_keeps_its_parts(int paid, string parts, string entry)
    {
        var order = JsonElement.Parse($$"""
            {'name':'1','created_at':'{{Day(2)}}','financial_status':'paid','taxes_included':true,'total_price':134,
             'total_tax':21,'original_total_duties':8,'shipping_lines':[{'price':6,'tax_lines':[{'price':1}]}],
             'line_items':[{'id':1,'sku':'a','quantity':1,'price':120,'tax_lines':[{'price':20}]}],
             'refunds':[{'id':1,'created_at':'{{Day(3)}}',{{parts}},'transactions':[{'amount':{{paid}} }]}]}
            """.Replace('\'', '"'));

        Assert.Equal(
            $"2 a 1 0 10000 2000; 2 fee 0 0 800 0; 2 shipping 0 0 500 100; {entry}", Show(Map(Vendor.Shopify, order)));
    }

    [Fact]
    public void A_return_of_more_than_was_sold_reverses_only_the_sale()
    {
        ReadEvent[] reports =
            [Event("Completed", 2, Lamp), Event("Refunded", 3, "'products':[{'sku':'lamp','quantity':3,'price':119}]")];

        Assert.Equal($"{Sold}; 3 adjustment 0 0 -23800 0; 3 lamp -1 0 -10000 -1900", Show(reports));
        Assert.All(Apply(reports).Skip(1), entry => Assert.NotNull(entry.Note));
    }

    [Theory]
    [InlineData("failed", "succeeded", $"{Sold}; 4 lamp 0 0 -1000 -190")]
    [InlineData("pending", "succeeded", $"{Sold}; 3 lamp 0 0 -1000 -190")]
    [InlineData("pending", "failed", Sold)]
    public void The_newest_state_of_a_refund_wins(string first, string second, string ledger)
    {
        var order = Event("Completed", 2, Lamp);
        var older = Event("Refunded", 3, $"'refund_id':'r','total':11.9,'status':'{first}'");
        var newer = Event("Refunded", 4, $"'refund_id':'r','status':'{second}'");

        Assert.Equal((ledger, ledger), (Show(order, older, newer), Show(order, newer, older, newer)));
    }

    [Fact]
    public void A_failed_Stripe_refund_also_leaves_the_total_of_its_charge()
    {
        var order = Event("Completed", 2, $"{Lamp},'payment_id':'ch_1'");
        var total = Event("Refunded", 3, "'payment_id':'ch_1','reported_by':'stripe','cumulative':true,'total':40");

        Assert.Equal(7_900, Apply([order, total, .. Refund("pending")]).SumTotalSales());
        Assert.Equal(Sold, Show([order, total, .. Refund("failed"), .. Refund("pending")]));

        static IEnumerable<ReadEvent> Refund(string status) => Map(
            Vendor.Stripe,
            new { id = "re_1", charge = "ch_1", created = 1767441600, amount = 4000, currency = "gbp", status },
            VendorResource.Refund);
    }

    [Fact]
    public void An_earlier_version_disproves_a_guessed_exchange()
    {
        var first = Event("Completed", 2, $"'updated_at':'{Day(2)}',{Lamp}");
        var guess = Event(
            "Completed", 2, $"'updated_at':'{Day(9)}',{Lamp[..^2]},'added_at':'{Day(9)}','estimated':true}}]");

        Assert.Equal("9 lamp 1 0 10000 1900", Show(guess));
        Assert.Equal((Sold, Sold), (Show(first, guess, guess), Show(guess, first)));
    }

    [Fact]
    public void An_order_that_is_imported_again_gains_its_facts() => Assert.Equal(
        Sold, Show(Event("Completed", 2, "'products':[{'sku':'lamp','price':119}]"), Event("Completed", 2, Lamp)));

    [Fact]
    public void A_partial_cancellation_counts_on_its_own_day_at_its_own_rate() => Assert.Equal(
        $"2 book 1 0 10000 700; {Sold}; 9 book -1 0 -10000 -700",
        Show(
            Event("Completed", 2, $"{Lamp[..^1]},{{'sku':'book','price':107,'line_tax':7}}]"),
            Event("Cancelled", 9, "'partial':true,'products':[{'sku':'book'}]")));

    // Returns a report for each day, with what the buyer owes in the end and the shop's margin.
    private static (List<ReadEvent> Reports, long Owed, long Margin) CreateStory(Random random)
    {
        var (isIncluded, tip) = (random.Next(2) == 0, random.Next(5));
        var goods = Enumerable.Range(0, random.Next(1, 4))
            .Select(id => (Id: id, Net: random.Next(3, 90), Rate: random.Next(3) * 0.07m, Sold: 2, Back: 0)).ToArray();
        List<ReadEvent> reports = [Event("Completed", 1, Describe())];
        for (var day = 2; day < 9; day++)
        {
            ref var item = ref goods[random.Next(goods.Length)];
            var (step, total) = (random.Next(12), item.Net * (1 + item.Rate));
            if (step == 0)
            {
                return ([.. reports, Event("Cancelled", day, "'reason':'late'")], 0, 0);
            }

            if (step < 4 || item.Back == item.Sold)
            {
                item.Sold++;
                reports.Add(Event("Updated", day, Describe()));
                continue;
            }

            item.Back += step < 6 ? 0 : 1;
            reports.Add(Event("Refunded", day, $$"""
                'refund_id':'r{{day}}','status':'{{(step < 6 ? "failed" : "succeeded")}}','total':{{total}},
                'products':[{'sku':'p{{item.Id}}','price':{{total}}}]
                """));
        }

        var owed = tip + 10 + goods.Sum(one => (one.Sold - one.Back) * one.Net * (1 + one.Rate));
        return (reports, (long)(100 * owed), 100 * goods.Sum(one => (one.Sold - one.Back) * (one.Net - 2)));

        string Describe() => $"'taxes_included':{(isIncluded ? 1 : 0)},'products':[{{'kind':'tip','price':{tip}}},"
            + string.Concat(goods.Select(one => $$"""
                {'sku':'p{{one.Id}}','price':{{one.Net * (isIncluded ? 1 + one.Rate : 1)}},'quantity':{{one.Sold}},
                 'line_tax':{{one.Sold * one.Net * one.Rate}},'cost':2},
                """))
            + "{'sku':'card','kind':'gift_card','price':10}]";
    }
}
